using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Nodes.Clocks;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Wire;
using Gossip.Objectives;

namespace Gossip.Nodes.Live;

/// <summary>
/// A node in real time: its rows, its links and its Poisson clocks. It knows no wall clock, thread or socket: its owner moves it from tick to
/// tick, and carries its messages, however badly. Not for several threads at once.
/// <para>
/// The ticks of an edge follow from the seed, so both ends know them. Each node takes its ticks in the order of their logical times, and waits
/// at an exchange for its neighbour. The earliest event of the cluster can always happen, so nothing deadlocks.
/// </para>
/// <para>
/// Whenever members or rates change, an era begins, which ends all waiting. Its <see cref="Census"/> gives it a logical time, and decides
/// between <see cref="KeptRows"/> and a <see cref="Restart"/>. Eras are counted, and the higher count wins among nodes of one epoch, since
/// some may have seen more changes.
/// A newcomer may also have to wait for a neighbour's model, see <see cref="Adoption"/>.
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
    private readonly Dictionary<int, Link> _links = [];
    private Adoption? _adoption;
    private EraMeans? _means;
    private Census? _census;
    private IEraStart? _start;
    private Lineage? _lineage;
    private GrowthWatch _growth = new();
    private EstimateSource _source;
    private PoissonSource? _ticks;

    /// <summary>The estimate of its checkpoint, until a start has considered it.</summary>
    private double[] _checkpoint = [];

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
    public IReadOnlyCollection<Link> Links => _links.Values;

    /// <summary>Told every exchange applied at this end, with its link, and every gradient, without one.</summary>
    public Action<LiveNode, Link?>? Applied { get; init; }

    /// <summary>What its objective remembers, where it does.</summary>
    public ILiveState? Memory { get; init; }

    /// <summary>The term whose proximal step follows each gradient; null for none.</summary>
    public IProximal? Term { get; init; }

    /// <summary>What judges the vectors of neighbours; null for nothing.</summary>
    public Screen? Screen { get; init; }

    /// <summary>Length d of a row.</summary>
    public int Dimension => Epoch.Kernel.Dimension;

    /// <summary>Whether the messages of its exchanges are float32, because its rows are or its process rounds them.</summary>
    public bool SendsSingle => Rows.Method.Compression is null && (post.IsSingle || Rows.Store.IsSingle);

    /// <summary>Whether the cluster has given it an epoch in which it takes part.</summary>
    public bool IsMember => _means is not null;

    /// <summary>Whether absences have made its rows grow.</summary>
    public bool HasGrown => _growth.HasGrown;

    /// <summary>Whether it waits for a neighbour's model.</summary>
    public bool IsNewcomer => _adoption is not null;

    /// <summary>Whether the members have yet to agree on the start of the present era.</summary>
    public bool IsStarting => IsMember && _ticks is null;

    /// <summary>Whether its clocks tick: the era has started, and it has a model.</summary>
    public bool IsTicking => _ticks is not null && !IsNewcomer;

    /// <summary>The neighbour whose message it waits for, at an exchange or in the start of an era; null for none.</summary>
    public int? Awaited => IsStarting ? _means!.Awaited ?? Unrated.FirstOrDefault()?.Peer : Exchange.Link?.Peer;

    /// <summary>The point at which the start of the era asks for a gradient; empty where it asks for none.</summary>
    public ReadOnlySpan<double> AskedPoint => _start is Restart restart ? restart.AskedPoint : [];

    /// <summary>Whether the model has been trained before the present era, so that a newcomer needs it.</summary>
    private bool HasLearned => _source != EstimateSource.None;

    /// <summary>Whether it has had an event in this life, and is past the start of its era.</summary>
    private bool IsUnderWay => _ticks is not null && Gradients - EarlierGradients + Exchanges > 0;

    private IEnumerable<Link> Unrated => _links.Values.Where(link => link.Rate is null);

    private bool HasDualRows => Rows.Method.Rest is not null;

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

    /// <summary>Makes it a newcomer, whose start counts only where the cluster has not learned yet. Dual rows get the model with their start.</summary>
    public void AwaitModel() => _adoption = HasDualRows ? null : new(firstRoundTrip);

    /// <summary>Starts from an estimate x, length d, of an earlier life, in which so many gradients were taken.</summary>
    public void Resume(ReadOnlySpan<double> x, long gradients)
    {
        (Gradients, EarlierGradients, _source) = (gradients, gradients, EstimateSource.Checkpoint);
        if (HasDualRows)
            _checkpoint = LongVectors.Copy(x[..Dimension]);
        Rows.Reset(x);
    }

    /// <summary>A copy of the estimate x now, length d.</summary>
    public double[] Estimate() => Rows.EstimateAt(Time);

    /// <summary>Lets its time pass, up to the next tick at most.</summary>
    public void MoveTo(double time)
    {
        Invariants.Assert(time >= Time && time <= NextTick.Time && Exchange.Link is null, "time passes no event");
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

    /// <summary>Takes the gradient that its rows have computed.</summary>
    /// <param name="era">The era in which its point was taken.</param>
    /// <param name="weight">The factor of the step's length.</param>
    public void ApplyGradient(ulong era, double weight = 1)
    {
        // It counts even where it moves no row: it may have spent privacy.
        Gradients++;
        if (HasDualRows && (era != Era || !IsMember))
            return;
        if (HasDualRows && IsStarting)
        {
            ((Restart)_start!).GiveGradient(Screened(Rows[WorkVector.Gradient]));
            FollowStart();
            return;
        }
        _isAtRest = false;
        Rows.Step(Time, weight, PooledTerm);
        Memory?.Settle();
        Applied?.Invoke(this, null);
    }

    /// <summary>Asks again for what has not come in time.</summary>
    public void AskAgain(double now)
    {
        AskForModel(now);
        if (IsStarting && _means!.Resend(now))
            foreach (Link link in Unrated)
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
        Link? link = _links.GetValueOrDefault(header.From);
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
            case EdgeMessageKind.Ask when link is not null:
                GiveModel(link.Peer);
                break;
            case EdgeMessageKind.Deny:
                _adoption?.HearNone(header.From);
                break;
            case EdgeMessageKind.State when IsNewcomer && (arrival.Vector.IsEmpty || arrival.Vector.Length == Dimension):
                Adopt(arrival.Vector);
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
        if (HasDualRows && IsUnderWay && Epoch.Members.Length >= _beforeLoss.Members.Length)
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
        foreach (Link link in _links.Values)
            link.Dispose();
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

    private void FinishExchange(double now)
    {
        // At rest, messages differ by rounding alone, which says nothing of usual lengths.
        if (_isAtRest)
            Screen?.Forget();
        if (Exchange.TryApply(now) is not { } link)
            return;
        Exchanges++;
        _growth.Add(link.Disagreement);
        Applied?.Invoke(this, link);
    }

    private void EndEra()
    {
        if (IsUnderWay)
            _source = EstimateSource.Running;
        if (_lineage is not null && _ticks is not null)
            _lineage = _lineage with { Units = _lineage.Units + Time - EraTime };
        if (HasDualRows && Rows.Time < Time)
            Rows.MessageAt(Time, SendsSingle).Dispose();
        (_means, _census, _start, _ticks) = (null, null, null, null);
        Exchange.Abandon();
        Screen?.Forget();
    }

    private void SkipTo(double time)
    {
        if (_lineage is null)
            Rows.Rebase(Epoch.Kernel, time);
        else
            Rows.Skip(Epoch.Kernel, time);
        Time = time;
    }

    /// <summary>Gives the node's part of the census. A method without dual rows only keeps its estimate.</summary>
    private void BeginEra(MembershipView epoch, ulong era)
    {
        EndEra();
        // Under other constants, only the estimate and the share keep their meaning.
        bool isAnew = HasDualRows ? _lineage is not null && epoch.IsSafe != Epoch.IsSafe : HasLearned;
        (double[] x, double[] share) = (isAnew ? Estimate() : [], isAnew && HasDualRows ? Rows.Share() : []);
        (Epoch, Era) = (epoch, era);
        Rows.Rebase(epoch.Kernel, Time);
        if (x.Length > 0)
        {
            Memory?.Begin(x = Padding.Copy(x));
            Rows.Reset(x, share);
        }
        Relink();
        if (!epoch.Has(Id))
            return;
        _means = new(Id, epoch, HeaderOf(EdgeMessageKind.Subtotal, Id), post, firstRoundTrip);
        _means[EraMean.Census].Give(Census.EntryOf(Id, epoch, _lineage is not null && MayKeepRows() ? _lineage : null, _growth.Peak));
        // The question also tells a child of this era.
        _means[EraMean.Census].AskChildren();
        FollowStart();
    }

    /// <summary>Lies and clipping do not keep the sum of the shares, and broken rows would spoil those of all nodes that return.</summary>
    private bool MayKeepRows() =>
        Rows.Method.Distrust is null
        && Enumerable
            .Range(0, Rows.Method.Rows.Length)
            .Select(Rows.Store.Length)
            .All(length => double.IsFinite(length) && Screen?.IsForbidden(length) != true);

    /// <summary>Makes the links of the epoch. Those that stay keep their timings.</summary>
    private void Relink()
    {
        foreach (Link link in _links.Values.Where(link => Epoch.Rated.Graph.IndexOf(Id, link.Peer) < 0).ToList())
        {
            _links.Remove(link.Peer);
            link.Dispose();
        }
        int length = LiveExchange.LengthOf(Rows.Method.Compression, Dimension);
        Coder? coder = Rows.Method.Compression?.Coder;
        foreach (Topology.Neighbour peer in Epoch.Rated.Graph.NeighboursOf(Id))
        {
            if (!_links.TryGetValue(peer.Node, out Link? link))
                link = _links[peer.Node] = new(Id, peer.Node, length, post, firstRoundTrip)
                {
                    Coded = coder is null ? null : Rows.Store.NewEdge(coder),
                };
            link.BeginEra(Epoch.Id, Era, Epoch.Admitted.IndexOf(Id, peer.Node) < 0 ? null : Rate(link));
        }
    }

    /// <summary>Takes what the members have agreed on so far: first the census and the time, then the rows of the start.</summary>
    private void FollowStart()
    {
        if (!IsStarting || !_means![EraMean.Census].IsKnown)
            return;
        if (_census is null)
        {
            _census = new(Epoch, _means[EraMean.Census]);
            SkipTo(_means.Time);
            if (HasDualRows)
                _start = _census.Current.IsEmpty ? BeginRestart() : BeginWithRows();
        }
        if (_start is KeptRows kept && !kept.Advance() && kept.HasFailed)
            _start = BeginRestart();
        if (_source != EstimateSource.Running && _start is Restart { PresentMean: { IsEmpty: false } mean })
        {
            Rows.Reset(mean);
            _source = EstimateSource.Running;
        }
        if (_start?.Advance() == false || Unrated.Any())
            return;
        (EraTime, _checkpoint) = (Time, []);
        StartClocks();
        if (_start is not null)
            FinishStart(_start);
        _means.Release();
    }

    private KeptRows BeginWithRows() => new(Id, Lineage.NameOf(Epoch, Era), Epoch, _means!, _census!, Rows, _lineage);

    private Restart BeginRestart()
    {
        double[] x = HasLearned ? Estimate() : [];
        if (HasLearned)
            Rows.Reset(x);
        (_lineage, _growth) = (null, new());
        (double[] saved, EstimateSource ofSaved) = _beforeLoss.Members.SequenceEqual(Epoch.Members)
            ? (_beforeLoss.Estimate, EstimateSource.Running)
            : (_checkpoint, EstimateSource.Checkpoint);
        Restart restart = new(_means!, Rows, PooledTerm);
        restart.Begin(
            Screened(x),
            _census!.Current.Contains(Id) && HasLearned ? EstimateSource.Current : _source,
            Screened(saved),
            ofSaved
        );
        return restart;
    }

    private void FinishStart(IEraStart start)
    {
        AgreedStart agreed = start.Finish();
        _start = null;
        // After a restart without some nodes, their pull is lost, so their return needs another.
        if (start is KeptRows || Epoch.Away.IsEmpty)
            _lineage = new(Lineage.NameOf(Epoch, Era), start is KeptRows ? _census!.Units : 0, Epoch.Objective, agreed.Kept);
        if (start is KeptRows && !_census!.Current.Contains(Id))
            _source = EstimateSource.Running;
        if (start is KeptRows && _census!.Current.Count < Epoch.Members.Length + Epoch.Away.Length)
            _growth.Arm(_census.Peak);
        _isAtRest |= start is Restart && HasLearned;
        // A code is exact to a share of what it carries, so it must carry no more than the change of the message.
        foreach (Link link in _links.Values)
            link.Coded?.Reset(1, agreed.Message);
    }

    /// <summary>An own vector for a sum, or none if the screen forbids its length: a broken objective would else move all nodes.</summary>
    private ReadOnlySpan<double> Screened(ReadOnlySpan<double> vector) =>
        Screen?.IsForbidden(Clipping.Length(vector)) == true ? [] : vector;

    private void AskForModel(double now)
    {
        if (_adoption is null || !IsMember)
            return;
        if (_adoption.KeepsStart(Id, Epoch, _links.Keys, now))
            Adopt([]);
        else if (_adoption.IsDue(now))
            foreach (int peer in _links.Keys)
                post.Send(HeaderOf(EdgeMessageKind.Ask, peer), []);
    }

    /// <summary>Answers a newcomer: with the estimate, with nothing where the start still holds, or that this node waits too.</summary>
    private void GiveModel(int peer)
    {
        _adoption?.Askers.Add(peer);
        post.Send(HeaderOf(IsNewcomer ? EdgeMessageKind.Deny : EdgeMessageKind.State, peer), HasLearned ? Estimate() : []);
    }

    /// <summary>Goes on from a neighbour's estimate, or from the own start where x is empty, and passes that on.</summary>
    private void Adopt(ReadOnlySpan<double> x)
    {
        foreach (double number in x)
            if (!double.IsFinite(number))
                return;
        if (!x.IsEmpty)
            Rows.Reset(x);
        (HashSet<int> askers, _adoption, _source) = (_adoption!.Askers, null, x.IsEmpty ? EstimateSource.None : EstimateSource.Running);
        foreach (int peer in askers.Where(_links.ContainsKey))
            GiveModel(peer);
    }

    private EdgeHeader HeaderOf(EdgeMessageKind kind, int to) => new(kind, Id, to, Epoch.Id, Era, 0, Time, 0);
}
