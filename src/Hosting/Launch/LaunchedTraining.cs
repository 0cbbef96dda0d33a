using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Hosting.Members;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Objectives.Measures;
using Gossip.Runs.Building;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Launch;

/// <summary>
/// The launcher's side of nodes with clocks: on a graph, with a server, or online. Their members measure and end the run. The launcher
/// writes the results from the final state, so they are those of any other runtime.
/// </summary>
internal sealed class LaunchedTraining : IDisposable
{
    private static readonly string[] s_summed = "loss accuracy r2 gradient_norm accuracy_least accuracy_median".Split(' ');

    private readonly Setup _setup;
    private readonly LaunchedFolders _folders;
    private readonly AbsencePolicy _policy;
    private readonly RunOptions _options;
    private readonly ClusterMeter _meter;
    private readonly LaunchedRecord _record;
    private readonly LaunchedView _view;
    private readonly Row _start;
    private int[] _leftOut = [];

    /// <summary>Checks the measures and reads the earlier measurements. It writes nothing.</summary>
    public LaunchedTraining(Setup setup, LaunchedFolders folders, AbsencePolicy policy, RunOptions options)
    {
        _setup = setup;
        _folders = folders;
        _policy = policy;
        _options = options;
        _meter = setup.Meter();
        _start = ScoresHere ? Accounted(_meter.Start, releases: _ => 0) : setup.Columns.Row(("time", 0));
        if (ScoresHere)
            Experiment.RequireMeasures(_start);
        _record = new(setup, new(options.Folder), earlier: options.Resume ? folders.Restart.Rows ?? int.MaxValue : 0);
        _view = new(setup, _record, policy, options);
    }

    /// <summary>Whether some measure needs all rows in one place, or the members would not sum it.</summary>
    public bool NeedsAllRows =>
        _setup.KnowsOptimum
        || Experiment is not { Profile.IsOnline: false, Privacy: null, Nodes.Attack: null, Exchange.Secure: not true }
        || _setup.Measures.Any(measure => measure is not ProgramMeasure && !s_summed.Contains(Column.Of(measure).Name));

    /// <summary>The launcher opens no device, so it takes the members' sums for a model that is trained on GPUs.</summary>
    private bool ScoresHere =>
        NeedsAllRows || (DeviceChoice.Of(Experiment) == DeviceChoice.Cpu && Experiment.Problem.Program?.Devices is null);

    private Experiment Experiment => _setup.Experiment;

    public void Begin(IEnumerable<string> members)
    {
        foreach (string note in RealTimeNotes.Of(Experiment))
            _options.Notice?.Invoke(note);
        _record.Begin(members, _start);
    }

    /// <inheritdoc cref="LaunchedRecord.Hear"/>
    public void Hear(string line) => _record.Hear(line);

    /// <summary>Shows the run. Once it lacks a node, a later command goes on from the measurements so far.</summary>
    public void Watch(ClusterSnapshot sight, int[] lost)
    {
        _view.Take(sight with { Graph = _setup.Drawn?.Graph, NodeErrors = _meter.NodeErrors(Turnout.Of(_setup, sight.Reports)) });
        if (_policy.KeepsWholeState && _view.GivenUp.Union(lost).Except(_view.Excluded).Any())
            _folders.Restart.Mark(_record.Rows.Count);
        else
            _folders.Restart.Clear();
    }

