using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Hosting.Node;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Hosting.Members;

/// <summary>
/// Lets a process's nodes train, and follows the run by sums until it ends. The run's time stands still while a node is away, so a
/// site that crashes and returns loses none of its training.
/// </summary>
internal sealed class MemberTraining : IMemberRun
{
    private const string Error = "relative_squared_distance";
    private const string AtEnd = "paused: the members agree on the result";

    /// <summary>The seconds between two pulses while nodes start an era.</summary>
    private const double WhileStarting = 0.1;

    /// <summary>After so many seconds with absent nodes, a run is told of methods that suit it better.</summary>
    private const double LongWait = 60;

    private static readonly TimeSpan s_glance = TimeSpan.FromMilliseconds(10);

    private readonly MemberModel _model;
    private readonly IMemberContext _site;
    private readonly MemberMeter _meter;
    private readonly WaitingMeter _waiting;
    private readonly MemberRecord _record;
    private readonly EndCheck _endCheck;
    private readonly Ledger? _ledger;
    private readonly ITimer _limiter;
    private readonly RunClock _clock;
    private readonly AbsenceFile _absences;
    private readonly AbsenceLog _log;

    /// <summary>The seconds for which each node was away before this member had its nodes.</summary>
    private readonly IReadOnlyList<double> _earlierAway;

    /// <summary>What each own node had done at its last report. A node that is set aside is in no report, but goes on from there.</summary>
    private readonly SortedDictionary<int, RunCounts> _done = [];

    /// <summary>Keeps the absences on disk, also while they last. No pulse is taken then.</summary>
    private ITimer? _keeper;
    private MemberRound _state = null!;
    private double _startLoss = double.NaN;
    private RunCounts _counts;
    private RunCounts _reported;

    /// <summary>Whether the last measurement lay on the rounding floor. Members may judge that differently, so the pulse tells all.</summary>
    private bool _hasStalled;

    /// <summary>The watch of the latest report. A member that gives its nodes up never returns from the report under way.</summary>
    private WorkWatch.Watched? _reporting;
    private double _seconds;

    /// <summary>The seconds with all nodes and without, as this member has seen them.</summary>
    private (double Whole, double Lacking) _seen;
    private double? _pulsedSeconds;
    private bool _hasAdvised;

    /// <summary>The first node of each set of nodes for which sums have waited. One long absence is no reason for another method.</summary>
    private readonly HashSet<int> _absentees = [];

    /// <summary>When <see cref="_seconds"/> were last brought up to date; null before the first round.</summary>
    private long? _pulsedAt;

    /// <summary>The seconds of the last two measurements. The shorter counts, since an accident may have held up one of them.</summary>
    private (double Last, double Before) _measuring = (0, double.PositiveInfinity);
    private double _limit = double.PositiveInfinity;

