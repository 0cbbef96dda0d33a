using Gossip.Core;
using Gossip.Experiments.Cluster.Launch;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Federated;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;
using Gossip.Methods.Federated;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Experiments.Processes;

/// <summary>Follows a run on a cluster, of whatever kind, from its start until something stops it.</summary>
[System.Diagnostics.CodeAnalysis.SuppressMessage("Design", "CA1001", Justification = "Run disposes of the poller and the file.")]
internal sealed class ClusterRun(Setup setup, ClusterMeter meter, ProcessSupervisor supervisor, ClusterClient client, int processes, ClusterLaunch launch, RunOptions options)
    : IFollowedRun<ClusterReading>
{
    public const string WithoutMean = "not all processes confirmed the mean of the models: some may save their own";
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50), ShowEvery = TimeSpan.FromMilliseconds(300),
        Fresh = TimeSpan.FromSeconds(2), Patience = TimeSpan.FromSeconds(90);
    private readonly Experiment _experiment = setup.Experiment;
    private readonly MeasurementSchedule _agenda = new(setup.Every, setup.Experiment.Record.At, setup.Experiment.Stop.Time ?? double.PositiveInfinity);
    private readonly Columns _columns = ColumnsOf(setup);
    private readonly List<Row> _points = [];
    private readonly HashSet<int> _excluded = [];
    private readonly ClusterPoller _watch = new(client) { FirstSlack = ClusterClient.TimeFor(setup.Dimension) };
    private readonly RunCounters _counters = new();
    private readonly RunClock _clock = new(setup.Experiment.Stop.Time ?? double.PositiveInfinity);
    private readonly AbsencePolicy _policy = AbsenceRules.PolicyOf(setup.Experiment, ClusterKind.Launched);
    private readonly TimeAway _timeAway = new(() => client.Platform.Seconds());
    private readonly List<double> _secondsOfPoints = [];
    private long _movedAt = client.Platform.GetTimestamp(), _ranFrom, _reachedAt, _shownAt, _addedAt, _before;
    private double _movedTo, _unseen, _earlierSeconds;
    private bool _isPaused, _hasPaused, _isResumed;

    /// <summary>Of the snapshot that has ended the run; null where something else has.</summary>
    private (Measurement Reading, RunCounters Counts, double Seconds)? _ending;
    private (string Members, bool AwaitsOthers) _told = ("", false);
    private string _why = "", _toldPause = "";
    private Measurement? _reading;
    private (Row Point, double Speed)? _shown;
    private readonly MissedTraining _missed = new();
    private Shortfall _shortfall = Shortfall.None;
    private int[] _weightless = [];
    private int[] _behind = [];
    private (IReadOnlyList<ProcessReport> Reports, Measurement? Reading) _measured = ([], null);
    private Action<Row> _record = _ => { };
    private ClusterFile _states = null!;
    private AbsenceFile _absences = null!;
    private AbsenceLog _log = null!;
    private RestartPoint _restart = null!;

    public Row Start => _points[0];

    public IReadOnlyList<Row> Rows => _points;

    /// <summary>The nodes whose rows the model lacks.</summary>
    public int[] LeftOut => [.. Absent().Union(_shortfall.Lost).Union(_weightless).Union(_behind).Union(_excluded).Order()];

    /// <summary>Those of them that nobody has excluded.</summary>
    public int[] Lacking => [.. LeftOut.Except(_excluded)];

    /// <summary>Seconds since the first clock began to run: a short run may be over when it is first measured.</summary>
    private double Seconds => _ranFrom == 0 ? 0 : _unseen + client.Platform.GetElapsedTime(_ranFrom).TotalSeconds;

    private double EventsPerSecond => Seconds > 0 && _reading is { } reading ? (reading.Events - _before) / Seconds : 0;

    /// <summary>Whether the model consists of the vectors of all nodes, so that a measurement needs all their reports.</summary>
    private bool IsOnGraph => _policy.HasSuspicion || _experiment.Profile.IsOnGraph;

    /// <summary>Whether some node is set aside. As in a job, nothing is measured meanwhile, so the run cannot end without that node.</summary>
    private bool IsAnyAway => _policy.HasSuspicion && _measured.Reports.Any(report => report.Away.Count > 0);

    /// <summary>The columns of its measurements.</summary>
    public static Columns ColumnsOf(Setup setup) => new([.. setup.Columns.Names, .. AbsentWork.ColumnsOf(setup.Experiment)]);

    /// <summary>Follows it, and leaves its measurements in a folder, after the <paramref name="earlier"/> ones of an interrupted run.</summary>
    public async Task<Outcome> Run(RunFolder folder, IReadOnlyList<Row> earlier, AbsenceFile absences, RestartPoint restart)
    {
        _absences = absences;
        _restart = restart;
        _timeAway.Recall(absences.Earlier);
        await using (_watch.ConfigureAwait(false))
        {
            using RowFile metrics = new(folder[RunFolder.Metrics], _columns, earlier);
            _record = point =>
            {
                metrics.Add(point);
                metrics.Flush();
            };
            Dictionary<double, double> known = earlier.Count > 0 ? ClusterFile.ReadSeconds(folder[RunFolder.Cluster]) : [];
            // The last measurement of an interrupted run may be missing there.
            foreach (Row row in earlier)
                _secondsOfPoints.Add(Math.Max(known.GetValueOrDefault(row.Time), _secondsOfPoints.LastOrDefault()));
            _earlierSeconds = _secondsOfPoints.LastOrDefault();
            _log = new(absences.Earlier, absences.EarlierBands, _earlierSeconds);
            if (earlier.Count > 0) ClusterFile.CutAfter(folder[RunFolder.Cluster], earlier[^1].Time);
            using ClusterFile states = _states = new(folder[RunFolder.Cluster], continues: _isResumed = earlier.Count > 0);
            _points.AddRange(earlier);
            if (earlier.Count > 0) _counters.Continue(earlier[^1]);
            else Add(Accounted(meter.Start, _counters), seconds: 0);
            _clock.Continue(_counters.Time, new(0, 0));
            launch.Seen?.Invoke(Sight([]) with { Point = meter.Start, IsOnAgenda = !_isResumed, Seconds = _earlierSeconds });
            Task<Outcome> ending = Finish(await new RunFollower(_experiment, setup.Data).Follow(this).ConfigureAwait(false));
            await Waits.Explain(ending, client.Platform, () => launch.Told($"waiting for the final vectors of all {setup.Words.Node}s")).ConfigureAwait(false);
            return await ending.ConfigureAwait(false);
        }
    }

    /// <summary>Adds the fate of the processes to the outcome. They must have ended, because one may fail until then.</summary>
    public Outcome WithProcesses(Outcome outcome)
    {
        supervisor.CountLateFailures();
        return outcome with { Cluster = Facts(), Warnings = [.. Warnings(), .. outcome.Warnings] };
    }

    private async Task<Outcome> Finish(StopReason reason)
    {
        (double seconds, double speed) = (Seconds, EventsPerSecond);
        int[] living = [.. supervisor.Expected];
        client.LastSnapshot = _ending?.Counts.Time + _clock.Uncounted;
        IReadOnlyList<ProcessReport> reports = [.. (await _watch.Rows().ConfigureAwait(false)).Select(_clock.InRunTime)];
        Measurement? final = Accounted(meter.End(reports, _counters), _counters), end = _ending?.Reading ?? final;
        if (reason is StopReason.Time or StopReason.Error or StopReason.Goal or StopReason.Budget or StopReason.Stalled && (launch.Checkpoint ?? _experiment.Cluster.Checkpoint) is not null
            && !await client.ShareMean(Present(_watch.Latest(Fresh)), 5 * Fresh, options.Stop).ConfigureAwait(false)) launch.Told(WithoutMean);
        if (end is not null)
        {
            _reading = end;
            if (end.Point.Time > _points[^1].Time) Add(end, _ending?.Counts ?? _counters, _ending?.Seconds ?? seconds);
        }
        if (reason == StopReason.Time) _shortfall = ShortfallOf(living);
        // a goal was measured on all rows, but a limit may come right after a return
        if (reason is StopReason.Time or StopReason.Budget) _behind = _missed.NotMadeUp;
        _weightless = [.. reports.SelectMany(report => report.Server?.Weightless ?? [])];
        string[] slow = [.. reports.SelectMany(report => report.Underweighted).Distinct().Order().Select(node => $"{setup.Words.Node} {node}")];
        string[] notes = [.. _shortfall.Notes(setup.Words.Node), .. LackOf(reports), .. RealTimeNotes.OfWeights(_experiment, slow)];
        if (reason is not (StopReason.Interrupted or StopReason.Diverged or StopReason.LostQuorum) && WithoutResult(reason, reports) is { } why) (reason, _why) = (StopReason.LostQuorum, why);
        if (HasFailed()) reason = StopReason.LostQuorum;
        foreach (string note in notes) options.Notice?.Invoke(note);
        Outcome outcome = new()
        {
            Witness = meter,
            Runtime = "cluster",
            Reason = reason,
            Last = end?.Point ?? (reason is StopReason.Interrupted or StopReason.StoppedByOperator or StopReason.LostQuorum or StopReason.Budget ? _reading?.Point : null) ?? _points[^1],
            Points = _points,
            Seconds = _earlierSeconds + (_ending?.Seconds ?? seconds),
            EventsPerSecond = speed,
            BytesSent = (_ending?.Counts ?? _counters).BytesSent,
            Why = _why,
            Missing = Missing(),
            Lag = reports.Select(report => report.Lag).FirstOrDefault(lag => lag is not null),
            Busiest = Outside.MeasuredLinks.Of(reports)?.Busiest,
            Laggards = supervisor.FirstEnd is null ? [.. StragglerDetector.Of(reports)] : [],
            Warnings = notes,
            Absences = _log.Interruptions,
            Away = RealTimeNotes.OfAbsences(_timeAway.Seconds(setup.Nodes), _excluded, node => $"{setup.Words.Node} {node}"),
        };
        double[] ofRows = [.. _secondsOfPoints, Math.Max(_earlierSeconds + seconds, _secondsOfPoints[^1])];
        return outcome with { SecondsOfRows = ofRows[..outcome.Shown.Count] };
    }

    /// <summary>Why a run that has come to its end has no trained model; null where it has one.</summary>
    private string? WithoutResult(StopReason reason, IReadOnlyList<ProcessReport> reports)
    {
        if (!meter.HasModel) return "could not fetch the model from its processes";
        bool wasTrained = reports.Any(report => report.Nodes.Any(node => node.EarlierGradients > 0));
        if (reason == StopReason.Time && _counters.Gradients == 0 && !wasTrained && _experiment.Profile.TakesGradients)
            return "took no gradient (raise stop.time, or cluster.min-time-scale)";
        return _reading is { IsWhole: true } last ? TooFew(last.Members.Union(_excluded).Count()) : null;
    }

    /// <summary>Nodes that set others aside train without a majority, but a result needs half of them. Says why so many do not suffice; null where they do.</summary>
    private string? TooFew(int left) => _policy.HasSuspicion && 2 * left < setup.Nodes
        ? $"lost too many nodes ({left} of {setup.Nodes} are left, and a run needs half of them)" : null;

    /// <summary>Names the nodes that took part in the last measurement, but are not in the final reports.</summary>
    private IEnumerable<string> LackOf(IReadOnlyList<ProcessReport> reports)
    {
        IEnumerable<int> heard = reports.SelectMany(report => report.Nodes).Select(node => node.Node);
        int[] silent = [.. _reading?.Members.Except(_shortfall.Lost).Except(heard) ?? []];
        if (IsOnGraph && reports.Count > 0 && silent.Length > 0)
            yield return $"the model lacks the final vectors of {NodeList.Named(silent)}: no answer came";
    }

    private Shortfall ShortfallOf(int[] living) => new([.. _reading!.Members.Except(living)], _counters.Gradients, setup.ExpectedGradients(_counters.Time, _reading.Members.Intersect(living)));

    /// <summary>A measurement, with what may end the run there.</summary>
    private ClusterReading Read(Measurement due, RunCounters counts, double seconds)
    {
        StopReason? own = meter.Judge(due);
        bool isAtOptimum = due.Point["relative_squared_distance"] <= _experiment.Stop.Error
            || _experiment.Stop.Reached(due.Point) is { Name: Columns.ExcessLoss };
        bool isNearEnd = own == StopReason.Rounds || (due.IsWhole && isAtOptimum);
        bool awaitsSome = !Lasts(isNearEnd, due) && isNearEnd;
        StopReason? byCounts = own is not null && !(awaitsSome && own == StopReason.Rounds) ? own
            : due.Point.Time >= _experiment.Stop.Time ? StopReason.Time : null;
        return new(due, counts, seconds, due.IsWhole && !awaitsSome, byCounts);
    }

    /// <summary>Whether what ends the run holds. Whoever is on the way back is waited for, for a while.</summary>
    private bool Lasts(bool holds, Measurement reading)
    {
        if (!holds)
        {
            _reachedAt = 0;
            return false;
        }
        if (_reachedAt == 0) _reachedAt = client.Platform.GetTimestamp();
        return supervisor.Expected.Except(_excluded).All(reading.Members.Contains)
            || client.Platform.GetElapsedTime(_reachedAt).TotalSeconds > AbsencePolicy.ShortWait;
    }

    /// <summary>A measurement with the privacy that is spent by now, and with the work during absences among its own counts.</summary>
    private Row Accounted(Row point, RunCounters counts)
    {
        Row spent = setup.Account?.Count(node => meter.Releases(node, _counters)).AddTo(point) ?? point;
        return _columns.Row([.. spent.Columns.Names.Zip(spent.Values), .. counts.InAbsences.Cells]);
    }

    private Measurement? Accounted(Measurement? reading, RunCounters counts) =>
        reading is null ? null : reading with { Point = Accounted(reading.Point, counts) };

    private void Add(Measurement due, RunCounters counts, double seconds)
    {
        Add(due.Point, seconds);
        _states.Add(due.Point.Time, due.Point["relative_squared_distance"], due.Epoch, due.State, _secondsOfPoints[^1], counts);
    }

    private void Add(Row point, double seconds)
    {
        _secondsOfPoints.Add(Math.Max(_earlierSeconds + seconds, _secondsOfPoints.LastOrDefault()));
        _points.Add(point);
        _record(point);
        _addedAt = client.Platform.GetTimestamp();
    }

    /// <summary>The nodes that do not take part.</summary>
    private int[] Absent() => _reading is null ? [] : [.. Enumerable.Range(0, setup.Nodes).Except(_reading.Members)];

    /// <summary>Those of them whose rows no longer count.</summary>
    private int[] Lost() => [.. Absent().Except(_reading?.Away ?? [])];

    /// <summary>Who was missing at the end, in words; empty where nobody was.</summary>
    private string Missing()
    {
        if (Absent() is not [_, ..] absent) return "";
        string without = $"without {NodeList.Named(absent, setup.Words.Node)}";
        return setup.KnowsOptimum && Lost().Length > 0
            ? $"{without}: {NumberFormat.Number(_reading!.State.ErrorOfAll)} from the optimum of all {setup.Nodes}"
            : without;
    }

    /// <summary>What the reader should know, a sentence each.</summary>
    private IEnumerable<string> Warnings()
    {
        int[] absent = Lost();
        yield return Remarks.RealTime + meter.Cautions.RealTime;
        if (supervisor.FirstEnd is not null) yield return $"{supervisor.Deaths} {(supervisor.Deaths == 1 ? "process" : "processes")} died, {supervisor.Left} left and {supervisor.Restarts} {(supervisor.Restarts == 1 ? "was" : "were")} restarted{meter.Cautions.Deaths}";
        if (absent.Length > 0) yield return $"at the end {NodeList.Named(absent, setup.Words.Node)} {(absent.Length == 1 ? "was" : "were")} missing: {meter.Cautions.Absence}";
        if (_reading?.Away is [_, ..] away)
            yield return $"at the end {NodeList.Named(away, setup.Words.Node)} {(away.Count == 1 ? "was" : "were")} away: "
                + "the measures are of the others' models";
        if (_excluded.Count > 0) yield return $"excluded during the run: {NodeList.Text(_excluded)}";
        foreach (string doubt in meter.Doubts) yield return doubt;
    }

    /// <summary>What a summary says of the cluster.</summary>
    private ClusterFacts Facts() => new()
    {
        Processes = processes,
        ProcessesAlive = supervisor.Survivors.Count,
        NodesAlive = (_reading?.State.Nodes ?? 0) - _shortfall.Lost.Count,
        Deaths = supervisor.Deaths,
        Left = supervisor.Left,
        Restarts = supervisor.Restarts,
        ErrorOfAll = _reading?.State.ErrorOfAll ?? double.NaN,
        Unit = _reading?.State.Unit ?? double.NaN,
        Margin = _reading?.State.Margin ?? double.NaN,
        Resends = _counters.Resends,
    };

    public IAsyncEnumerable<ClusterReading> MeasureDue() => Look().ToAsyncEnumerable();

    public Task<StopReason?> Record(ClusterReading reading, StopReason? verdict)
    {
        (Measurement due, RunCounters counts) = (reading.Due, reading.Counts);
        Show(Present(_measured.Reports), due, reading.Seconds, isDue: true);
        Add(due, counts, reading.Seconds);
        if (verdict is not null && counts != _counters) _ending = (due, counts, reading.Seconds);
        return Task.FromResult(verdict);
    }

    public async Task<StopReason?> Wait()
    {
        if (HasFailed()) return StopReason.LostQuorum;
        ProcessReport[] reports = Present(_measured.Reports);
        Show(reports, IsAnyAway ? null : _measured.Reading, Seconds, isDue: false);
        if (reports.Any(r => r.Paused == Ledger.Spent)) return StopReason.Budget;
        if (options.Stop.IsCancellationRequested) return StopReason.Interrupted;
        if (reports.Any(r => r.IsStopping)) return StopReason.StoppedByOperator;
        if (Stuck(reports) is { } why && (_why = why).Length > 0) return StopReason.LostQuorum;
        await Task.Delay(_isPaused ? ShowEvery : _watch.Every < Tick ? _watch.Every / 4 : Tick, client.Platform).ConfigureAwait(false);
        return null;
    }

    private IEnumerable<ClusterReading> Look()
    {
        supervisor.Look();
        if (HasFailed()) return [];
        // where all processes begin again, none of them knows the time
        if (_isResumed || supervisor.Restarts > 0) client.Reached = _counters.Time + _clock.Uncounted;
        IReadOnlyList<ProcessReport> answers = [.. _watch.Latest(Fresh).Where(r => !supervisor.HasBuried(r.ProcessId))];
        bool trainsOn = _policy.Mode == AbsenceMode.TrainOn;
        bool isStarting = _policy.HasSuspicion && supervisor.FirstEnd is not null && answers.Any(report => report.IsStarting);
        if (trainsOn) _clock.Take(ClockReading.Of(answers));
        int[] lost = [.. Enumerable.Range(0, setup.Nodes).Except(supervisor.Expected)];
        IEnumerable<int> joined = answers.Where(report => report.Epoch != 0).SelectMany(report => report.Nodes).Select(node => node.Node);
        int[] returning = supervisor.Restarts > 0 ? [.. supervisor.Expected.Except(joined)] : [];
        client.News = _policy.HasSuspicion || _policy.AwaitsClients ? new(_clock.Uncounted, lost) { Returning = returning } : null;
        client.LastSnapshot = _points[^1].Time + _clock.Uncounted;
        // even the first question to a process must ask for snapshots
        foreach (PeerAddress lane in supervisor.Lanes) _watch.Follow(lane);
        IReadOnlyList<ProcessReport> reports = Present(answers);
        _counters.Take(reports, movesTime: !trainsOn || reports.All(report => report is { Away.Count: 0, IsStarting: false }));
        // to measure a large model takes seconds, and the same reports give the same numbers
        if (!answers.SequenceEqual(_measured.Reports, ReferenceEqualityComparer.Instance))
            _measured = (answers, Accounted(meter.Measure(reports, _counters), _counters));
        Measurement? now = _measured.Reading;
        _excluded.UnionWith(reports.SelectMany(r => r.Excluded));
        if (now is null) return [];
        if (_ranFrom == 0) (_ranFrom, _before) = (client.Platform.GetTimestamp(), IsContinued(reports) ? now.Events : 0);
        _unseen += Math.Max(0, reports.Max(report => report.Seconds) - Seconds);
        _reading = now;
        Tell(now);
        TellPause(now);
        TimeAbsences(now, lost);
        MarkLoss(lost);
        _missed.Take(_counters.Time, Lost().Union(lost));
        _hasPaused |= _isPaused = now.State.Paused.Length > 0;
        // snapshots wait to be fetched, and each question takes time from the nodes
        double least = answers[0].Snapshots is null ? 0.02 : Math.Clamp(Seconds / 4, 0.02, 0.2);
        _watch.Every = TimeSpan.FromSeconds(_isPaused ? 1 : Math.Clamp(setup.Every * now.State.Unit / 2, least, 0.5));
        // the nodes of a process that has died are about to be set aside
        bool isAwaited = IsAnyAway || isStarting || (_policy.HasSuspicion && !now.IsWhole && supervisor.FirstEnd is not null);
        isAwaited |= _policy.AwaitsClients && _isPaused && Absent().Union(returning).Except(lost).Except(_excluded).Any();
        return isAwaited ? [] : MeasureDue([.. answers.Select(_clock.InRunTime)], now);
    }

    /// <summary>A node is missing from its loss until it is measured again. One that only answers late is not.</summary>
    private void TimeAbsences(Measurement now, int[] lost)
    {
        IEnumerable<int> missing = _policy.HasSuspicion || supervisor.FirstEnd is null ? now.Away.Concat(lost) : Absent();
        _timeAway.TakeFromOutside(present: now.Members.Except(lost), missing);
        double[] totals = _timeAway.Seconds(setup.Nodes);
        _log.Take(totals, _excluded, _earlierSeconds + Seconds);
        _absences.Keep(totals, _log.Interruptions);
    }

    /// <summary>The processes write no checkpoints while a node is given up, so a resumed run has only the measurements before.</summary>
    private void MarkLoss(int[] lost)
    {
        if (_policy.KeepsWholeState && Lost().Union(lost).Except(_excluded).Any())
            _restart.Mark(_points.Count);
        else
            _restart.Clear();
    }

    private ProcessReport[] Present(IEnumerable<ProcessReport> answers) => [.. answers.Select(answer => _clock.InRunTime(Snapshots.Select(answer, null)))];

    /// <summary>The measurements that are due, in order, with their counts and seconds: the snapshots that all members have, and then the present.</summary>
    private IEnumerable<ClusterReading> MeasureDue(IReadOnlyList<ProcessReport> answers, Measurement now)
    {
        ProcessReport[] members = [.. answers.Where(answer => answer.Epoch == now.Epoch && !answer.Nodes.IsEmpty)];
        IEnumerable<Snapshot> fresh = members.SelectMany(member => member.Snapshots ?? []).Where(snapshot => snapshot.Time > _points[^1].Time);
        Snapshot[][] common = [.. fresh.GroupBy(snapshot => snapshot.Time).Select(all => all.ToArray()).Where(all => now.IsWhole && all.Length == members.Length)];
        (double seconds, long began) = (Seconds, client.Platform.GetTimestamp());
        foreach (Snapshot[] snapshots in common)
        {
            // dear measurements must not fall ever further behind the run
            if (snapshots != common[^1] && client.Platform.GetElapsedTime(began) > Fresh) continue;
            RunCounters counts = _counters.At(snapshots);
            ProcessReport[] then = [.. members.Zip(snapshots, Snapshots.Select), .. answers.Except(members).Select(other => other with { Epoch = 0 })];
            // a process that has lived through the whole run without a pause knows its seconds, and any other how long ago that was
            double at = supervisor.FirstEnd is null && !_hasPaused
                ? snapshots.Max(snapshot => snapshot.Seconds)
                : seconds - members.Zip(snapshots).Min(pair => pair.First.Seconds - pair.Second.Seconds);
            if (Accounted(meter.Measure(then, counts), counts) is { } reading) yield return Read(reading, counts, at);
        }
        if (_counters.Time >= _agenda.After(_points[^1].Time) && now.Point.Time > _points[^1].Time && !IsAwaited(members, now)) yield return Read(now, _counters, seconds);
    }

    /// <summary>Whether nodes that gossip are about to reach a snapshot, or the end, which is a better measurement than the present.</summary>
    private bool IsAwaited(ProcessReport[] members, Measurement now)
    {
        // the nodes of a process that has died will reach nothing
        if (!_experiment.Profile.IsOnGraph || members.Length == 0 || (!now.IsWhole && supervisor.FirstEnd is not null)) return false;
        double[] times = [.. members.SelectMany(member => member.Nodes).Select(node => node.Time)];
        double reached = now.IsWhole ? times.Min() : _points[^1].Time, furthest = Math.Max(times.Max(), _counters.Time);
        if (reached >= _agenda.End) return false;
        if (members[0].Snapshots is null) return furthest >= _agenda.End;
        return furthest >= _agenda.SparseAfter(reached) || client.Platform.GetElapsedTime(_addedAt).TotalSeconds < 1;
    }

    /// <summary>Whether an exception has ended a process for good. The others run the same code, so their result cannot be trusted.</summary>
    private bool HasFailed()
    {
        if (supervisor.Fault is not { } fault) return false;
        _why = $"failed ({fault})";
        return true;
    }

    /// <summary>Whether the counts include those of an earlier run.</summary>
    private bool IsContinued(IReadOnlyList<ProcessReport> reports) => _points[^1].Time > 0 || reports.Any(report => report.Server is not null);

    private void Show(IReadOnlyList<ProcessReport> reports, Measurement? reading, double seconds, bool isDue)
    {
        if (launch.Seen is null || (!isDue && client.Platform.GetElapsedTime(_shownAt) < ShowEvery)) return;
        _shownAt = client.Platform.GetTimestamp();
        bool isOnAgenda = isDue && reading is not null;
        launch.Seen(Sight(reports) with { Point = reading?.Point, IsOnAgenda = isOnAgenda, Seconds = _earlierSeconds + seconds });
    }

    private ClusterSnapshot Sight(IReadOnlyList<ProcessReport> reports) => new(reports) { NodeErrors = IsAnyAway ? null : meter.NodeErrors, Graph = meter.Graph, Tell = _watch.Tell };

    /// <summary>Why nothing goes on any more, if so.</summary>
    private string? Stuck(ProcessReport[] reports)
    {
        if (!supervisor.HasHope && reports.Length == 0) return "all processes have ended";
        if (supervisor.HasHope && TooFew(supervisor.Expected.Count()) is { } few) return few;
        if (AbsenceRules.NeverReturning(_experiment, reports, client.Platform.GetUtcNow() - Patience) is [_, ..] hung)
            return $"waited in vain for a gradient of {NodeList.Named(hung)} (see problem.timeout)";
        if (_counters.Time > _movedTo || IsAnyAway || reports.Any(r => r.IsHeld || r.IsBehindGradient)) (_movedTo, _movedAt) = (_counters.Time, client.Platform.GetTimestamp());
        TimeSpan patience = Patience + 5 * ClusterClient.TimeFor(setup.Dimension);
        if (client.Platform.GetElapsedTime(_movedAt) < patience) return null;
        string paused = reports.Select(r => r.Paused).Concat(reports.Select(r => r.Trouble)).FirstOrDefault(p => p.Length > 0) ?? (reports.Length == 0 ? "no process answers" : "the run has not started");
        return $"no progress for {patience.TotalSeconds:0} s ({paused}{(supervisor.Alive > Math.Max(processes / 2, Environment.ProcessorCount) ? "; this machine may be too busy for so many processes" : "")})";
    }

    /// <summary>Nodes that have been said to train on may pause later.</summary>
    private void TellPause(Measurement reading)
    {
        string pause = _told.AwaitsOthers && _policy.Mode == AbsenceMode.TrainOn ? reading.State.Paused : "";
        if (pause != _toldPause && pause.StartsWith("paused: ", StringComparison.Ordinal))
            launch.Told(pause);
        _toldPause = pause;
    }

    private void Tell(Measurement reading)
    {
        (string members, string nodes, int all, bool knowsOptimum) = (NodeList.Text(reading.Members), $"{setup.Words.Node}s", setup.Nodes, setup.KnowsOptimum);
        bool awaitsOthers = _policy.HasSuspicion && reading.Away.Count > 0;
        if ((members, awaitsOthers) != _told && (reading.IsWhole || !IsOnGraph))
        {
            if (awaitsOthers)
                launch.Told($"{reading.Members.Count} of {all} {nodes} {(_policy.Mode == AbsenceMode.TrainOn ? "train on" : "wait")}, "
                    + $"without {NodeList.Text(Absent())}; the run's time stands still meanwhile");
            else if (_told.Members.Length > 0 || reading.Members.Count < all)
                launch.Told((reading.Members.Count == all, knowsOptimum && reading.Away.Count == 0) switch
                {
                    (true, true) => $"all {all} {nodes} take part again; the error refers to the optimum of all",
                    (true, false) => $"all {all} {nodes} take part again",
                    (false, true) => $"{reading.Members.Count} of {all} {nodes} take part, without {NodeList.Text(Absent())}; the error now refers to their own optimum ({NumberFormat.Number(reading.Point["relative_squared_distance"])}; of all {all} {nodes}: {NumberFormat.Number(reading.State.ErrorOfAll)})",
                    (false, false) => $"{reading.Members.Count} of {all} {nodes} take part, without {NodeList.Text(Absent())}",
                });
            _told = (members, awaitsOthers);
        }
        // the first answers come one by one, and do not tell how many processes there are
        if (_shown is null && reading.State.Processes < processes && supervisor.FirstEnd is null && Seconds < Fresh.TotalSeconds) return;
        _shown = IsAnyAway ? _shown ?? (_points[^1], EventsPerSecond) : (reading.Point, EventsPerSecond);
        (Row shown, double speed) = _shown.Value;
        ClusterState state = IsAnyAway ? reading.State with { ErrorOfAll = double.NaN } : reading.State;
        options.Progress?.Invoke(new(setup.Words, shown.Time, shown[setup.Words.Measured], speed, null, state));
    }
}

/// <summary>A measurement from outside, with the counts and the seconds of its moment.</summary>
internal sealed record ClusterReading(Measurement Due, RunCounters Counts, double Seconds, bool MayReachGoals, StopReason? ByCounts)
    : RunReading(Due.Point, () => Due.Largest, MayReachGoals, ByCounts);