    /// <summary>What the run came to.</summary>
    /// <param name="end">How it has ended.</param>
    /// <param name="reports">All rows of the nodes that have answered.</param>
    /// <param name="lost">The nodes whose processes have ended for good.</param>
    public Outcome Conclude(ClusterEnd end, IReadOnlyList<ProcessReport> reports, int[] lost)
    {
        MemberResult? agreed = end.Result is null ? null : MemberResult.Parse(end.Result);
        _view.Take(new(reports));
        Row last = agreed is null ? _record.Rows[^1] : _record.RowOf(agreed.Last);
        _meter.Summed = ScoresHere ? null : ScoresOf(last, agreed);
        Turnout? final = Turnout.Of(_setup, reports) is { } turnout ? _meter.End(turnout) : null;
        // An interruption may come long after the last measurement.
        if (agreed is null && final?.Leader.Counted is { } counted && ScoresHere && counted["time"] > last.Time)
            last = _record.RowOf(counted);
        // Nodes that stop for their measurements are still where the last one saw them. Others have trained on.
        bool isMeasured = agreed is not null && _setup.KnowsOptimum && Experiment is { Profile.HasServer: false, Privacy: null };
        if (final is not null && ScoresHere && _meter.Measure(final, last) is { } row && !isMeasured)
            last = _record.RowOf([.. last.Cells(), .. row.Cells(), new(ClusterMeter.ErrorOfAll, _meter.LastErrorOfAll)]);
        // Without its final state, a server has told only of its worst client.
        double? ofServer = final is null && !Experiment.ProtectsRows ? _view.Turnout?.Leader.Server?.Releases : null;
        last = Accounted(last, node => ofServer ?? _meter.Releases(node, _view.GradientsOf(node)));
        if (last.Time > 0)
            _view.Add(last);
        _leftOut = [.. _view.Absent.Union(lost).Union(agreed?.LackingNodes ?? []).Union(_view.Excluded).Order()];
        string why = agreed is null ? end.Why : WhyNoModel(agreed.Reason, last, final);
        string[] notes = [.. LackOf(final), .. RealTimeNotes.OfWeights(Experiment, agreed?.Underweighted ?? [])];
        foreach (string note in notes)
            _options.Notice?.Invoke(note);
        AbsenceFile[] absences = _folders.Absences();
        double[] away = [.. Enumerable.Range(0, _setup.Nodes).Select(node => absences.Max(file => (double?)file.Earlier[node]) ?? 0)];
        Row[] points = [.. _record.Rows.Select(_record.Shown)];
        // Models from checkpoints may meet the goal at time 0, whose row shows the experiment's own start.
        bool isAtStart = agreed is not null && last.Time == 0 && !_record.Shown(last).Equals(points[^1]);
        return new()
        {
            Witness = _meter,
            Runtime = RuntimeSettings.Cluster,
            Reason = why.Length > 0 ? StopReason.LostQuorum : agreed?.Reason ?? StopReason.Interrupted,
            Last = isAtStart ? _record.Shown(last) : points[^1],
            Points = points,
            Seconds = _record.Seconds,
            SecondsOfRows = [.. _record.Rows.Select(each => each[Columns.ElapsedSeconds]), .. isAtStart ? [_record.Seconds] : (double[])[]],
            EventsPerSecond = _view.EventsPerSecond,
            BytesSent = last.Count("bytes"),
            Why = why,
            Missing = Missing(),
            Lag = agreed?.Lag,
            Busiest = MeasuredLinks.Of(reports)?.Busiest,
            Laggards = away.Sum() == 0 && lost is [] ? [.. StragglerDetector.Of(reports)] : [],
            Warnings = [$"{Remarks.RealTime}results may vary between runs", .. Cautions(), .. notes],
            Absences = agreed?.Absences ?? AbsenceLog.Merge(absences.SelectMany(file => file.EarlierBands)),
            Away = agreed?.Away ?? RealTimeNotes.OfAbsences(away, _view.Excluded, NameOf),
        };
    }

    /// <summary>Adds what the members have last reported to the facts of their processes.</summary>
    public ClusterFacts Complete(ClusterFacts facts) =>
        facts with
        {
            NodesAlive = _setup.Nodes - _leftOut.Length,
            ErrorOfAll = _view.State.ErrorOfAll,
            Unit = _view.State.Unit,
            Margin = _view.State.Margin,
            Resends = _view.Resends,
        };