    public MemberTraining(MemberModel model, IMemberContext site, MemberMeter meter, MemberRecord record, Ledger? ledger)
    {
        (_model, _site, _meter, _record, _ledger) = (model, site, meter, record, ledger);
        _waiting = new(meter, site.Platform);
        _endCheck = new(model, site.Notice);
        _clock = new(model.Experiment.Stop.Time ?? double.PositiveInfinity);
        _absences = new(site.Ends ? site.CheckpointFile(NodeCheckpoints.Absences) : null, model.Nodes, site.Continues);
        ContinueRecord();
        if (record.Rows is [.., var last] && !double.IsNaN(last[Columns.ElapsedSeconds]))
            _seconds = last[Columns.ElapsedSeconds];
        KeptPulse? kept = KeptPulse.Parse(site.Kept?.Read(PoolParts.Pulse));
        _earlierAway = kept?.Away ?? _absences.Earlier;
        if (kept is not null && kept.Time >= Time)
        {
            _clock.Continue(kept.Time, ClockReading.None);
            (_counts, _seconds) = (RunCounts.Of(kept.Counts), kept.Seconds);
        }
        _log = new(_earlierAway, _absences.EarlierBands, _seconds);
        _limiter = Wall.CreateTimer(_ => KeepLimit(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <inheritdoc cref="MemberSetup.AllRows"/>
    public AllRowsMeter? AllRows { get; init; }

    public IEnumerable<string> MustMatch =>
        [$"{_model.Dimension}", IdentityParts.Preparation(_model.Features), .. _meter.ProgramMeasures, .. Shapes];

    public bool HasRunClocks { get; private set; }

    private Row Start => _record.Columns.Row(("loss", _startLoss), (Error, _record.Rows is [var first, ..] ? first[Error] : double.NaN));

    /// <summary>The shapes of a network's parameters, which tell two networks of one size apart.</summary>
    private IEnumerable<string> Shapes =>
        _model.Problem is { } problem
        && Experiment.Problem.Network is not null
        && Objectives.Minibatch.WholeOf(problem.Objectives[0]) is Objectives.INamedParameters network
            ? network.Parameters.Select(array => string.Join('x', array.Shape))
            : [];

    private Experiment Experiment => _model.Experiment;

    private double Time => _clock.Time;

    private ProcessHost Host => _site.Host;

    private Platform Wall => _site.Platform;

    /// <summary>Whether the model of the last pulse may become the result.</summary>
    private bool MayEnd => _state.Ends && (_state.Pulse.IsSettled || (_state.IsHalted && _state.Quorum.Awaited.Count == 0));

    /// <summary>Whether some node is away, or a measurement from such a time is still open. The start needs only the members.</summary>
    private bool MeasuresInTurns =>
        _state.Quorum.SumsWait
        && (
            _state.Quorum.Awaited.Count > 0
            || (!_state.IsHalted && (_waiting.Point is not null || (_state.Measurements > 0 && !_state.Pulse.IsSettled)))
        );

    /// <summary>Whether the nodes stop for each measurement, which then has one time for all of them, as in a simulation.</summary>
    private bool StopsToMeasure => AllRows is not null && Host is LiveHost && _model.Learner is null && Experiment.Privacy is null;

    /// <summary>The time on the nodes' clocks, which goes on while some are away.</summary>
    private double Clock => Time + _clock.Ahead;

    /// <summary>
    /// Whether a server's clock has come to the end of the run. Nodes on a graph stop there by themselves, and can still start an era.
    /// </summary>
    private bool IsAtLimit => Host is not LiveHost && Host.Pacer.Time >= Volatile.Read(ref _limit);

    public void Pause(string why)
    {
        _site.State.Pause = why;
        Host.Pause(why);
    }

    public void Resume()
    {
        if (_site.State.Pause is null || IsAtLimit)
            return;
        // A member that returns trains on before its first round tells it the limit, which is the end or later.
        if (_site.Ends && Host is LiveHost && double.IsPositiveInfinity(Host.Clock.Limit))
            Host.Clock.KeepWithin(0, Experiment.Stop.Time ?? double.PositiveInfinity);
        _site.State.Pause = null;
        Host.Resume();
    }

    public void KeepWholeState(IReadOnlyList<int> givenUp)
    {
        if (Host.Options.Absence.KeepsWholeState && givenUp.Except(Host.Register.Excluded).Any())
            _record.MarkLoss();
        _site.State.GivenUp = givenUp;
    }

    /// <summary>Trains with the members of a round. Where the run <paramref name="ends"/>, returns its result; else goes on until the round is over.</summary>
    public async Task<byte[]> Train(SumRound round, Quorum quorum, bool ends)
    {
        if (ends)
            FollowLosses(quorum);
        (double measuredAt, double measurements) = await Recall(round);
        MemberAgenda agenda = new(Experiment, edges: round.Members.Count - 1, _meter.Bytes);
        if (quorum.SumsWait)
            await _site.Carryover!.Recall(round, quorum, _waiting);
        if (quorum.Awaited.Count == 0 || _waiting.Origin is null)
            _waiting.Origin = await _meter.Origin(round);
        _state = new(round, quorum, ends, agenda, new(quorum, ends)) { MeasuredAt = measuredAt, Measurements = measurements };
        _state.Began = (_seconds, _pulsedAt!.Value);
        _hasStalled = false;
        _absentees.UnionWith(quorum.Awaited.Take(1));
        RoundingFloor? floor = RoundingFloor.Of(Experiment, _model.Problem);
        while (true)
        {
            if (await MeasureDue() is { } reading && await Record(reading, Judge(reading, floor)) is { } reason)
            {
                MemberResult result = await new ResultAgreement(_model, _site, _ledger).Agree(_state, reason, _log);
                return (result with { MeasuringBytes = (long)_counts.SumBytes, Seconds = _seconds }).ToBytes();
            }
            await Wait();
        }
    }

    /// <summary>Learns how far the members are, and takes the measurement that is due; null for none.</summary>
    private async Task<MemberReading?> MeasureDue()
    {
        await TakePulse();
        if (MeasuresInTurns)
            return await MeasureInTurns();
        // The start is the same model whoever is away, so it can be measured, though it cannot be the result.
        bool mayMeasure = !_state.Pulse.IsStarting && (_state.Pulse.IsSettled || _state.Measurements == 0);
        if (!mayMeasure && !_state.IsHalted)
            return null;
        if (StopsToMeasure && _state.Measurements > 0 && !_state.IsHalted && !await HaveAllStopped())
            return null;
        StopReason? reason = MayEnd ? ByCounts(AbsentWork.Without(Counted()), _state.Pulse) : null;
        if (reason is not null)
            Pause(AtEnd);
        else if (_state.Measurements > 0 && Time < NextMeasurement())
            return null;
        long began = Wall.GetTimestamp();
        if (await Average() is not { } common)
            return null;
        common = await _meter.Stepped(_state.Round, common);
        MemberReading reading = await Measure(common, isLast: reason is not null) with { ByCounts = reason };
        // The first measurement also compiles, and may read all rows. The short runs of a parent would then get hardly another.
        double before = _measuring.Last > 0 || _site.WithParent ? _measuring.Last : double.PositiveInfinity;
        _measuring = (Wall.GetElapsedTime(began).TotalSeconds, before);
        _state.Stop = double.PositiveInfinity;
        // The nodes take no step before that, so it is no part of the training.
        if (AllRows is not null && _state.Measurements == 0)
            _state.Began = (_seconds, Wall.GetTimestamp());
        if (reading.Measured.Measures.Count == 0)
            return null;
        if (reading.Row.Time == 0)
            _startLoss = reading.Row["loss"];
        if (_state.Ends)
            _endCheck.Require(reading.Row);
        return reading;
    }

    /// <summary>Why a measurement ends the run, by the same rules as in a simulation; null where it does not.</summary>
    private StopReason? Judge(MemberReading reading, RoundingFloor? floor)
    {
        StopRule rule = new(Experiment);
        StopReason? reason = (reading.MayReachGoals ? rule.Reached(AbsentWork.Without(reading.Row)) : null) ?? reading.ByCounts;
        if (reason is null && reading.MayReachGoals && floor?.Holds([.. _record.Rows, reading.Row], reading.Largest) == true)
            reason = StopReason.Stalled;
        return rule.Verdict(Start, reading.Row, reading.Largest, reason);
    }

    /// <summary>All members judge the same numbers, so they agree, except on the rounding floor.</summary>
    private async Task<StopReason?> Record(MemberReading reading, StopReason? verdict)
    {
        _hasStalled = verdict == StopReason.Stalled && reading.ByCounts is null;
        bool mayEnd = reading.Lacking is not null || (MayEnd && !_hasStalled);
        StopReason? end = mayEnd ? verdict : null;
        if (!_state.Ends && verdict is not null && Experiment.Profile.Local is not null)
            StopDiverged(reading);
        if (end is not null && AllRows is null && reading is { ByCounts: null, Lacking: null })
        {
            Pause(AtEnd);
            // A parent saves the models at which the nodes have paused.
            CommonModel? paused = _site.WithParent ? await Average() : null;
            // The report of the result has more than a measurement on the way.
            reading = await Measure(paused is null ? reading.Common : await _meter.Stepped(_state.Round, paused), isLast: true);
        }
        if (end is not null)
            Pause(AtEnd);
        else if (reading.Lacking is not null)
            _waiting.Drop();
        _record.Add(reading.Row);
        _site.Show(reading.Row, reading.Measured.Model);
        (_state.MeasuredAt, _state.Measurements, _state.Last) = (Time, _state.Measurements + 1, end is null ? null : reading);
        return end;
    }

    /// <summary>Lets the nodes train until the next look.</summary>
    private async Task Wait()
    {
        (Row now, Pulse pulse) = (Counted(), _state.Pulse);
        _site.Progress(MemberWords.Progress(now, _record.Rows is [.., var last] ? last : null, Experiment.Stop.Time));
        Advise();
        double next = _state.Ends ? _state.Agenda.NextGoal(AbsentWork.Without(now), _model.Rounds) : double.MaxValue;
        double? end = _state.Ends ? Experiment.Stop.Time : null;
        if (StopsToMeasure && pulse.IsSettled)
        {
            if (double.IsPositiveInfinity(_state.Stop) || Time > _state.Stop)
                _state.Stop = Math.Min(_state.Agenda.NextStop(Time, pulse), end ?? double.PositiveInfinity);
            end = next = _state.Stop;
        }
        await RunClocks(
            _state.Round,
            StopsToMeasure ? next : Math.Min(NextMeasurement(), next),
            end,
            pulse.IsStarting ? WhileStarting : _state.Agenda.PulseSeconds(Time, _counts, pulse)
        );
    }

    public void Dispose()
    {
        _reporting?.Drop();
        _limiter.Dispose();
        AllRows?.Dispose();
        _keeper?.Dispose();
        _record.Dispose();
    }

    /// <summary>The training without a node that was given up no longer counts once the node is back, or the state is restored.</summary>
    private void FollowLosses(Quorum quorum)
    {
        bool hasReturned = quorum.IsComplete || _site.State.GivenUp?.Except(quorum.MissingNodes).Any() == true;
        bool isWhole = hasReturned && !quorum.GivenUp.Except(Host.Register.Excluded).Any();
        if ((isWhole || _record.IsRestored) && _record.GoBack())
            ContinueRecord();
        KeepWholeState([.. quorum.GivenUp]);
    }

    /// <summary>Takes the time and the counts of the last measurement.</summary>
    private void ContinueRecord()
    {
        Row? last = _record.Rows is [.., var row] ? row : null;
        _clock.Continue(last?.Time ?? 0, _clock.Last);
        _counts = last is null ? default : RunCounts.Of(last);
    }

    /// <summary>All members take the furthest counts that one of them has; returns the time and the number of the measurements so far.</summary>
    private async Task<(double MeasuredAt, double Measurements)> Recall(SumRound round)
    {
        double measuredAt = _record.Rows is [.., var last] ? last.Time : 0;
        double startLoss = _record.Rows is [{ Time: 0 } first, ..] ? first["loss"] : _startLoss;
        // A member that has not seen the start must not hide the loss that the others know.
        double known = double.IsNaN(startLoss) ? double.NegativeInfinity : startLoss;
        // A server's time counts only between two pulses of the same members. Nodes on a graph know themselves what counts.
        ClockReading reading = Host is LiveHost ? _clock.Last : ClockReading.None;
        // Where the nodes train on, the seconds between two rounds count too.
        bool hasTrainedOn = Host.Options.Absence.Mode == AbsenceMode.TrainOn && _pulsedAt is not null;
        double seconds = _seconds + (hasTrainedOn ? Wall.GetElapsedTime(_pulsedAt!.Value).TotalSeconds : 0);
        seconds = Math.Max(seconds, _site.Ownership.Seconds ?? 0);
        double[] own = [measuredAt, _record.Count, Time, seconds, known, reading.Clock, reading.WithAll];
        double[] counts = _counts.ToArray();
        double[] absences = [_pulsedAt is null ? 0 : 1, .. Host.TimeAway.Ended(_model.Nodes), .. _earlierAway];
        Tally total = await round.Sum(new() { Maxima = [.. own, .. counts, .. absences] });
        _clock.Continue(total.Maxima[2], new(total.Maxima[5], total.Maxima[6]));
        _seconds = total.Maxima[3];
        _counts = RunCounts.Of(total.Maxima[own.Length..]);
        _pulsedAt = Wall.GetTimestamp();
        RecallAbsences(total.Maxima[^absences.Length..]);
        _startLoss = double.IsNegativeInfinity(total.Maxima[4]) ? double.NaN : total.Maxima[4];
        return (total.Maxima[0], total.Maxima[1]);
    }

    /// <summary>The files may hold an absence that a living member still times. So they count only if all members are new.</summary>
    /// <param name="maxima">1 unless all are new, then the seconds of the ended absences, and then those in the files.</param>
    private void RecallAbsences(double[] maxima)
    {
        _log.Take(Host.TimeAway.Certain(_model.Nodes), _state?.Report?.Excluded ?? [], _seconds);
        Host.TimeAway.Recall(maxima[0] > 0 ? maxima[1..^_model.Nodes] : maxima[^_model.Nodes..]);
        _log.Skip(Host.TimeAway.Certain(_model.Nodes));
        TimeSpan second = TimeSpan.FromSeconds(1);
        if (_site.Ends)
            _keeper ??= Wall.CreateTimer(_ => _absences.Keep(Host.TimeAway.Certain(_model.Nodes)), null, second, second);
    }

    /// <summary>Brings the time, the seconds and the counts of the run up to date.</summary>
    private async Task TakePulse()
    {
        ProcessReport report = await Report(_model.Learner is null ? Detail.Counts : Detail.Estimates, _state.Round);
        foreach (NodeReport node in report.Nodes)
            _done[node.Node] = RunCounts.Of(node);
        RunCounts bytes = new(0, 0, report.BytesSent, _site.Lane.BytesSent);
        RunCounts own = _done.Values.Aggregate(bytes, (all, node) => all.Plus(node));
        // The set-up is no part of the training.
        if (_reported == default)
            _reported = bytes;
        long now = Wall.GetTimestamp();
        double seconds = _state.Began.Seconds + Wall.GetElapsedTime(_state.Began.At, now).TotalSeconds;
        double measuring = Math.Min(_measuring.Last, _measuring.Before);
        Pulse pulse = await Pulse.Take(_state.Round, _model, report, _state.Roll, own.Since(_reported), seconds, measuring, _hasStalled);
        _reported = own;
        _counts = _counts.Plus(pulse.Counts);
        double passed = pulse.Seconds - (_pulsedSeconds ?? pulse.Seconds);
        _pulsedSeconds = pulse.Seconds;
        _seen = pulse.IsSettled ? (_seen.Whole + passed, _seen.Lacking) : (_seen.Whole, _seen.Lacking + passed);
        _seconds = pulse.Seconds;
        _pulsedAt = now;
        // Nodes that have all started again do not know that an awaited one is away, and would count their time.
        if (_state is { Pulse: not null, Quorum.Awaited.Count: > 0 } && pulse.Reading != ClockReading.None)
            _clock.Continue(Time, pulse.Reading);
        else if (_state.Ends)
            _clock.Take(pulse.Reading, _state.Stop);
        else if (pulse.Reading != ClockReading.None)
            _clock.Continue(pulse.Reading.Clock, pulse.Reading);
        _state.Pulse = pulse;
        _state.Report = report;
        if (_site.WithParent)
            _site.State.Counted = Counted().Cells();
        double[] away = Host.TimeAway.Certain(_model.Nodes);
        _log.Take(away, report.Excluded, _seconds);
        _absences.Keep(away, _log.Interruptions);
        _site.Kept?.Keep(PoolParts.Pulse, Time, new KeptPulse(Time, _seconds, _counts.ToArray(), away).ToBytes);
        if (pulse is { IsSettled: true, IsStarting: false } && report.Away.Count == 0)
            _site.Ownership.Advance(_state.Round, Time, pulse.Unit, _seconds);
    }

    private double NextMeasurement() =>
        StopsToMeasure ? _state.Stop : _state.Agenda.NextMeasurement(_state.MeasuredAt, _state.Measurements, Time, _counts, _state.Pulse);

    /// <summary>The pulse has the time of the furthest member. This tells whether all had reached their stop when it was taken.</summary>
    private async Task<bool> HaveAllStopped()
    {
        double reached = _state.Report.Reading is { Clock: >= 0 and var clock } ? clock : double.PositiveInfinity;
        bool isBehind = Time < _state.Stop || reached < _limit * (1 - 1e-9);
        return (await _state.Round.Sum(new() { Maxima = [isBehind ? 1 : 0] })).Maxima[0] == 0;
    }

    /// <summary>Measures one point on all rows, although some nodes are away. Returns null until each member has been there.</summary>
    private async Task<MemberReading?> MeasureInTurns()
    {
        (SumRound round, Pulse pulse) = (_state.Round, _state.Pulse);
        if (!pulse.HasOneRoll)
            return null;
        int[] named = _state.Roll.Named(_state.Report);
        if (_waiting.Point is { } open && (!open.Unmeasured.SequenceEqual(named) || (_state.IsHalted && open.Halt is null)))
            _waiting.Drop();
        if (_waiting.Point is null)
        {
            double next = _state.Agenda.NextMeasurement(_waiting.FixedAt, _state.Measurements, Clock, _counts, pulse);
            bool isDue = _state.IsHalted || (!pulse.IsStarting && (_state.Measurements == 0 || Clock >= next || Clock < _waiting.FixedAt));
            if (!isDue || await Average() is not { } mean)
                return null;
            FixedPoint point = new(Counted().Cells(), named)
            {
                Halt = _state.IsHalted ? ByCounts(AbsentWork.Without(Counted()), pulse) : null,
                Lacking = _state.IsHalted ? await _state.Roll.Agree(round, _state.Report, _state.Averaged, isHalted: true) : named,
            };
            await _waiting.Fix(round, mean, point, Clock);
        }
        if (await _waiting.Add(round, _state.Quorum) is not var (at, common, measured))
            return null;
        if (_state.Measurements == 0)
            _startLoss = _record.Columns.Row(measured.Measures)["loss"];
        // Counts and estimates say nothing of the rows of absent nodes.
        Row ofRows = _record.Columns.Row([.. measured.Measures, ("time", double.MaxValue)]);
        (string Name, double)[] cells = [.. measured.Measures, .. at.Counts.Select(cell => (cell.Key, cell.Value))];
        _endCheck.Require(_record.Columns.Row(cells));
        return new(_record.Columns.Row([.. cells.Where(cell => cell.Name != Columns.ExcessLoss)]), MayReachGoals: false, common, measured)
        {
            ByCounts = at.Halt ?? new StopRule(Experiment).Reached(ofRows),
            Lacking = at.Lacking,
        };
    }

    /// <summary>Adaptive constants can end a stage only with all nodes, so absences that take turns keep such a run from its end.</summary>
    private void Advise()
    {
        bool mostlyWaits = _state.Quorum.SumsWait && Experiment.IsAdaptive && _seen.Lacking > Math.Max(LongWait, _seen.Whole);
        if (_hasAdvised || !mostlyWaits || _absentees.Count < 2)
            return;
        _hasAdvised = true;
        _site.Notice(MemberWords.NeedsAllAtOnce);
    }

    /// <summary>The mean of the nodes' models; null while there is none.</summary>
    private async Task<CommonModel?> Average()
    {
        // The collector would not use the memory of the last measurement's vectors again soon enough.
        LongVectors.Release(_model.Dimension);
        ProcessReport report = await Report(Detail.Estimates, _state.Round);
        // An era or an epoch may have begun since the pulse.
        bool hasOtherRows = _state.Ends && report.Lacking is not null && report.Epoch != _state.Report.Epoch;
        if (!_state.IsHalted)
            report = report with { Nodes = [.. report.Nodes.Where(node => !node.IsStarting && !hasOtherRows)] };
        _state.Averaged = report with { Nodes = [.. report.Nodes.Select(node => node with { Rows = [] })] };
        CommonModel? common = await _meter.Average(_state.Round, report, _state.Pulse.Term);
        return AllRows is null || common is null ? common : common with { Report = report };
    }

    private async Task<MemberReading> Measure(CommonModel common, bool isLast)
    {
        if (AllRows is not null)
        {
            Row counts = Counted();
            MemberMeasurement ofAll = new(common.X[.._model.Dimension], await AllRows.Measure(_state.Round, common.Report!, counts), null);
            return new(_record.Columns.Row([.. counts.Named(counts.Columns.Names), .. ofAll.Measures]), _state.Ends, common, ofAll);
        }
        MemberMeasurement measured = await _meter.Measure(_state.Round, common, _waiting.Origin, isLast);
        return new(Counted(_record.Columns.Row(measured.Measures)), _state.Ends, common, measured);
    }

    /// <summary>Why the run ends by its time, its counts, its budget, an order or its rounding floor; null where it does not.</summary>
    private StopReason? ByCounts(Row now, Pulse pulse) =>
        now.Time >= Experiment.Stop.Time ? StopReason.Time
        : pulse.Rounds >= _model.Rounds ? StopReason.Rounds
        : Experiment.Stop.IsReached(now) ? StopReason.Goal
        : pulse.IsBudgetSpent ? StopReason.Budget
        : pulse.IsStopping ? StopReason.StoppedByOperator
        : pulse.HasStalled ? StopReason.Stalled
        : null;

    /// <summary>Even a run without an end stops when it diverges.</summary>
    private void StopDiverged(MemberReading reading)
    {
        double largest = reading.Largest();
        string size = double.IsFinite(largest) ? $"has grown to {NumberFormat.Number(largest)}" : "is no longer finite";
        Host.Diverge($"the model {size} at time {NumberFormat.Number(reading.Row.Time)} (a smaller method.local.step-size may help)");
    }

    /// <summary>Lets the clocks run until the next measurement or pulse is due, and never beyond the end of the run.</summary>
    private async Task RunClocks(SumRound round, double next, double? end, double seconds)
    {
        double ahead = _clock.Ahead;
        Volatile.Write(ref _limit, end + ahead ?? double.PositiveInfinity);
        // While all nodes of a graph are away, the start cannot be measured. They return, but take no step until it is.
        HasRunClocks = _state.Measurements > 0 || !_state.Ends;
        // Time that passes before the first reading would not count.
        bool mayStep = HasRunClocks && (_clock.Last != ClockReading.None || !_state.Ends);
        // The timer may come many short units late. The margin keeps rounding from stopping the clock short of the end.
        if (Host is LiveHost)
            Host.Clock.KeepWithin(0, mayStep ? _limit * (1 + 1e-12) : 0);
        // The other clients would use up the rounds of the run without its rows.
        if (_state.Pulse.HasLateRound)
            Pause("paused: waiting for a local round that is late");
        else
            Resume();
        // A process that has just started takes up the others' clock, which step sizes may follow.
        Host.TakeUp(Time + ahead);
        if (end is not null && Host is not LiveHost)
            _limiter.Change(s_glance, s_glance);
        else if (mayStep && _site.WithParent && Host.Options.Absence.Mode == AbsenceMode.TrainOn)
            _limiter.Change(10 * s_glance, 10 * s_glance);
        long began = Wall.GetTimestamp();
        // Where units are long, as at rest, frequent looks would be most of what the process does.
        do await Task.Delay(TimeSpan.FromSeconds(Math.Clamp(Host.Clock.Unit / 4, s_glance.TotalSeconds, 0.25)), Wall, round.Over);
        while (Host.Pacer.Time < Math.Min(next + ahead, _limit) && Wall.GetElapsedTime(began).TotalSeconds < seconds);
    }

    /// <summary>
    /// Called by a timer, since a sum may wait for a member that has crashed. A server's clock still stops at the end of the run. Nodes
    /// that train on without others keep the rest of the run ahead of them, and wait for no measurement.
    /// </summary>
    private void KeepLimit()
    {
        if (IsAtLimit && _site.State.Pause is null)
            Pause(AtEnd);
        else if (Host is LiveHost { Epoch.Away.IsEmpty: false })
            Host.Clock.KeepWithin(0, Host.Pacer.Time + (Experiment.Stop.Time ?? double.PositiveInfinity) - Time);
    }

    private async Task<ProcessReport> Report(Detail detail, SumRound round)
    {
        // A device that hangs may block the nodes themselves, and not only their gradients.
        using IDisposable? watched = _reporting = _site.Ownership.Work?.Begin(WorkKind.OfProcess("report"));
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

    /// <summary>The counts of now, beside the measures of an earlier row.</summary>
    private Row Counted(Row? measures = null) =>
        _record.Columns.Row([
            .. measures?.Columns.Names.Zip(measures.Values) ?? [],
            ("time", Time),
            (Columns.ElapsedSeconds, Math.Round(_seconds, 3)),
            ("gradients", _counts.Gradients),
            ("exchanges", _counts.Exchanges),
            ("rounds", _state.Pulse.Rounds),
            ("updates", Experiment.Graph.Specs.Count > 0 ? _counts.Exchanges : _state.Pulse.Updates),
            ("bytes", _counts.Bytes),
            .. _counts.InAbsences.Cells,
            ("epsilon", _state.Pulse.Epsilon),
            (Columns.ExcessLoss, Experiment.IsAdaptive ? _state.Pulse.ExcessLoss : double.NaN),
        ]);
}
