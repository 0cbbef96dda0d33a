using Gossip.Core;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Cluster.Members;

/// <summary>
/// Lets a process's nodes train, and follows the run by sums until it ends. The run's time counts only between two pulses of the same
/// members, so a site that crashes and returns loses none of its share.
/// </summary>
internal sealed class MemberTraining : IMemberRun
{
    private const string AtEnd = "paused: the members agree on the result";

    private static readonly TimeSpan s_glance = TimeSpan.FromMilliseconds(10);

    private readonly MemberModel _model;
    private readonly IMemberContext _site;
    private readonly MemberMeter _meter;
    private readonly MemberRecord _record;
    private readonly Ledger? _ledger;
    private readonly ITimer _limiter;
    private readonly StopRule _rule;
    private readonly RoundingFloor? _floor;
    private double _startLoss = double.NaN;
    private RunCounts _counts;
    private RunCounts _reported;
    private bool _hasCheckedEnd;

    /// <summary>Whether the last measurement lay on the rounding floor. Members may judge that differently, so the pulse tells all.</summary>
    private bool _hasStalled;
    private double _time;
    private double _seconds;
    private double _measuringSeconds;
    private double _limit = double.PositiveInfinity;

    public MemberTraining(MemberModel model, IMemberContext site, MemberMeter meter, MemberRecord record, Ledger? ledger)
    {
        (_model, _site, _meter, _record, _ledger) = (model, site, meter, record, ledger);
        if (record.Rows is [.., var last])
            (_time, _counts) = (last.Time, new(last.Count("gradients"), last.Count("exchanges", "updates"), last.Count("bytes"), 0));
        _rule = new(Experiment);
        _floor = RoundingFloor.Of(Experiment, model.Problem);
        _limiter = Wall.CreateTimer(_ => StopAtLimit(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public IEnumerable<string> MustMatch =>
        [$"{_model.Dimension}", IdentityParts.Preparation(_model.Features), .. _meter.ProgramMeasures, .. Shapes];

    /// <summary>The shapes of a network's parameters, which tell two networks of one size apart.</summary>
    private IEnumerable<string> Shapes =>
        _model.Problem is { } problem
        && Experiment.Problem.Network is not null
        && Objectives.Minibatch.WholeOf(problem.Objectives[0]) is Objectives.INamedParameters network
            ? network.Parameters.Select(array => string.Join('x', array.Shape))
            : [];

    private Experiment Experiment => _model.Experiment;

    private ProcessHost Host => _site.Host;

    private Platform Wall => _site.Platform;

    private Row Start => _record.Columns.Row(("loss", _startLoss));

    public void Pause(string why)
    {
        _site.State.Pause = why;
        Host.Pause(why);
    }

    /// <summary>Trains with the members of a round. Where the run <paramref name="ends"/>, returns its result; else goes on until the round is over.</summary>
    public async Task<byte[]> Train(SumRound round, Quorum quorum, bool ends)
    {
        (double measuredAt, double measurements) = await Recall(round);
        double[]? origin = await _meter.Origin(round);
        MemberAgenda agenda = new(Experiment, edges: round.Members.Count - 1, _meter.Bytes);
        Pulse? before = null;
        _hasStalled = false;
        for (long began = Wall.GetTimestamp(); ; )
        {
            ProcessReport report = await Report(_model.Learner is null ? Detail.Counts : Detail.Estimates, round);
            Pulse pulse = await TakePulse(round, report);
            _time = ends ? _time + (before is null ? 0 : Math.Max(0, pulse.Clock - Math.Max(before.Clock, _time))) : pulse.Clock;
            _seconds += Wall.GetElapsedTime(began).TotalSeconds;
            (before, began) = (pulse, Wall.GetTimestamp());
            Row now = Counted(pulse);
            StopReason? reason = ends ? ByCounts(now, pulse) : null;
            if (reason is not null || measurements == 0 || _time >= agenda.NextMeasurement(measuredAt, measurements, _time, _counts, pulse))
            {
                if (await Measure(round, pulse, origin, ends, reason) is var (measured, row, end))
                {
                    (measuredAt, measurements) = (_time, measurements + 1);
                    if (end is { } why)
                        return (await Result(round, why, measured, row, quorum, report)).ToBytes();
                }
            }
            _site.Progress(MemberWords.Progress(now, _record.Rows is [.., var last] ? last : null, Experiment.Stop.Time));
            double next = Math.Min(
                agenda.NextMeasurement(measuredAt, measurements, _time, _counts, pulse),
                ends ? agenda.NextGoal(now, _model.Rounds) : double.MaxValue
            );
            await RunClocks(
                round,
                Math.Max(0, pulse.Clock - _time),
                next,
                ends ? Experiment.Stop.Time : null,
                agenda.PulseSeconds(_time, _counts, pulse)
            );
        }
    }

    public void Dispose()
    {
        _limiter.Dispose();
        _record.Dispose();
    }

    /// <summary>All members take the furthest counts that one of them has; returns the time and the number of the measurements so far.</summary>
    private async Task<(double MeasuredAt, double Measurements)> Recall(SumRound round)
    {
        double measuredAt = _record.Rows is [.., var last] ? last.Time : 0;
        double startLoss = _record.Rows is [{ Time: 0 } first, ..] ? first["loss"] : _startLoss;
        // A member that has not seen the start must not hide the loss that the others know.
        double[] own = [measuredAt, _record.Count, _time, _seconds, double.IsNaN(startLoss) ? double.NegativeInfinity : startLoss];
        Tally total = await round.Sum(new() { Maxima = [.. own, .. _counts.ToArray()] });
        (_time, _seconds, _counts) = (total.Maxima[2], total.Maxima[3], RunCounts.Of(total.Maxima[5..]));
        _startLoss = double.IsNegativeInfinity(total.Maxima[4]) ? double.NaN : total.Maxima[4];
        return (total.Maxima[0], total.Maxima[1]);
    }

    private async Task<Pulse> TakePulse(SumRound round, ProcessReport report)
    {
        RunCounts own = new(
            report.Nodes.Sum(node => node.Gradients - node.EarlierGradients),
            report.Nodes.Sum(node => node.Exchanges / 2.0 + node.Updates),
            report.BytesSent,
            _site.Lane.BytesSent
        );
        // The set-up is no part of the training.
        if (_reported == default)
            _reported = own with { Gradients = 0, Exchanges = 0 };
        Pulse pulse = await Pulse.Take(round, _model, report, own.Since(_reported), _measuringSeconds, _hasStalled);
        (_reported, _counts) = (own, _counts.Plus(pulse.Counts));
        return pulse;
    }

    /// <summary>Measures the common model, and says whether the run ends with it; null while there is no model.</summary>
    private async Task<(MemberMeasurement, Row, StopReason?)?> Measure(
        SumRound round,
        Pulse pulse,
        double[]? origin,
        bool ends,
        StopReason? reason
    )
    {
        if (reason is not null)
            Pause(AtEnd);
        long began = Wall.GetTimestamp();
        if (await Average(round, pulse) is not { } common)
            return null;
        MemberMeasurement measured = await _meter.Measure(round, common, origin, isLast: reason is not null);
        Row row = RowOf(measured, pulse);
        _measuringSeconds = Wall.GetElapsedTime(began).TotalSeconds;
        if (row.Time == 0)
            _startLoss = row["loss"];
        StopReason? verdict = ends ? Judge(row, measured.Model, reason) : null;
        _hasStalled = ends && verdict is null && _floor?.Holds([.. _record.Rows, row], () => Divergence.Of(measured.Model)) == true;
        if (!ends && Experiment.Profile.Local is not null)
            StopIfDiverged(row, measured.Model);
        if (reason is null && verdict is not null)
        {
            Pause(AtEnd);
            // The report of the result has more than a measurement on the way.
            measured = await _meter.Measure(round, common, origin, isLast: true);
            row = RowOf(measured, pulse);
        }
        _record.Add(row);
        _site.State.Measured = row.Cells();
        _site.Show(row, measured.Model);
        return (measured, row, verdict);
    }

    private async Task<CommonModel?> Average(SumRound round, Pulse pulse)
    {
        // The collector would not use the memory of the last measurement's vectors again soon enough.
        LongVectors.Release(_model.Dimension);
        return await _meter.Average(round, await Report(Detail.Estimates, round), pulse.Term);
    }

    /// <summary>Why the run ends by its time, its counts, its budget, an order or its rounding floor; null where it does not.</summary>
    private StopReason? ByCounts(Row now, Pulse pulse) =>
        now.Time >= Experiment.Stop.Time * (1 - 1e-12) ? StopReason.Time
        : pulse.Rounds >= _model.Rounds ? StopReason.Rounds
        : Experiment.Stop.IsReached(now) ? StopReason.Goal
        : pulse.IsBudgetSpent ? StopReason.Budget
        : pulse.IsStopping ? StopReason.StoppedByOperator
        : pulse.HasStalled ? StopReason.Stalled
        : null;

    /// <summary>Whether a measurement ends the run. All members judge the same numbers, so they agree.</summary>
    private StopReason? Judge(Row row, double[] model, StopReason? byCounts)
    {
        RequireEnd(row);
        return _rule.Verdict(Start, row, () => Divergence.Of(model), _rule.Reached(row) ?? byCounts);
    }

    /// <summary>Even a run without an end stops when it diverges. All members judge the same numbers, so all stop.</summary>
    private void StopIfDiverged(Row row, double[] model)
    {
        if (_rule.Verdict(Start, row, () => Divergence.Of(model), otherwise: null) is null)
            return;
        double largest = Divergence.Of(model);
        string size = double.IsFinite(largest) ? $"has grown to {NumberFormat.Number(largest)}" : "is no longer finite";
        Host.Diverge($"the model {size} at time {NumberFormat.Number(row.Time)} (a smaller method.local.step-size may help)");
    }

    /// <summary>Refuses, at the first measurement of a start, a run that asks for a measure which sites do not have, or that nothing would end.</summary>
    private void RequireEnd(Row row)
    {
        if (Experiment.Privacy is not null || !double.IsFinite(row["loss"]) || _hasCheckedEnd)
            return;
        _hasCheckedEnd = true;
        if (Experiment.Stop.Goals?.Keys.FirstOrDefault(name => double.IsNaN(row[name])) is { } unknown)
        {
            IEnumerable<string> keys = row.Cells().Keys.Select(Column.Of).Where(column => column.IsGoal).Select(column => column.Key);
            throw Experiment.Refusal($"stop.{Column.Of(unknown).Key}", $"a measure that these members have: {string.Join(", ", keys)}");
        }
        if (_model.Learner is null && Experiment.Stop is { Time: null, Goals: null } && double.IsNaN(row[StopRule.ErrorBound]))
            throw InputException.At(Experiment.Place("stop", "time"), "nothing", Support.SiteRules.NeedsTime);
    }

    /// <summary>Lets the clocks run until the next measurement or pulse is due, and never beyond the end of the run.</summary>
    /// <remarks><paramref name="ahead"/> is how far the clocks are ahead of the run's time.</remarks>
    private async Task RunClocks(SumRound round, double ahead, double next, double? end, double seconds)
    {
        Volatile.Write(ref _limit, end + ahead ?? double.PositiveInfinity);
        // The timer may come many short units late. The half unit keeps rounding from stopping the clock short of the end.
        if (Host is LiveHost)
            Host.Clock.KeepWithin(0, _limit + 0.5);
        if (_site.State.Pause is not null)
        {
            _site.State.Pause = null;
            Host.Resume();
        }
        // A process that has just started takes up the others' clock, which step sizes may follow.
        Host.TakeUp(_time + ahead);
        if (end is not null)
            _limiter.Change(s_glance, s_glance);
        long began = Wall.GetTimestamp();
        // Where units are long, as at rest, frequent looks would be most of what the process does.
        do await Task.Delay(TimeSpan.FromSeconds(Math.Clamp(Host.Clock.Unit / 4, s_glance.TotalSeconds, 0.25)), Wall, round.Over);
        while (Host.Pacer.Time < Math.Min(next + ahead, _limit) && Wall.GetElapsedTime(began).TotalSeconds < seconds);
    }

    /// <summary>Called by a timer, so that the clocks also stop while a sum waits for a member that has crashed.</summary>
    private void StopAtLimit()
    {
        if (Host.Pacer.Time >= Volatile.Read(ref _limit) && _site.State.Pause is null)
            Pause(AtEnd);
    }

    private async Task<ProcessReport> Report(Detail detail, SumRound round)
    {
        while (true)
        {
            try
            {
                Task<ProcessReport> report = Host.Report(detail);
                // A round that is over does not wait for the failure of its report.
                Background.Start("a report", report, report: _ => { });
                return await report.WaitAsync(round.Over);
            }
            catch (TimeoutException)
            {
                // The nodes are busy; they are asked again.
            }
        }
    }

    private Row RowOf(MemberMeasurement measured, Pulse pulse) => Counted(pulse, _record.Columns.Row(measured.Measures));

    /// <summary>The counts of now, beside the measures of an earlier row.</summary>
    private Row Counted(Pulse pulse, Row? measures = null) =>
        _record.Columns.Row([
            .. measures?.Columns.Names.Zip(measures.Values) ?? [],
            ("time", _time),
            ("gradients", _counts.Gradients),
            ("exchanges", _counts.Exchanges),
            ("rounds", pulse.Rounds),
            ("updates", Experiment.Graph.Specs.Count > 0 ? _counts.Exchanges : pulse.Updates),
            ("bytes", _counts.Bytes),
            ("epsilon", pulse.Epsilon),
        ]);

    private async Task<MemberResult> Result(
        SumRound round,
        StopReason reason,
        MemberMeasurement measured,
        Row last,
        Quorum quorum,
        ProcessReport report
    )
    {
        MemberPrivacy[] spent = [];
        if (_ledger?.Account is { } account)
        {
            IEnumerable<int> own = _model.Own.Intersect(account.Opened);
            spent = await round.Union(own.Select(node => MemberPrivacy.Of(_ledger, node, quorum.NameOf(node), last)).ToArray());
        }
        int[] slow = await round.Union([.. report.Underweighted]);
        // Nodes may have gone on since the last pulse.
        Dictionary<string, double> cells = last.Cells();
        foreach (MemberPrivacy node in spent)
            cells["epsilon"] = Math.Max(cells.GetValueOrDefault("epsilon"), node.Epsilon);
        return new(reason, cells, [.. quorum.Names], [.. quorum.Missing.Union(report.Excluded.Select(quorum.NameOf))])
        {
            Privacy = [.. spent.OrderBy(node => node.Node)],
            Underweighted = [.. slow.Order().Select(quorum.NameOf).Distinct()],
            Model = measured.Model,
            Confusion = measured.Confusion,
            MeasuringBytes = (long)_counts.SumBytes,
            Seconds = _seconds,
        };
    }
}