    /// <summary>Writes the results once the processes have ended, and keeps the checkpoints of a run that can go on.</summary>
    public RunResult Write(Outcome outcome)
    {
        _record.Dispose();
        _folders.MergeRecordings(_meter);
        // The ledger also has what nodes have spent since they last answered.
        if (Experiment is { ProtectsRows: true, Profile.IsOnline: false } && new Ledger(_folders.Checkpoints).All() is var spent)
            outcome = outcome with { Last = Accounted(outcome.Last, node => spent.GetValueOrDefault(node).Releases) };
        PartialResult? partial = PartialResult.Of([.. _leftOut.Except(_view.Excluded)], NameOf);
        Summary summary = RunOutput.Conclude(
            _setup,
            outcome,
            new RunFolder(_options.Folder).Lacking([.. _leftOut.Select(NameOf)]),
            _options with
            {
                IsPartial = partial is not null,
            }
        );
        bool canGoOn = partial is not null && _folders.Restart.Rows is not null && outcome.Reason != StopReason.Diverged;
        bool hasEnded = !canGoOn && outcome.Reason is not (StopReason.Interrupted or StopReason.StoppedByOperator or StopReason.LostQuorum);
        if (hasEnded && _folders.AreKept)
            _folders.Store(outcome.Reason == StopReason.Diverged ? RunPhase.Diverged : RunPhase.Finished);
        _folders.Close(hasEnded);
        bool canResume = !_folders.AreKept && NodeCheckpoints.AreIn(_folders.Checkpoints);
        if (canResume)
            _options.Cluster!.Told($"the checkpoints are kept; resume with: gossip run --resume {_options.Folder}");
        string again =
            canGoOn && _folders.AreKept ? "start the same command again"
            : canGoOn && canResume ? $"use gossip run --resume {_options.Folder}"
            : "start a new run";
        string cost = Experiment.Privacy is null ? "" : ", whose epsilon adds to the spent one";
        return new(summary, outcome.Points) { Lack = partial?.Line(again + cost, again, _policy) };
    }

    public void Dispose()
    {
        _record.Dispose();
        _meter.Dispose();
    }

    private static ModelMetrics ScoresOf(Row last, MemberResult? agreed) =>
        new(last["loss"], last["accuracy"], last["test_loss"], last["test_accuracy"])
        {
            R2 = last["r2"],
            TestR2 = agreed?.Last.GetValueOrDefault(MemberScore.TestR2, double.NaN) ?? double.NaN,
            Confusion = agreed?.Confusion,
        };

    private Row Accounted(Row row, Func<int, double> releases) => _setup.Account?.Count(releases).AddTo(row) ?? row;

    private string NameOf(int node) => $"{_setup.Words.Node} {node}";

    /// <summary>Why a run that has come to its end has no trained model; empty where it has one.</summary>
    private string WhyNoModel(StopReason reason, Row last, Turnout? final)
    {
        if (final is null && reason != StopReason.Diverged)
            return "could not fetch the model from its processes";
        bool wasTrained = last.Count("gradients") > 0 || Enumerable.Range(0, _setup.Nodes).Any(node => _view.GradientsOf(node) > 0);
        bool isUntrained = reason == StopReason.Time && !wasTrained && Experiment.Profile.TakesGradients;
        return isUntrained ? "took no gradient (raise stop.time, or cluster.min-time-scale)" : "";
    }

    private IEnumerable<string> LackOf(Turnout? final)
    {
        int[] silent = [.. final?.Members.Except(_leftOut).Except(final.Nodes.Select(node => node.Node)) ?? []];
        if (Experiment.Profile.IsOnGraph && silent.Length > 0)
            yield return $"the model lacks the final vectors of {NodeList.Named(silent)}: no answer came";
    }

    /// <summary>Who was missing at the end, in words; empty where nobody was.</summary>
    private string Missing()
    {
        string without = $"without {NodeList.Named(_view.Absent, _setup.Words.Node)}";
        string error = $"{NumberFormat.Number(_view.State.ErrorOfAll)} from the optimum of all {_setup.Nodes}";
        return _view.Absent is [] ? ""
            : _setup.KnowsOptimum && _view.GivenUp.Length > 0 ? $"{without}: {error}"
            : without;
    }

    private IEnumerable<string> Cautions()
    {
        string measures = _setup.KnowsOptimum
            ? "the error refers to the others and their own optimum"
            : "the loss refers to the others' models";
        if (_view.GivenUp is [_, ..] givenUp)
            yield return $"at the end {Were(givenUp)} missing: {measures}";
        if (_view.Turnout?.Away is [_, ..] away)
            yield return $"at the end {Were(away)} away: the measures are of the others' models";
        if (_view.Excluded.Count > 0)
            yield return $"excluded during the run: {NodeList.Text(_view.Excluded)}";
        if (_view.Turnout?.Leader.Rates is [_, ..])
            yield return "rates or links changed during the run";

        string Were(int[] nodes) => $"{NodeList.Named(nodes, _setup.Words.Node)} {(nodes.Length == 1 ? "was" : "were")}";
    }
}

/// <summary>How the members of a launcher have ended. Without either property, the user has interrupted them.</summary>
/// <param name="Result">The result that they have agreed on.</param>
/// <param name="Why">Why they cannot get one.</param>
internal sealed record ClusterEnd(byte[]? Result = null, string Why = "");
