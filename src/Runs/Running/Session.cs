using System.Diagnostics;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>
/// A run in virtual time from one measurement to the next until something stops it. Between measurements it advances in
/// slices of about a fifth of a second, so that it can report, save and be stopped; slices never change a bit. What cannot be cut, such as a
/// round of all clients, may take longer: who does not want to wait for its end leaves it, and goes on from a moment before it another day.
/// </summary>
/// <param name="setup">What runs.</param>
/// <param name="run">That at some moment; the session disposes of it in the end.</param>
/// <param name="end">When it ends, where that is not the experiment's own end.</param>
internal sealed class Session(Setup setup, Runnable run, double? end = null) : IDisposable
{
    private readonly Experiment _experiment = setup.Experiment;
    private readonly MeasurementSchedule _agenda = new(setup.Every, setup.Experiment.Record.At, end ?? run.End);
    private readonly StopRule _rule = new(setup.Experiment);
    private readonly RoundingFloor? _floor = RoundingFloor.Of(setup.Experiment, setup.Data);
    private readonly KeptMoment _kept = new();
    private readonly SliceGuard _guard = new();
    private CancellationToken _late;
    private readonly SliceLength _slice = new(run.Slice);
    private Action<Row> _measured = _ => { };
    private Action _save = () => { };
    private TimeSpan _pause = TimeSpan.MaxValue;
    private long _savedAt = Stopwatch.GetTimestamp();
    private double _measuredAt = double.NaN;
    private long _told = Stopwatch.GetTimestamp();

    /// <summary>Whether the last measurements before the checkpoint were lost.</summary>
    private bool _hasGap;

    /// <summary>A run of an experiment from its start, within this process or on others.</summary>
    public Session(Setup setup, double? end = null, IProcesses? processes = null) : this(setup, setup.Begin(processes), end)
    {
    }

    /// <summary>What runs.</summary>
    public Runnable Runnable => run;

    /// <summary>All measurements so far.</summary>
    public List<Row> Points { get; private set; } = [];

    /// <summary>Seconds spent advancing.</summary>
    public double Seconds { get; private set; }

    /// <summary>Told several times a second.</summary>
    public Action<Progress> Progressed { get; set; } = _ => { };

    private double EventsPerSecond => Seconds > 0 ? run.Events / Seconds : 0;

    /// <summary>Measures the start, or goes on from a checkpoint in a folder, after the measurements made by then.</summary>
    /// <exception cref="OperationCanceledException">asked to stop</exception>
    public void Begin(RunFolder folder, RunOptions options, Checkpoint? from)
    {
        options.Planning?.Invoke(from is null ? "measuring the start" : "reading the checkpoint");
        if (from is null) Measure(options.Stop);
        else Resume(folder, from, Recorded(folder, options, from));
    }

    /// <summary>The measurements before a checkpoint. Those that are lost leave a gap, but the start is measured again: all errors refer to it.</summary>
    private List<Row> Recorded(RunFolder folder, RunOptions options, Checkpoint from)
    {
        List<Row> rows = from.Recorded(folder, setup.Columns);
        _hasGap = rows.Count < from.Rows;
        if (!_hasGap) return rows;
        options.Notice?.Invoke($"{RunFolder.Metrics} has only {rows.Count} of the {from.Rows} rows before the checkpoint: the curves have a gap, but the model is not affected");
        return rows.Count > 0 ? rows : [Measured(options.Stop)];
    }

