using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// A node in real time: its rows, its links and its Poisson clocks. It knows no wall clock, thread or socket: its owner moves it from tick to
/// tick, and carries its messages, however badly. Not for several threads at once.
/// <para>
/// The ticks of an edge follow from the seed, so both ends know them. Each node takes its ticks in the order of their logical times, and waits
/// at an exchange for its neighbour. The earliest event of the cluster can always happen, so nothing deadlocks.
/// </para>
/// <para>
/// Whenever members or rates change, an era begins, which ends all waiting. Its <see cref="Census"/> gives it a logical time, and says
/// whose model goes on. Eras are counted, and the higher count wins among nodes of one epoch, since some may have seen more changes.
/// </para>
/// <para>
/// The end of a stage begins an era too, but needs no census, since all members have begun that stage together. A node that cannot take
/// part in such an era answers with a later one, which has a census.
/// </para>
/// </summary>
/// <param name="id">The node's number.</param>
/// <param name="objective">Its objective.</param>
/// <param name="alone">The epoch of its process alone, which gives the method until the node is a member.</param>
/// <param name="post">Takes its messages.</param>
/// <param name="firstRoundTrip">The seconds that a round trip is taken to last until one is measured.</param>
internal sealed class LiveNode(
    int id,
    IObjective objective,
    MembershipView alone,
    IMessageSender post,
    double firstRoundTrip = Link.LeastDeadline
) : IDisposable
{
    /// <summary>A node that has not been checked on for so many seconds was suspended.</summary>
    private const double Asleep = 1;

    private readonly NodeLinks _links = new(id, post, firstRoundTrip);
    private readonly LiveStages? _stages = alone.Kernel.Method.Adaptation is null ? null : new();
    private EraMeans? _means;

    /// <summary>The census of the era, during its start; null after a stage.</summary>
    private Census? _census;
    private IEraStart? _start;
    private PoissonSource? _ticks;

    /// <summary>When it heard, during the start of a stage, that others have ended that stage already; null if it has not.</summary>
    private double? _overtakenAt;

    /// <summary>Whether no own gradient has moved the rows since the start of the era.</summary>
    private bool _isAtRest;

    public int Id => id;

    public IMessageSender Post => post;

    public LiveRows Rows { get; } = new(alone.Kernel, objective);

    public MembershipView Epoch { get; private set; } = alone;

    /// <summary>How often the node has begun anew, or the most that it has heard of from others in its epoch.</summary>
    public ulong Era { get; private set; }

    /// <summary>The logical time at which the members have agreed to begin the era.</summary>
    public double EraTime { get; private set; }

    /// <summary>The <see cref="EraTime"/> of the latest era that had a census.</summary>
    public double CensusTime { get; private set; }

    /// <summary>The logical time before which it has taken all its events. Other threads may read it.</summary>
    public double Time { get; private set; }

    /// <summary>
    /// The units of time for which the model has been trained while no node was away. The goals of a run count only these.
    /// </summary>
    public double TimeWithAll { get; private set; }

    /// <summary>The gradients and the exchanges of this life while some node was away.</summary>
    public (long Gradients, long Exchanges) InAbsences { get; private set; }

    /// <summary>Other threads may read it.</summary>
    public NodeState State { get; private set; }

    /// <inheritdoc cref="Lineage.Weight"/>
    public double Weight => Model.Lineage.Weight;

    /// <summary>The present stage, where the constants are measured. Other threads may read it.</summary>
    public AdaptiveStage? Stage => _stages?.Stage;

    /// <summary>The stage's estimate of the excess loss; null after an absence has disturbed the stage, until its end.</summary>
    public double? ExcessLoss => HasStarted && Epoch.Away.IsEmpty && _stages is { IsCommon: true } ? Stage?.Excess : null;

    /// <summary>The next tick of its gradient clock or of one of its edges.</summary>
    public Event NextTick { get; private set; }

    /// <summary>Gradients taken.</summary>
    public long Gradients { get; private set; }

    /// <summary>The gradients of earlier lives among them.</summary>
    public long EarlierGradients { get; private set; }

    /// <summary>Exchanges applied at this end.</summary>
    public long Exchanges { get; private set; }

    /// <summary>Messages that had to be sent again.</summary>
    public long TotalResends { get; private set; }

    /// <summary>The links, one to each neighbour.</summary>
    public IReadOnlyCollection<Link> Links => _links.All;

    /// <summary>Told every exchange applied at this end, with its link, and every gradient, without one.</summary>
    public Action<LiveNode, Link?>? Applied { get; init; }

    /// <summary>What its objective remembers, where it does.</summary>
    public ILiveState? Memory { get; init; }

    /// <summary>The term whose proximal step follows each gradient; null for none.</summary>
    public IProximal? Term { get; init; }

    /// <summary>What judges the vectors of neighbours; null for nothing.</summary>
    public Screen? Screen { get; init; }

    /// <inheritdoc cref="LiveRun.SharesModel"/>
    public bool SharesModel { get; init; }

    /// <summary>Where nodes move, absent ones always return, and the <see cref="Weight"/> grows by units of time, not seconds.</summary>
    public bool NodesMove { get; init; }

    /// <summary>Length d of a row.</summary>
    public int Dimension => Epoch.Kernel.Dimension;

    /// <summary>Whether the messages of its exchanges are float32, because its rows are or its process rounds them.</summary>
    public bool SendsSingle => Rows.Method.Compression is null && (post.IsSingle || Rows.Store.IsSingle);

    /// <summary>Whether the cluster has given it an epoch in which it takes part.</summary>
    public bool IsMember => State != NodeState.Apart;

    /// <summary>Whether absences have made its rows grow.</summary>
    public bool HasGrown => Model.Growth.HasGrown;

    /// <summary>Whether it has only the start of the run, and may yet get a trained model from the others.</summary>
    public bool IsNewcomer => SharesModel && !HasDualRows && !Model.HasLearned && !IsTicking;

    /// <summary>Whether the members have yet to agree on the start of the present era.</summary>
    public bool IsStarting => State is NodeState.Counting or NodeState.Starting;

    public bool IsTicking => State == NodeState.Ticking;

    /// <summary>Whether the members have agreed on the start of the era, so that its estimate is of the model that goes on.</summary>
    public bool HasStarted => _ticks is not null;

    /// <summary>The neighbour whose message it waits for, at an exchange or in the start of an era; null for none.</summary>
    public int? Awaited => IsStarting ? _means!.Awaited ?? _links.Unrated.FirstOrDefault()?.Peer : Exchange.Link?.Peer;

    /// <summary>The point at which the start of the era asks for a gradient; empty where it asks for none.</summary>
    public ReadOnlySpan<double> AskedPoint => _start is IRestart restart ? restart.AskedPoint : [];

    /// <inheritdoc cref="LiveStages.Scales"/>
    public double[] Scales => _stages?.Scales ?? [];

    public bool HasDualRows => Rows.Method.Rest is not null;

    /// <summary>Whether its rows keep the pull of nodes that are away. Other threads may read it.</summary>
    public bool KeepsPull => !Epoch.Away.IsEmpty && Model.Lineage is { Objective: not null, HasLostPull: false };

    /// <summary>The seconds of the wall clock at its last <see cref="Check"/>.</summary>
    public double CheckedAt { get; private set; }

    public IProximal? PooledTerm => Term is null ? null : Epoch.Pooling.Scaled(Term);

    private ModelHistory Model => field ??= new(this, _stages);

    private EraCount Eras => new(HasStages: _stages is not null);

    /// <summary>The next era with a census.</summary>
    private ulong NextCensus => Eras.After(Era, EraCause.Change);

    /// <summary>The era that the end of the present stage begins.</summary>
    private ulong NextStageEnd => Eras.After(Era, EraCause.StageEnd);

    /// <summary>Whether the stage can end without a census.</summary>
    private bool MaySpareCensus => !KeepsPull && _stages!.IsCommon;

    /// <summary>The epoch's method, with the constants of the stage.</summary>
    private LinearKernel Kernel => Stage is { } stage ? Epoch.Kernel.For(stage) : Epoch.Kernel;

    private LiveExchange Exchange => field ??= new(Rows, new(Id, Rows.Method.Distrust, Screen, Dimension), SendsSingle);

    /// <summary>The planned exchanges of a link in a unit of time.</summary>
    public double Rate(Link link) => Epoch.Rated.Rates[Epoch.Rated.Graph.IndexOf(Id, link.Peer)];

    /// <summary>Puts the rows of the time 0 in place.</summary>
    public void Start(HostedNode hosted)
    {
        if (hosted.Origin is { } origin)
            Rows.Start(origin);
        else
            Rows.Start(hosted.Start);
    }

    /// <summary>Starts from the checkpoint of an earlier life.</summary>
    public void Resume(NodeCheckpoint saved)
    {
        Gradients = EarlierGradients = saved.Gradients;
        Model.Resume(saved);
        Rows.Rebase(Kernel, Time);
        Rows.Reset(saved.X);
    }

    /// <summary>The share for its next checkpoint, in a buffer of length d; null where it has none that the members could use.</summary>
    public SavedShare? SaveShare(double[] buffer) => Model.SaveShare(buffer);

    /// <summary>A copy of the estimate x now, length d.</summary>
    public double[] Estimate() => Rows.EstimateAt(Time);

    /// <summary>Lets its time pass, up to the next tick at most.</summary>
    public void MoveTo(double time)
    {
        Invariants.Assert(time >= Time && time <= NextTick.Time && Exchange.Link is null, "time passes no event");
        if (Epoch.Away.IsEmpty)
            TimeWithAll += time - Time;
        if (NodesMove && Model.HasLearned)
            Model.AddWeight(time - Time);
        Time = time;
    }

    /// <summary>Takes the next tick, and returns whether it asks for a gradient. The tick of an edge begins an exchange.</summary>
    public bool TakeTick(double now)
    {
        Event tick = NextTick;
        MoveTo(tick.Time);
        DrawTick();
        (int i, int j) = Epoch.Clocks.Ends[tick.Clock];
        if (j < 0)
            return true;
        Exchange.Begin(_links[i == Id ? j : i], tick, now);
        FinishExchange(now);
        return false;
    }

    /// <summary>What computes the gradient at the point of its rows, on another thread.</summary>
    public Action NextGradient()
    {
        long draw = Gradients;
        Pooling pooling = Epoch.Pooling;
        if (_stages is null)
            return () => Rows.Differentiate(draw, pooling);
        bool mayOverflow = _start is not IRestart { MayOverflow: false };
        double[]? asked = AskedPoint.IsEmpty ? null : Padding.Copy(AskedPoint);
        return () => Rows.Measure(draw, pooling, mayOverflow, asked);
    }

    /// <summary>Takes the gradient that its rows have computed.</summary>
    /// <param name="era">The era in which its point was taken.</param>
    /// <param name="weight">The factor of the step's length.</param>
    /// <param name="hadSpan">Whether the node's time has passed since that point.</param>
    public void ApplyGradient(ulong era, double weight = 1, bool hadSpan = false)
    {
        // It counts even where it moves no row: it may have spent privacy.
        Gradients++;
        if (!Epoch.Away.IsEmpty)
            InAbsences = InAbsences with { Gradients = InAbsences.Gradients + 1 };
        if (HasDualRows && (era != Era || !IsMember))
            return;
        if (HasDualRows && IsStarting)
        {
            ((IRestart)_start!).GiveGradient(Model.Screened(Rows[WorkVector.Gradient]));
            FollowStart();
            return;
        }
        if (_stages?.Admits(Rows.Secant) == false)
        {
            CutStage();
            return;
        }
        _isAtRest = false;
        Rows.Step(Time, weight, PooledTerm);
        Model.HasLearned |= HasStarted;
        Memory?.Settle();
        Applied?.Invoke(this, null);
        if (!HasDualRows || !IsTicking)
            return;
        Model.Drift.Follow(CheckedAt);
        // The census of a new era tells all members.
        if (Model.Drift.HasDrifted)
            BeginEra(Epoch, NextCensus);
        else if (!hadSpan || _stages?.HasSecant == true)
            EndStageIfDue();
    }

    /// <summary>Whether a gradient that begins now would end after the stage, which does not need it for a secant.</summary>
    public bool OutlastsStage(double span) => span > 0 && _stages?.HasSecant == true && EndsStageBy(Time + span);

    /// <summary>Begins the end of the stage, if its time is over.</summary>
    public void EndStageIfDue()
    {
        if (EndsStageBy(Time))
            EndStage();
    }

    /// <summary>To be called several times a second. Adds to the model's weight, and asks again for what has not come in time.</summary>
    public void Check(double now)
    {
        // A node that nobody hears still counts all members, for as long as it hears them. But its exchange never ends.
        bool isUnanswered = Exchange.Link is not null && now > Exchange.BegunAt + Timeouts.SilentNeighbour.TotalSeconds;
        if (!NodesMove && Model.HasLearned && HasStarted && !isUnanswered && now < CheckedAt + Asleep)
            Model.AddWeight(now - CheckedAt);
        CheckedAt = now;
        // The others no longer answer in this era, so a message that is lost stays lost.
        if (now > _overtakenAt + Timeouts.SilentNeighbour.TotalSeconds)
            BeginEra(Epoch, Eras.After(NextStageEnd, EraCause.Change));
        if (IsStarting && _means!.Resend(now))
            foreach (Link link in _links.Unrated)
                link.SendRate();
        Exchange.Link?.AskIfOverdue(Exchange.BegunAt, now);
    }

    /// <summary>A message has come.</summary>
    public void Receive(Arrival arrival, double now)
    {
        EdgeHeader header = arrival.Header;
        if (!IsMember || header.To != Id)
            return;
        if (header.Epoch == Epoch.Id && header.Era > Era)
            FollowInto(header.Era, now);
        bool isOfThisEra = header.Epoch == Epoch.Id && header.Era == Era;
        Link? link = _links.Find(header.From);
        switch (header.Kind)
        {
            case EdgeMessageKind.Message when isOfThisEra && arrival.Numbers.Length == 0:
                TotalResends += link?.Repeat(header.Sequence, now) ?? 0;
                break;
            case EdgeMessageKind.Message when isOfThisEra:
                link?.Receive(header, arrival.Numbers, now);
                FinishExchange(now);
                break;
            case EdgeMessageKind.Subtotal or EdgeMessageKind.Total when isOfThisEra:
                _means!.Receive(header, arrival.Vector);
                FollowStart();
                break;
            case EdgeMessageKind.Clock when isOfThisEra:
                link?.HearRate(header.Rate);
                FollowStart();
                break;
        }
    }

    /// <summary>Goes over to an epoch, which begins an era.</summary>
    public void Switch(MembershipView epoch)
    {
        if (!Epoch.Members.All(epoch.Has))
            Leave();
        BeginEra(epoch, NextCensus);
    }

    /// <summary>The present members part. The node keeps its rows, and does nothing until its next epoch.</summary>
    public void Leave()
    {
        Model.Part();
        EndEra();
    }

    /// <summary>Sets its time on to one that the run has reached before. The others follow in a new era.</summary>
    public void ContinueAt(double time)
    {
        if (time <= Time)
            return;
        bool wasMember = IsMember;
        EndEra();
        SkipTo(time);
        if (wasMember)
            BeginEra(Epoch, NextCensus);
    }

    public void Dispose()
    {
        _links.Dispose();
        Rows.Dispose();
    }

    /// <summary>An era that begins at the time 0 has the ticks of the simulation, and each later one has others.</summary>
    private void StartClocks()
    {
        SortedDictionary<int, double> rates = new() { [Id] = 1 };
        foreach (Topology.Neighbour peer in Epoch.Rated.Graph.NeighboursOf(Id))
            rates[Epoch.Clocks.Nodes + peer.Edge] = _links[peer.Node].Rate!.Value;
        _ticks = new(Epoch.Clocks, [.. rates.Keys], clock => rates[clock], salt: BitConverter.DoubleToUInt64Bits(EraTime));
        DrawTick();
    }

    private void DrawTick()
    {
        Event tick = _ticks!.Next(double.PositiveInfinity, 1)[0];
        NextTick = tick with { Time = EraTime + tick.Time };
    }

    /// <summary>A secant was too steep. While a pull is kept, no stage can end, so the members wait instead.</summary>
    private void CutStage()
    {
        if (!IsTicking)
            return;
        if (KeepsPull)
            Model.Drift.Trip();
        Model.HasLearned = true;
        EndStage();
    }

    private void EndStage() => BeginEra(Epoch, MaySpareCensus ? NextStageEnd : NextCensus);

    private bool EndsStageBy(double time) => _stages?.IsDue(time) == true && !KeepsPull;

    private bool IsStageEnd(ulong era) => Eras.CauseOf(era) == EraCause.StageEnd;

    /// <summary>Another node of the epoch has begun a later era.</summary>
    private void FollowInto(ulong era, double now)
    {
        bool endsOwnStage = IsStageEnd(era) && era == NextStageEnd;
        // On a large graph, a short stage may end before its last sum has reached all nodes.
        if (endsOwnStage && State == NodeState.Starting)
            _overtakenAt ??= now;
        else if (!IsStageEnd(era) || (endsOwnStage && IsTicking && MaySpareCensus))
            BeginEra(Epoch, era);
        else
            BeginEra(Epoch, Eras.After(era, EraCause.Change));
    }

    private void FinishExchange(double now)
    {
        // At rest, messages differ by rounding alone, which says nothing of usual lengths.
        if (_isAtRest)
            Screen?.Forget();
        if (Exchange.TryApply(now) is not { } link)
            return;
        Exchanges++;
        if (!Epoch.Away.IsEmpty)
            InAbsences = InAbsences with { Exchanges = InAbsences.Exchanges + 1 };
        Model.HasLearned = true;
        Model.Growth.Add(link.Disagreement);
        Applied?.Invoke(this, link);
    }

    /// <summary>The one place where the state changes.</summary>
    private void Become(NodeState next)
    {
        bool mayFollow = next switch
        {
            NodeState.Counting => State == NodeState.Apart,
            NodeState.Starting => State == (IsStageEnd(Era) ? NodeState.Apart : NodeState.Counting),
            NodeState.Ticking => State == NodeState.Starting,
            NodeState.Waiting => State is NodeState.Starting or NodeState.Ticking && !Epoch.Away.IsEmpty,
            _ => true,
        };
        Invariants.Assert(mayFollow, "an era has its census, then its start, and then its ticks; and only an absence makes it wait");
        State = next;
    }

    private void EndEra()
    {
        Become(NodeState.Apart);
        if (HasDualRows && Rows.Time < Time)
            Rows.MessageAt(Time, SendsSingle).Dispose();
        (_means, _census, _start, _ticks) = (null, null, null, null);
        _overtakenAt = null;
        Exchange.Abandon();
        Screen?.Forget();
    }

    private void SkipTo(double time)
    {
        if (Model.Lineage.Objective is null)
            Rows.Rebase(Kernel, time);
        else
            Rows.Skip(Kernel, time);
        Time = time;
    }

    /// <summary>Gives the node's part of the first means. A method without dual rows only keeps its estimate.</summary>
    private void BeginEra(MembershipView epoch, ulong era)
    {
        EndEra();
        // Under other constants, only the estimate and the share keep their meaning.
        bool isAnew = HasDualRows ? Model.Lineage.Objective is not null && epoch.IsSafe != Epoch.IsSafe : Model.HasLearned;
        (double[] x, double[] share) = (isAnew ? Estimate() : [], isAnew && HasDualRows ? Rows.Share() : []);
        (Epoch, Era) = (epoch, era);
        Rows.Rebase(Kernel, Time);
        if (x.Length > 0)
        {
            Memory?.Begin(x = Padding.Copy(x));
            Rows.Reset(x, share);
        }
        _links.BeginEra(Epoch, Era, Rows);
        if (!epoch.Has(Id))
            return;
        _means = new(Id, epoch, HeaderOf(EdgeMessageKind.Subtotal, Id), post, firstRoundTrip);
        if (IsStageEnd(era))
        {
            Become(NodeState.Starting);
            _start = Model.BeginStageEnd(_means);
        }
        else
        {
            Become(NodeState.Counting);
            _means[EraMean.Census].Give(Model.PlacedEntry());
            // The question also tells a child of this era.
            _means.AskChildren();
        }
        FollowStart();
    }

    /// <summary>Takes what the members have agreed on so far: first the census and the time, then the rows of the start.</summary>
    private void FollowStart()
    {
        if (!IsStarting || (State == NodeState.Counting && !_means![EraMean.Census].IsKnown))
            return;
        if (State == NodeState.Counting)
        {
            Become(NodeState.Starting);
            _census = new(Epoch, _means![EraMean.Census]);
            _stages?.Join(_census, isOwn: _census.Current.Contains(Id));
            SkipTo(_means.Time);
            // Without the pull of the absent nodes, the others would train towards an optimum that nobody wants.
            if (NodesMove && HasDualRows && !_census.HasRows && !Epoch.Away.IsEmpty)
            {
                Become(NodeState.Waiting);
                return;
            }
            _start = Model.BeginStart(_means, _census);
        }
        if (_start is KeptRows kept && !kept.Advance() && kept.HasFailed)
        {
            // A restart would lose the pull of the nodes that are still away.
            if (!Epoch.Away.IsEmpty)
            {
                TakeModel(kept.PresentMean);
                Become(NodeState.Waiting);
                return;
            }
            _start = Model.BeginRestart(_means!, _census!);
        }
        if (_start is IRestart restart)
            TakeModel(restart.PresentMean);
        if (_start?.Advance() == false || _links.Unrated.Any())
            return;
        FinishStart();
        if (_overtakenAt is null)
            return;
        FollowInto(NextStageEnd, CheckedAt);
        _means!.AskChildren();
    }

    /// <summary>
    /// A start may stand still for long. Meanwhile, no old model may count in an export, or in the result of a run that is stopped.
    /// </summary>
    private void TakeModel(ReadOnlySpan<double> mean)
    {
        if (!mean.IsEmpty && _census?.Current.Contains(Id) == false)
            Rows.MoveTo(mean);
    }

    /// <summary>Puts the agreed rows in place, and starts the clocks.</summary>
    private void FinishStart()
    {
        double skipped = Epoch.Away.IsEmpty ? _means!.Time - Time : 0;
        TimeWithAll = _census?.Largest(entry => entry.TimeWithAll) ?? TimeWithAll + skipped;
        Time = EraTime = _means!.Time;
        CensusTime = _census is null ? CensusTime : EraTime;
        AgreedStart agreed = Model.Finish(_start, _census);
        if (HasDualRows)
        {
            _isAtRest |= _start is IRestart && Model.HasLearned;
            // A code is exact to a share of what it carries, so it must carry no more than the change of the message.
            foreach (Link link in _links.All)
                link.Coded?.Reset(1, agreed.Message);
        }
        (_start, _census) = (null, null);
        StartClocks();
        _means.Release();
        Become(HasDualRows && Model.Drift.HasDrifted ? NodeState.Waiting : NodeState.Ticking);
        if (State == NodeState.Waiting)
            Model.UndoDrift();
    }

    private EdgeHeader HeaderOf(EdgeMessageKind kind, int to) => new(kind, Id, to, Epoch.Id, Era, 0, Time, 0);
}
