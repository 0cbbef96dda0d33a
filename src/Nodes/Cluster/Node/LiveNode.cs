using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Nodes.Clocks;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Wire;
using Gossip.Objectives;
using Gossip.Objectives.Losses;

namespace Gossip.Nodes.Live;

/// <summary>
/// A node in real time: its rows, its links and its Poisson clocks. It knows no wall clock, thread or socket: its owner moves it from tick to
/// tick, and carries its messages, however badly. Not for several threads at once.
/// <para>
/// The ticks of an edge follow from the seed, so both ends know them. Each node takes its ticks in the order of their logical times, and waits
/// at an exchange for its neighbour. The earliest event of the cluster can always happen, so nothing deadlocks.
/// </para>
/// <para>
/// Whenever members or rates change, an era begins, which ends all waiting. Its <see cref="Census"/> gives it a logical time, says whose
/// model goes on, and so decides among <see cref="KeptRows"/>, a <see cref="Restart"/> and a <see cref="SharedModel"/>. Eras are counted,
/// and the higher count wins among nodes of one epoch, since some may have seen more changes.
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
    private Census? _census;
    private IEraStart? _start;
    private Lineage _lineage = new(Lineage.OfCheckpoints, Weight: 0);
    private GrowthWatch _growth = new();
    private PoissonSource? _ticks;
    private double _checkedAt;

    /// <summary>Whether its model has been trained, here or by the nodes that it has it from.</summary>
    private bool _hasLearned;

    /// <summary>The estimate and the share of its checkpoint, until a start has considered them.</summary>
    private (double[] Estimate, SavedShare? Share) _checkpoint = ([], null);

    /// <summary>Its estimate when the last of the largest sets of members lost one, for a restart with the same members.</summary>
    private (ImmutableArray<int> Members, double[] Estimate) _beforeLoss = ([], []);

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
    public double Weight => _lineage.Weight;

    /// <summary>The present stage, where the constants are measured. Other threads may read it.</summary>
    public AdaptiveStage? Stage => _stages?.Stage;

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

    /// <summary>Length d of a row.</summary>
    public int Dimension => Epoch.Kernel.Dimension;

    /// <summary>Whether the messages of its exchanges are float32, because its rows are or its process rounds them.</summary>
    public bool SendsSingle => Rows.Method.Compression is null && (post.IsSingle || Rows.Store.IsSingle);

    /// <summary>Whether the cluster has given it an epoch in which it takes part.</summary>
    public bool IsMember => State != NodeState.Apart;

    /// <summary>Whether absences have made its rows grow.</summary>
    public bool HasGrown => _growth.HasGrown;

    /// <summary>Whether it has only the start of the run, and may yet get a trained model from the others.</summary>
    public bool IsNewcomer => SharesModel && !HasDualRows && !_hasLearned && !IsTicking;

    /// <summary>Whether the members have yet to agree on the start of the present era.</summary>
    public bool IsStarting => State is NodeState.Counting or NodeState.Starting;

    public bool IsTicking => State == NodeState.Ticking;

    /// <summary>Whether the members have agreed on the start of the era, so that its estimate is of the model that goes on.</summary>
    public bool HasStarted => _ticks is not null;

    /// <summary>The neighbour whose message it waits for, at an exchange or in the start of an era; null for none.</summary>
    public int? Awaited => IsStarting ? _means!.Awaited ?? _links.Unrated.FirstOrDefault()?.Peer : Exchange.Link?.Peer;

    /// <summary>The point at which the start of the era asks for a gradient; empty where it asks for none.</summary>
    public ReadOnlySpan<double> AskedPoint => _start is IRestart restart ? restart.AskedPoint : [];

    private DriftWatch Drift => field ??= new(Rows);

    private bool HasDualRows => Rows.Method.Rest is not null;

    /// <summary>Whether its rows keep the pull of nodes that are away.</summary>
    private bool KeepsPull => !Epoch.Away.IsEmpty && _lineage.Objective is not null;

    /// <summary>The epoch's method, with the constants of the stage.</summary>
    private LinearKernel Kernel => Stage is { } stage ? Epoch.Kernel.For(stage) : Epoch.Kernel;

    private IProximal? PooledTerm => Term is null ? null : Epoch.Pooling.Scaled(Term);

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
        _hasLearned = true;
        _lineage = new(Lineage.OfCheckpoints, saved.Weight);
        if (HasDualRows)
            _checkpoint = (LongVectors.Copy(saved.X.AsSpan(0, Dimension)), saved.Share);
        _stages?.Join(saved.Stage, isOwn: false);
        Rows.Rebase(Kernel, Time);
        Rows.Reset(saved.X);
    }

    /// <summary>The share for its next checkpoint, in a buffer of length d; null where it has none that the members could use.</summary>
    public SavedShare? SaveShare(double[] buffer)
    {
        if (_lineage.Objective is not { } shared)
            return _checkpoint.Share;
        Rows.ReadShare(buffer);
        return new(shared, Time, buffer);
    }

    /// <summary>A copy of the estimate x now, length d.</summary>
    public double[] Estimate() => Rows.EstimateAt(Time);

    /// <summary>Lets its time pass, up to the next tick at most.</summary>
    public void MoveTo(double time)
    {
        Invariants.Assert(time >= Time && time <= NextTick.Time && Exchange.Link is null, "time passes no event");
        if (Epoch.Away.IsEmpty)
            TimeWithAll += time - Time;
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
    public void ApplyGradient(ulong era, double weight = 1)
    {
        // It counts even where it moves no row: it may have spent privacy.
        Gradients++;
        if (!Epoch.Away.IsEmpty)
            InAbsences = InAbsences with { Gradients = InAbsences.Gradients + 1 };
        if (HasDualRows && (era != Era || !IsMember))
            return;
        if (HasDualRows && IsStarting)
        {
            ((IRestart)_start!).GiveGradient(Screened(Rows[WorkVector.Gradient]));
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
        _hasLearned |= HasStarted;
        Memory?.Settle();
        Applied?.Invoke(this, null);
        if (!HasDualRows || !IsTicking)
            return;
        Drift.Follow();
        // The census of a new era tells all members.
        if (Drift.HasDrifted || (_stages?.IsDue(Time) == true && !KeepsPull))
            BeginEra(Epoch, Era + 1);
    }

    /// <summary>To be called several times a second. Adds to the model's weight, and asks again for what has not come in time.</summary>
    public void Check(double now)
    {
        // A node that nobody hears still counts all members, for as long as it hears them. But its exchange never ends.
        bool isUnanswered = Exchange.Link is not null && now > Exchange.BegunAt + Cluster.Churn.AbsencePolicy.Silence;
        if (_hasLearned && HasStarted && !isUnanswered && now < _checkedAt + Asleep)
            _lineage = _lineage with { Weight = _lineage.Weight + Epoch.Members.Length * (now - _checkedAt) };
        _checkedAt = now;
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
            BeginEra(Epoch, header.Era);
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
        BeginEra(epoch, Era + 1);
    }

    /// <summary>The present members part. The node keeps its rows, and does nothing until its next epoch.</summary>
    public void Leave()
    {
        if (HasDualRows && HasStarted && _hasLearned && Epoch.Members.Length >= _beforeLoss.Members.Length)
            _beforeLoss = (Epoch.Members, Estimate());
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
            BeginEra(Epoch, Era + 1);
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
            Drift.Trip();
        _hasLearned = true;
        BeginEra(Epoch, Era + 1);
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
        _hasLearned = true;
        _growth.Add(link.Disagreement);
        Applied?.Invoke(this, link);
    }

    /// <summary>The one place where the state changes.</summary>
    private void Become(NodeState next)
    {
        bool mayFollow = next switch
        {
            NodeState.Counting => State == NodeState.Apart,
            NodeState.Starting => State == NodeState.Counting,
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
        Exchange.Abandon();
        Screen?.Forget();
    }

    private void SkipTo(double time)
    {
        if (_lineage.Objective is null)
            Rows.Rebase(Kernel, time);
        else
            Rows.Skip(Kernel, time);
        Time = time;
    }

    /// <summary>Gives the node's part of the census. A method without dual rows only keeps its estimate.</summary>
    private void BeginEra(MembershipView epoch, ulong era)
    {
        EndEra();
        // Under other constants, only the estimate and the share keep their meaning.
        bool isAnew = HasDualRows ? _lineage.Objective is not null && epoch.IsSafe != Epoch.IsSafe : _hasLearned;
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
        Become(NodeState.Counting);
        _means = new(Id, epoch, HeaderOf(EdgeMessageKind.Subtotal, Id), post, firstRoundTrip);
        CensusEntry entry = OwnEntry();
        _means[EraMean.Census]
            .Give(entry is { HasLearned: false, Share: ShareSource.None } ? [] : entry.Placed(Id, epoch.Incarnations.Length));
        // The question also tells a child of this era.
        _means[EraMean.Census].AskChildren();
        FollowStart();
    }

    private CensusEntry OwnEntry()
    {
        bool hasRows = _lineage.Objective == Epoch.Objective && MayKeepRows();
        bool hasSavedShare = _checkpoint.Share?.Objective == Epoch.Objective;
        return new(_hasLearned, _lineage.Name, _lineage.Weight)
        {
            Share =
                hasRows ? ShareSource.Rows
                : hasSavedShare ? ShareSource.Checkpoint
                : ShareSource.None,
            SavedAt = _checkpoint.Share?.Time ?? 0,
            Peak = _growth.Peak,
            Radius = hasRows ? Drift.Radius() : 0,
            HasDrifted = hasRows && Drift.HasDrifted,
            TimeWithAll = TimeWithAll,
            Stage = _stages?.Entry(Epoch) ?? [],
        };
    }

    /// <summary>Lies and clipping do not keep the sum of the shares, and broken rows would spoil those of all nodes that return.</summary>
    private bool MayKeepRows() =>
        Rows.Method.Distrust is null
        && Enumerable
            .Range(0, Rows.Method.Rows.Length)
            .Select(Rows.Store.Length)
            .All(length => double.IsFinite(length) && Screen?.IsForbidden(length) != true);

    /// <summary>Takes what the members have agreed on so far: first the census and the time, then the rows of the start.</summary>
    private void FollowStart()
    {
        if (!IsStarting || !_means![EraMean.Census].IsKnown)
            return;
        if (State == NodeState.Counting)
        {
            Become(NodeState.Starting);
            _census = new(Epoch, _means[EraMean.Census]);
            _stages?.Join(LiveStages.StageOf(_census), isOwn: _census.Current.Contains(Id));
            SkipTo(_means.Time);
            _start = BeginStart(_census);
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
            _start = BeginRestart(_census!);
        }
        if (_start is IRestart restart)
            TakeModel(restart.PresentMean);
        if (_start?.Advance() == false || _links.Unrated.Any())
            return;
        EraTime = Time;
        FinishStart(_census!);
        StartClocks();
        _means.Release();
        Become(HasDualRows && Drift.HasDrifted ? NodeState.Waiting : NodeState.Ticking);
        // Exports and checkpoints get the model before the absence. The restart after it compares the two.
        if (State == NodeState.Waiting && Drift.Undo() is { } drifted)
            _beforeLoss = ([.. Epoch.Members.Concat(Epoch.Away).Order()], drifted);
    }

    /// <summary>
    /// A start may stand still for long. Meanwhile, no old model may count in an export, or in the result of a run that is stopped.
    /// </summary>
    private void TakeModel(ReadOnlySpan<double> mean)
    {
        if (!mean.IsEmpty && !_census!.Current.Contains(Id))
            Rows.MoveTo(mean);
    }

    /// <summary>Null where every node goes on with its own model.</summary>
    private IEraStart? BeginStart(Census census)
    {
        if (!HasDualRows)
        {
            bool areAlike = census.Current.IsEmpty || census.Current.Count == Epoch.Members.Length;
            return SharesModel && !areAlike ? new SharedModel(_means!, Rows, census.Current.Contains(Id)) : null;
        }
        // A model that has drifted is compared with the one before the loss, which needs the gradients of all nodes.
        // The end of a stage keeps the momentum, so a method with stages keeps its rows only for an absence.
        if (!census.HasRows || ((census.HasDrifted || _stages is not null) && Epoch.Away.IsEmpty))
            return BeginRestart(census);
        return new KeptRows(Id, Lineage.NameOf(Epoch, Era), Epoch, _means!, census, Rows, _lineage, _checkpoint.Share?.Numbers ?? []);
    }

    /// <summary>The rows stay as they are until the end, in case another era comes first.</summary>
    private IRestart BeginRestart(Census census)
    {
        // The first stage needs the sums at the mean of the starting points.
        bool isCurrent = census.Current.Contains(Id) || (_stages is not null && census.Current.IsEmpty);
        double[] x = isCurrent ? Estimate() : [];
        IRestart restart = _stages is null
            ? new Restart(_means!, Rows, PooledTerm) { GoesByLoss = census.HasDrifted }
            : new StageEnd(_means!, Rows, Epoch, census, _stages);
        if (!isCurrent)
            restart.Begin([], Screened(_checkpoint.Estimate), SecondPoint.Checkpoint);
        else if (_beforeLoss.Members.SequenceEqual(Epoch.Members))
            restart.Begin(Screened(x), Screened(_beforeLoss.Estimate), SecondPoint.BeforeLoss);
        else
            restart.Begin(Screened(x), [], SecondPoint.Checkpoint);
        return restart;
    }

    private void FinishStart(Census census)
    {
        IEraStart? start = _start;
        AgreedStart agreed = start?.Finish() ?? AgreedStart.Plain;
        _start = null;
        _checkpoint = ([], null);
        _hasLearned |= start is not null && !census.Current.IsEmpty;
        TimeWithAll = census.Largest(entry => entry.TimeWithAll);
        // After a restart without some nodes, their pull is lost, so their return needs another.
        bool hasAllShares = HasDualRows && (start is KeptRows || Epoch.Away.IsEmpty);
        _lineage = new(Lineage.NameOf(Epoch, Era), census.Weight) { Objective = hasAllShares ? Epoch.Objective : null, Kept = agreed.Kept };
        if (!HasDualRows)
            return;
        Drift.Begin(Epoch.Objective, hasAllShares ? Epoch.Away : [], census.Radius, census.HasDrifted);
        if (start is IRestart)
            _growth = new();
        else if (census.Current.Count < Epoch.Members.Length + Epoch.Away.Length)
            _growth.Arm(census.Largest(entry => entry.Peak));
        _isAtRest |= start is IRestart && _hasLearned;
        // A code is exact to a share of what it carries, so it must carry no more than the change of the message.
        foreach (Link link in _links.All)
            link.Coded?.Reset(1, agreed.Message);
    }

    /// <summary>An own vector for a sum, or none if the screen forbids its length: a broken objective would else move all nodes.</summary>
    private double[] Screened(double[] vector) => Screen?.IsForbidden(Clipping.Length(vector)) == true ? [] : vector;

    private EdgeHeader HeaderOf(EdgeMessageKind kind, int to) => new(kind, Id, to, Epoch.Id, Era, 0, Time, 0);
}