    /// <summary>Runs with a folder to the end, or until stopped.</summary>
    /// <exception cref="OperationCanceledException">it was left in the middle, and what was before is saved</exception>
    /// <param name="metrics">Where measurements are written; those made by now are there.</param>
    /// <param name="folder">Where checkpoints are kept.</param>
    /// <param name="options">What stops it, and who is told.</param>
    public StopReason Run(RowFile metrics, RunFolder folder, RunOptions options)
    {
        _measured = metrics.Add;
        Progressed = progress =>
        {
            metrics.Flush();
            options.Progress?.Invoke(progress);
        };
        _save = () =>
        {
            metrics.Flush();
            SaveTo(folder);
            _savedAt = Stopwatch.GetTimestamp();
        };
        _pause = _experiment.Checkpoint.Every is null ? options.CheckpointPause : TimeSpan.MaxValue;
        _late = options.Late;
        StopReason reason;
        try
        {
            reason = _guard.Run(() => Run(options.Stop), run.Numbers > 0 ? _late : default) ?? StopReason.Interrupted;
        }
        catch (RunFailedException)
        {
            // it broke off in the middle of something: what was before is whole
            metrics.Flush();
            folder.FlushToDisk();
            _kept.SaveTo(folder);
            throw;
        }
        metrics.Flush();
        if (_guard.IsLeft)
        {
            folder.FlushToDisk();
            _kept.SaveTo(folder);
            throw new OperationCanceledException(options.Stop);
        }
        if (reason == StopReason.Interrupted) _save();
        return reason;
    }

    /// <summary>Writes what a run leaves. One that is asked to stop meanwhile keeps its state first, and then ends if that does not take long.</summary>
    /// <exception cref="OperationCanceledException">it takes long: something is left out</exception>
    public T Finish<T>(StopReason reason, RunFolder folder, RunOptions options, Func<RunFolder, CancellationToken, T> write)
    {
        options.Planning?.Invoke("writing the report");
        if (reason != StopReason.Interrupted)
        {
            try
            {
                return write(new(folder.Path, options.Stop), options.Stop);
            }
            catch (OperationCanceledException)
            {
                SaveTo(folder);
            }
        }
        return write(new(folder.Path, options.Late), options.Late);
    }

    /// <summary>Runs to the end, or until stopped.</summary>
    public StopReason Run(CancellationToken stop)
    {
        double every = _experiment.Checkpoint.Every ?? double.PositiveInfinity;
        double saveAt = run.Time + every;
        // a checkpoint may be of a moment whose measurement was interrupted
        bool isDue = Points.Count == 0 || (_hasGap ? _agenda.After(Math.BitDecrement(run.Time)) : _agenda.After(Points[^1].Time)) <= run.Time;
        if (isDue && !TryMeasure(stop)) return StopReason.Interrupted;
        while (true)
        {
            if (Judge() is { } reason) return reason;
            double next = _agenda.After(Math.Min((1 + run.Spacing) * run.Time, Math.Max(run.Time, Math.BitDecrement(_agenda.End))));
            // saved only here, where every measurement up to now has been taken
            while (run.Time < next && !run.IsOver && !IsSpent && !HasArrived)
            {
                if (stop.IsCancellationRequested) return StopReason.Interrupted;
                if (run.Time >= saveAt || Stopwatch.GetElapsedTime(_savedAt) >= _pause)
                {
                    _save();
                    saveAt = run.Time + every;
                }
                if (_late.CanBeCanceled && run.Numbers > 0) _kept.Keep(run.Numbers, Now, run.Save, _save);
                bool mayEndSooner = setup.Account is { EndsRun: true } || _experiment.Stop.AtOnce;
                Advance(Math.Min(Math.Min(next, saveAt), mayEndSooner ? Math.Floor(run.Time) + 1 : next));
                if (_guard.IsLeft) return StopReason.Interrupted;
            }
            if (run.Time != _measuredAt && !TryMeasure(stop)) return StopReason.Interrupted;
        }
    }

    /// <summary>What it came to.</summary>
    public Outcome Outcome(StopReason reason, CancellationToken stop = default) => new()
    {
        Witness = run,
        Runtime = run.Runtime,
        Reason = reason,
        // of a run that went on from its last moment, nobody has seen anything yet
        Last = run.Time == _measuredAt ? Points[^1] : Measured(stop),
        Points = Points,
        Seconds = Seconds,
        EventsPerSecond = EventsPerSecond,
        Lag = run.Lag,
    };

    /// <summary>Goes on from the checkpoint in a folder, after the measurements made by then.</summary>
    public void Resume(RunFolder folder, Checkpoint from, IEnumerable<Row> points)
    {
        Checkpoint.Restore(folder, run.Load);
        (run.Origin, Seconds, Points) = (from.Origin, from.Seconds, [.. points]);
    }

    /// <summary>Saves this moment, to be gone on from. The files that resuming reads reach the disk first.</summary>
    public void SaveTo(RunFolder folder)
    {
        folder.FlushToDisk();
        Now().Save(folder, run.Save);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (!_guard.IsLeft) run.Dispose();
    }

    /// <summary>Asked at whole times alone, so that slices do not change where a run ends.</summary>
    private bool IsSpent => setup.Account is { EndsRun: true } account && double.IsInteger(run.Time) && account.Count(run.Releases).IsSpent;

    /// <summary>Whether a stage has just reached the goal of a run that ends at once. Stages end at whole times.</summary>
    private bool HasArrived =>
        _experiment.Stop.AtOnce && run.Time != _measuredAt && run.ExcessLoss <= _experiment.Stop.GoalOf(Column.Of(Columns.ExcessLoss));

    private Row Measured(CancellationToken stop) => setup.Account is { } account ? account.Count(run.Releases).AddTo(run.Measure(stop)) : run.Measure(stop);

    private Checkpoint Now() => new(Checkpoint.SettingsOf(_experiment), Points.Count, run.Origin, Seconds) { Identity = setup.Identity };

    /// <summary>Whether the last measurement ends the run.</summary>
    private StopReason? Judge()
    {
        Row now = Points[^1];
        StopReason? reason = _rule.Reached(now) ?? (IsSpent ? StopReason.Budget : run.Time >= _agenda.End ? run.AtEnd : run.IsOver ? run.WhenOver : null);
        if (reason is null && _floor?.Holds(Points, () => Divergence.Of(run.Model)) == true) reason = StopReason.Stalled;
        return _rule.Verdict(Points[0], now, () => Divergence.Of(run.Model), reason);
    }

    /// <summary>How far it is.</summary>
    private Progress Tell()
    {
        double? time = TimeLeft.Of(_experiment, Points, run.Time, _agenda.End);
        // the first steps are slow, since their code is being compiled
        double? remaining = run.Time >= 1 && Seconds >= 1 ? time * Seconds / run.Time : null;
        return new(setup.Words, run.Time, Points[^1][setup.Words.Measured], EventsPerSecond, remaining);
    }

    private void Advance(double limit)
    {
        double until = Math.Min(limit, run.Time + _slice.Units);
        long began = Stopwatch.GetTimestamp();
        if (!_guard.Advance(run, until, isSeen: until == limit)) return;
        double seconds = Stopwatch.GetElapsedTime(began).TotalSeconds;
        Seconds += seconds;
        _slice.Adapt(seconds, isWhole: until < limit);
        if (Stopwatch.GetElapsedTime(_told).TotalSeconds < SliceLength.Seconds / 2) return;
        _told = Stopwatch.GetTimestamp();
        Progressed(Tell());
    }

    /// <summary>Measures, unless asked to stop; before the first measurement that is an <see cref="OperationCanceledException"/>.</summary>
    private bool TryMeasure(CancellationToken stop)
    {
        try
        {
            Measure(stop);
            return true;
        }
        catch (OperationCanceledException) when (Points.Count > 0)
        {
            return false;
        }
    }

    private void Measure(CancellationToken stop)
    {
        Row now = Measured(stop);
        if (Points.Count == 0) _experiment.RequireMeasures(now);
        Points.Add(now);
        _measuredAt = run.Time;
        _measured(now);
    }
}
