using System.Collections.Immutable;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Kernels;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>
/// A node in real time: its rows, its links, and the exchange protocol. It knows no clock, thread or socket: whoever owns
/// it says what happens and when, and carries its messages, however badly. Not for several threads at once.
/// <para>
/// An exchange: the initiator offers mᵢ; the peer forms w = mᵢ − mⱼ, applies −w, keeps it and answers w; the initiator
/// applies the same w. Offers are repeated until answered and numbered, so both ends apply every w exactly once whatever
/// the network does. That keeps Σz over all nodes, which makes the optimum exact.
/// </para>
/// <para>
/// Whenever members come or go an era begins: each node starts the method anew from its present estimate, and what was exchanged
/// in earlier eras is gone at both ends. A method with dual rows first waits for its <see cref="EraStart"/>. Eras are counted, and the higher count wins among nodes
/// of one epoch, since some may have seen more changes than others.
/// </para>
/// <para>
/// Only gradients damp the momentum of the flow. So the rows stop flowing while a gradient is overdue, or the process has stalled; exchanges go on.
/// </para>
/// <para>
/// A newcomer may have to wait for a neighbour's model, see <see cref="Adoption"/>. It gives nothing until then.
/// </para>
/// <para>
/// A method with stages changes them by each node's own time. An answer names the stage of its sender, and both ends apply w with the gains of that stage.
/// </para>
/// </summary>
internal sealed unsafe class LiveNode : IDisposable
{
    private const int MostBacklog = 256;
    private const double ShareEvery = 0.25, Microsecond = 1e-6;
    private readonly IMessageSender _post;
    private readonly LiveOptions _options;
    private readonly Dictionary<int, Link> _links = [];
    private readonly Dictionary<ulong, ImmutableArray<double>> _gains = [];
    private readonly AlignedBuffer _memory;
    private readonly double* _rows, _message;
    private readonly int _padded;
    private AlignedBuffer _entries;
    private int _stage;
    private Adoption? _adoption;
    private readonly EarlierEstimates _earlier = new();
    private EraStart? _start;
    private EstimateSource _source;

    /// <summary>The time beyond which the rows do not flow, unless a gradient begins or ends.</summary>
    private double _flowsUntil = double.PositiveInfinity;

    /// <summary>The estimate of its checkpoint, until a start has considered it.</summary>
    private double[] _checkpoint = [];

    /// <summary>Whether the members have yet to agree on the start of the present era.</summary>
    private bool _isStarting;

    /// <summary>Whether no own gradient has moved the rows since that start.</summary>
    private bool _isAtRest;

    /// <summary>Whether the cluster has given it an epoch.</summary>
    private bool _isMember;

    /// <summary>A node of an epoch, with rows at zero. <paramref name="post"/> takes its messages.</summary>
    public LiveNode(int id, MembershipView epoch, IMessageSender post, LiveOptions options)
    {
        (Id, Epoch, _post, _options) = (id, epoch, post, options);
        _padded = Padding.Of(epoch.Kernel.Dimension);
        _memory = new AlignedBuffer(epoch.Kernel.NodeSize + (long)_padded);
        _rows = _memory.Pointer;
        _message = _rows + epoch.Kernel.NodeSize;
        _entries = Entries(epoch);
        Enter(epoch);
    }

    /// <summary>The node's number.</summary>
    public int Id { get; }

    /// <summary>The epoch it is in.</summary>
    public MembershipView Epoch { get; private set; }

    /// <summary>How often the node has begun anew, or the most that it has heard of from others in its epoch.</summary>
    public ulong Era { get; private set; }

    /// <summary>The time its rows are valid at.</summary>
    public double Time { get; private set; }

    /// <summary>Gradients applied.</summary>
    public long Gradients { get; private set; }

    /// <summary>Those of earlier lives among them.</summary>
    public long EarlierGradients { get; private set; }

    /// <summary>Exchanges applied at this end.</summary>
    public long Exchanges { get; private set; }

    /// <summary>The links, one to each member that has been a neighbour in the present era.</summary>
    public IReadOnlyCollection<Link> Links => _links.Values;

    /// <summary>Told every exchange applied at this end, with its link, and every gradient, without one.</summary>
    public Action<LiveNode, Link?>? Applied { get; init; }

    /// <summary>What its objective remembers, where it does.</summary>
    public ILiveState? Memory { get; init; }

    /// <summary>The term whose proximal step follows each gradient; null for none.</summary>
    public IProximal? Term { get; init; }

    /// <summary>What judges the vectors of neighbours; null for nothing.</summary>
    public Screen? Screen { get; init; }

    /// <summary>The seconds per unit of time that this node asks for, sent along with every message.</summary>
    public double Unit { get; set; }

    /// <summary>What takes its messages.</summary>
    public IMessageSender Post => _post;

    /// <summary>Offers that had to be sent again.</summary>
    public long TotalResends { get; private set; }

    /// <summary>Whether it waits for a neighbour's model. It is to take no gradients meanwhile.</summary>
    public bool IsNewcomer => _adoption is not null;

    /// <summary>The time of the oldest tick whose exchange has not ended, and the peer of its link. Other threads may read it.</summary>
    public (double Time, int Peer) OldestOpen { get; private set; } = OfferTurns.NoneOpen;

    /// <summary>Whether it takes part in exchanges now.</summary>
    public bool WantsExchanges => !IsNewcomer && !_isStarting;

    /// <summary>Whether a gradient would be of use now.</summary>
    public bool WantsGradient => !IsNewcomer && (!_isStarting || _source == EstimateSource.None || _start!.NextPoint is not null);

    /// <summary>Length d of a row.</summary>
    public int Dimension => Kernel.Dimension;

    /// <summary>Whether the model has been trained before the present era, so that a newcomer needs it.</summary>
    private bool HasLearned => _source != EstimateSource.None;

    /// <summary>Whether it has had an event in this life, and is past the start of its era.</summary>
    private bool IsUnderWay => !_isStarting && Gradients - EarlierGradients + Exchanges > 0;

    private Wariness Wary => field ??= new(Id, Kernel.Method.Distrust, Screen, Dimension);

    private LinearKernel Kernel => Epoch.Kernel.OfStage(_stage);

    /// <summary>The planned exchanges of a link in a unit of time; 0 where the epoch does not use it.</summary>
    public double Rate(Link link) => Epoch.Rated.Graph.IndexOf(Id, link.Peer) is >= 0 and var edge ? Epoch.Rated.Rates[edge] : 0;

    /// <summary>One of the node's rows, length d.</summary>
    public Span<double> Row(int row) => new(_rows + row * Kernel.Stride, Kernel.Dimension);

    /// <summary>Puts rows in place, R rows of length d one after another, valid at <paramref name="time"/>.</summary>
    public void Start(ReadOnlySpan<double> rows, double time)
    {
        for (int r = 0; r < Kernel.Method.Rows.Length; r++) rows.Slice(r * Dimension, Dimension).CopyTo(Row(r));
        Time = time;
    }

    /// <summary>Makes it a newcomer, whose start counts only where the cluster has not learned yet. An <see cref="EraStart"/> brings the model by itself.</summary>
    public void AwaitModel() => _adoption = Kernel.Method.Rest is null ? new(_options.FirstRoundTrip) : null;

    /// <summary>Starts from an estimate x, length d, of an earlier life, in which so many gradients were taken.</summary>
    public void Resume(ReadOnlySpan<double> x, double time, long gradients)
    {
        (Time, Gradients, EarlierGradients, _source) = (time, gradients, gradients, EstimateSource.Checkpoint);
        if (Kernel.Method.Rest is not null) _checkpoint = LongVectors.Copy(x[..Dimension]);
        Begin(x);
    }

    /// <summary>All rows, one after another.</summary>
    public double[] Rows()
    {
        double[] rows = LongVectors.New(Kernel.Method.Rows.Length * Dimension);
        for (int r = 0; r < Kernel.Method.Rows.Length; r++) Row(r).CopyTo(rows.AsSpan(r * Dimension));
        return rows;
    }

    /// <summary>Flows the rows to a time; a time before the rows' own changes nothing.</summary>
    public void Advance(double time)
    {
        if (!(time > Time)) return;
        Reach(time);
        EvaluateFlow(time);
        Kernel.Flow(_rows, _entries.Pointer, null);
        Time = time;
    }

    /// <summary>The clock has jumped over the last <paramref name="units"/> before a time. They had no events, so the rows do not flow through them.</summary>
    public void Skip(double time, double units)
    {
        Advance(time - units);
        Reach(time);
        Time = Math.Max(Time, time);
        _flowsUntil += units;
        foreach (Link link in _links.Values) link.OpenSince += units;
        OldestOpen = (OldestOpen.Time + units, OldestOpen.Peer);
    }

    /// <summary>The estimate x at a time, length d or longer; the rows stay as they are, unless a stage has ended.</summary>
    public void Estimate(double time, Span<double> x)
    {
        Reach(time);
        EvaluateFlow(time);
        Kernel.Estimate(_rows, _entries.Pointer, _message);
        Vector(_message).CopyTo(x);
    }

    /// <summary>
    /// Writes the point of the next gradient: the estimate, or a point that the start of the era asks about. Returns that start, or null,
    /// for <see cref="ApplyGradient"/>.
    /// </summary>
    public EraStart? BeginGradient(double time, Span<double> x)
    {
        if (_isStarting && _start!.NextPoint is { } point)
        {
            _start.Point(point).CopyTo(x);
            return _start;
        }
        if (time > _flowsUntil) Advance(time);
        _flowsUntil = time + _options.LongestGradient;
        Estimate(time, x);
        return null;
    }

    /// <summary>Takes a gradient, length d, of this or an earlier time. It may be the sum of several plain steps, which count as so many events. Its step is <paramref name="weight"/> times as long.</summary>
    public void ApplyGradient(double time, ReadOnlySpan<double> gradient, int steps = 1, EraStart? asker = null, double weight = 1)
    {
        if (asker is not null || (_isStarting && HasLearned))
        {
            // it moves no row, but counts: it may have spent privacy
            Gradients += steps;
            if (asker != _start) return;
            _start!.GiveGradient(Screened(gradient[..Dimension]));
            FollowStart(time);
            return;
        }
        _isAtRest = false;
        Reach(time);
        EvaluateFlow(time);
        gradient[..Kernel.Dimension].CopyTo(new Span<double>(_message, Kernel.Dimension));
        Kernel.Step(_rows, _entries.Pointer, _message, time, weight);
        _flowsUntil = time + 2 * _options.LongestGradient;
        if (Term is not null) Kernel.Prox(_rows, Epoch.Pooling.Scaled(Term), _message, time, weight);
        Time = Math.Max(Time, time);
        Gradients += steps;
        Memory?.Settle();
        for (int k = 0; k < steps; k++) Applied?.Invoke(this, null);
    }

    /// <summary>The clock of the edge to <paramref name="peer"/> has ticked: offers an exchange, or remembers to do so.</summary>
    public void Tick(int peer, double time, double now)
    {
        if (!_links.TryGetValue(peer, out Link? link) || !link.Initiates || !WantsExchanges) return;
        link.Backlog = Math.Min(MostBacklog, link.Backlog + 1);
        link.OpenSince = Math.Min(link.OpenSince, time);
        OfferWaiting(time, now);
    }

    /// <summary>Sends unanswered offers again whose deadline has passed.</summary>
    public void Resend(double time, double now)
    {
        AskForModel(time, now);
        if (_isStarting) _start!.Resend(now);
        foreach (Link link in _links.Values)
        {
            if (!link.IsInFlight || now < link.ResendAt) continue;
            link.RoundTrip.Missed();
            link.Resends++;
            TotalResends++;
            Offer(link, time, now);
            OfferWaiting(time, now);
        }
    }

    /// <summary>A message has come.</summary>
    public void Receive(in EdgeHeader header, ReadOnlySpan<double> vector, double time, double now)
    {
        if (header.To != Id) return;
        if (header.Epoch == Epoch.Id && header.Era > Era)
        {
            Advance(time);
            Restart(header.Era);
        }
        if (header.Kind is EdgeMessageKind.Subtotal or EdgeMessageKind.Total && header.Epoch == Epoch.Id && header.Era == Era)
        {
            _start?.Receive(header, vector);
            FollowStart(time);
        }
        if (!_links.TryGetValue(header.From, out Link? link)) return;
        switch (header.Kind)
        {
            case EdgeMessageKind.Offer when !link.Initiates:
                Consider(link, header, vector, time);
                break;
            case EdgeMessageKind.Answer when link.IsInFlight && header.Era == Era && header.Sequence == link.Sequence:
                Conclude(link, header, vector, time, now);
                break;
            case EdgeMessageKind.Refuse when link.IsInFlight && header.Sequence == link.Sequence:
                // the neighbour is not ready, which says nothing of the link's speed
                (link.SentAt, link.ResendAt) = (now, Math.Min(link.ResendAt, now + link.RoundTrip.Mean));
                break;
            case EdgeMessageKind.Ask:
                GiveModel(link, time);
                break;
            case EdgeMessageKind.Deny:
                _adoption?.HearNone(link.Peer);
                break;
            case EdgeMessageKind.State when IsNewcomer && (vector.IsEmpty || vector.Length == Dimension):
                Adopt(vector, time);
                break;
            case EdgeMessageKind.RoundTrip when header.Sequence >= 0:
                link.Shared = header.Sequence * Microsecond;
                break;
        }
    }

    /// <summary>
    /// Goes over to another epoch at a time. With other members, or other lives of them, it begins an era; where only rates
    /// or edges are others the method takes its new constants and goes on. A dropped edge keeps its link, which finishes the exchange under way.
    /// A start that is under way, or that a checkpoint still needs, begins anew on the tree of this epoch.
    /// </summary>
    public void Switch(MembershipView epoch, double time)
    {
        Advance(time);
        bool needsStart = _isStarting || _checkpoint.Length > 0;
        bool isEra = needsStart || !epoch.Incarnations.SequenceEqual(Epoch.Incarnations);
        if (Kernel.Method.Rest is not null && IsUnderWay && !Epoch.Members.All(epoch.Has)) _earlier.Keep(Epoch.Members, PresentEstimate()[..Dimension]);
        foreach (Link link in _links.Values.Where(l => isEra && epoch.Rated.Graph.IndexOf(Id, l.Peer) < 0).ToList())
        {
            _links.Remove(link.Peer);
            link.Dispose();
        }
        (Epoch, _isMember) = (epoch, true);
        foreach (Link link in _links.Values.Where(l => Rate(l) == 0)) (link.Backlog, link.OpenSince) = (0, double.PositiveInfinity);
        OldestOpen = OfferTurns.NoneOpen;
        _entries.Dispose();
        _entries = Entries(epoch);
        Enter(epoch);
        if (isEra) Restart(Era + 1);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (Link link in _links.Values) link.Dispose();
        _entries.Dispose();
        _memory.Dispose();
    }

    private void Enter(MembershipView epoch)
    {
        KeepGains();
        foreach (Topology.Neighbour neighbour in epoch.Rated.Graph.NeighboursOf(Id))
            if (!_links.ContainsKey(neighbour.Node))
                _links[neighbour.Node] = new(Id, neighbour.Node, Dimension, _options.FirstRoundTrip, _options.LeastDeadline, Kernel.Method.Compression) { UsedAt = Time };
    }

    /// <summary>An era begins: the method starts anew from the estimate; every link begins to count again.</summary>
    private void Restart(ulong era)
    {
        Era = era;
        Screen?.Forget();
        if (IsUnderWay) _source = EstimateSource.Running;
        double[] x = HasLearned ? PresentEstimate() : [];
        if (HasLearned)
        {
            Memory?.Begin(x);
            Begin(x);
        }
        foreach (Link link in _links.Values) link.Begin();
        OldestOpen = OfferTurns.NoneOpen;
        _gains.Clear();
        KeepGains();
        (_start, _isStarting) = (null, Kernel.Method.Rest is not null && Epoch.Has(Id));
        if (!_isStarting) return;
        _start = new(Id, Epoch, Header(EdgeMessageKind.Subtotal, Id, Epoch.Id, 0), _post, _options, Term is null ? null : Epoch.Pooling.Scaled(Term));
        (double[] earlier, EstimateSource ofEarlier) = _earlier.Of(Epoch.Members) is [_, ..] kept ? (kept, EstimateSource.Running) : (_checkpoint, EstimateSource.Checkpoint);
        _start.Begin(Screened(HasLearned ? x.AsSpan(0, Dimension) : []), _source, Screened(earlier), ofEarlier);
        FollowStart(Time);
    }

    /// <summary>Takes what the members have agreed on so far: first the mean of their estimates, then the rows of the start.</summary>
    private void FollowStart(double time)
    {
        if (!_isStarting) return;
        if (_source != EstimateSource.Running && _start!.PresentMean is { IsEmpty: false } mean)
        {
            Begin(mean);
            _source = EstimateSource.Running;
        }
        if (!_start!.IsAgreed) return;
        (_isStarting, _checkpoint) = (false, []);
        (double[] x, double[] deviation) = _start.Finish();
        if (x.Length == 0) return;
        Advance(time);
        Begin(x, deviation);
        _isAtRest = true;
        // A code is exact to a share of what it carries, so it must carry no more than the change of the message.
        Methods.Linear.LinearMethod last = Epoch.Kernel.Method;
        double message = last.Message.Zip(last.Rest!.Point).Sum(row => row.First * row.Second);
        foreach (Link link in _links.Values.Where(link => Epoch.Rated.Graph.IndexOf(Id, link.Peer) >= 0)) link.Coded?.Begin(message, x);
    }

    /// <summary>An own vector for a sum, or none if the screen forbids its length: a broken objective would else move all nodes.</summary>
    private ReadOnlySpan<double> Screened(ReadOnlySpan<double> vector) => Screen?.IsForbidden(Vectors.Norm(Padding.Copy(vector))) == true ? [] : vector;

    /// <summary>The estimate at the rows' own time, padded.</summary>
    private double[] PresentEstimate()
    {
        double[] x = LongVectors.New(_padded);
        Estimate(Time, x);
        return x;
    }

    private void AskForModel(double time, double now)
    {
        if (_adoption is null || !_isMember || !Epoch.Has(Id)) return;
        if (_adoption.KeepsStart(Id, Epoch, _links.Keys, now)) Adopt([], time);
        else if (_adoption.IsDue(now))
            foreach (Link link in _links.Values) _post.Send(Header(EdgeMessageKind.Ask, link, Epoch.Id), []);
    }

    /// <summary>Answers a newcomer: with the estimate, with nothing where the start still holds, or that this node waits too.</summary>
    private void GiveModel(Link link, double time)
    {
        _adoption?.Askers.Add(link.Peer);
        if (HasLearned) Estimate(time, Padded(_message));
        _post.Send(Header(IsNewcomer ? EdgeMessageKind.Deny : EdgeMessageKind.State, link, Epoch.Id), HasLearned ? Vector(_message) : []);
    }

    /// <summary>Goes on from a neighbour's estimate, or from the own start where x is empty, and passes that on.</summary>
    private void Adopt(ReadOnlySpan<double> x, double time)
    {
        foreach (double number in x)
            if (!double.IsFinite(number)) return;
        Advance(time);
        if (!x.IsEmpty) Begin(x);
        (HashSet<int> askers, _adoption, _source) = (_adoption!.Askers, null, x.IsEmpty ? EstimateSource.None : EstimateSource.Running);
        foreach (Link link in _links.Values.Where(link => askers.Contains(link.Peer))) GiveModel(link, time);
    }

    private void KeepGains()
    {
        for (int stage = 0; stage <= Epoch.Kernel.Method.Stages.Length; stage++) _gains[NameOf(stage)] = Epoch.Kernel.OfStage(stage).Method.ExchangeGain;
    }

    /// <summary>What an answer calls a stage of this epoch. The last one has the name of the epoch.</summary>
    private ulong NameOf(int stage) => Epoch.Id + (ulong)(Epoch.Kernel.Method.Stages.Length - stage);

    /// <summary>Ends the stages that are over before a time.</summary>
    private void Reach(double time)
    {
        for (double end; (end = Epoch.Kernel.EndOf(_stage)) < time; Time = Math.Max(Time, end)) Epoch.Kernel.EndStage(_stage++, _rows, Time);
    }

    /// <summary>Sets the rows that belong to a point, and to the deviation of the node's gradient there if that is known.</summary>
    private void Begin(ReadOnlySpan<double> x, ReadOnlySpan<double> deviation = default)
    {
        Methods.Linear.RestState? rest = Kernel.Method.Rest;
        for (int r = 0; r < Kernel.Method.Rows.Length; r++)
        {
            Span<double> row = Row(r);
            double share = (rest?.Point ?? Kernel.Method.ColdStart)[r];
            for (int c = 0; c < Dimension; c++) row[c] = share * x[c];
            for (int c = 0; c < deviation.Length; c++) row[c] += rest!.Deviation[r] * deviation[c];
        }
    }

    /// <summary>Begins exchanges for ticks that wait, as far as there is room.</summary>
    private void OfferWaiting(double time, double now)
    {
        (Link? next, OldestOpen) = OfferTurns.Of(_links.Values, _options.IsExclusive);
        if (next is null) return;
        (next.Backlog, next.Sequence, next.IsInFlight, next.SentAt, next.Resends) = (next.Backlog - 1, next.Sequence + 1, true, now, 0);
        Offer(next, time, now);
        OfferWaiting(time, now);
    }

    private void Offer(Link link, double time, double now)
    {
        Message(time, _message);
        if (Wary.Lies) Wary.Offer(link, Padded(_message));
        if (link.Resends == 0) link.Coded?.Offer(link.Sequence, Padded(_message));
        link.ResendAt = now + link.RoundTrip.Deadline;
        _post.Send(Header(EdgeMessageKind.Offer, link, Epoch.Id), link.Coded?.Sent ?? Vector(_message));
    }

    private void Consider(Link link, in EdgeHeader offer, ReadOnlySpan<double> theirs, double time)
    {
        if (offer.Era == Era && offer.Sequence == link.Sequence && link.Sequence > 0)
        {
            _post.Send(Header(EdgeMessageKind.Answer, link, link.EpochOfW), link.Coded?.Sent ?? Vector(link.W));
            return;
        }
        // offers go to higher numbers only, so nodes that refuse each other cannot form a circle
        bool isBusy = _options.IsExclusive && _links.Values.Any(own => own.IsInFlight);
        if (offer.Era != Era || offer.Epoch != Epoch.Id || !WantsExchanges || isBusy)
        {
            _post.Send(Header(EdgeMessageKind.Refuse, link, Epoch.Id) with { Sequence = offer.Sequence }, []);
            return;
        }
        if (offer.Sequence != link.Sequence + 1 || theirs.Length != link.MessageLength) return;
        Message(time, _message);
        if (link.Coded is { } coded)
        {
            coded.Answer(offer.Sequence, theirs, Padded(_message), Padded(link.W));
        }
        else
        {
            for (int c = 0; c < theirs.Length; c++) link.W[c] = theirs[c] - _message[c];
            _post.Round(new Span<double>(link.W, theirs.Length));
        }
        Examine(link);
        Jump(link.W, -1, Kernel.Method.ExchangeGain);
        if (Wary.Lies) Wary.Answer(link, Padded(link.W));
        (link.Sequence, link.EpochOfW) = (offer.Sequence, NameOf(_stage));
        Applied?.Invoke(this, link);
        _post.Send(Header(EdgeMessageKind.Answer, link, link.EpochOfW), link.Coded?.Sent ?? Vector(link.W));
    }

    private void Conclude(Link link, in EdgeHeader answer, ReadOnlySpan<double> w, double time, double now)
    {
        // the gains of the epoch in which the peer applied w: this node has been in it, for its offer said so
        if (w.Length != link.MessageLength || !_gains.TryGetValue(answer.Epoch, out ImmutableArray<double> gains)) return;
        Advance(time);
        if (link.Coded is { } coded) coded.Conclude(link.Sequence, w, Padded(link.W));
        else w.CopyTo(Padded(link.W));
        Examine(link);
        Jump(link.W, +1, gains);
        link.IsInFlight = false;
        link.OpenSince = link.Backlog > 0 ? Math.Min(time, link.OpenSince + 1 / Rate(link)) : double.PositiveInfinity;
        Applied?.Invoke(this, link);
        link.Learn(now - link.SentAt);
        if (_options.SharesRoundTrips && now >= link.ShareAt)
        {
            link.ShareAt = now + ShareEvery;
            _post.Send(Header(EdgeMessageKind.RoundTrip, link, Epoch.Id) with { Sequence = (long)(link.Typical / Microsecond) }, []);
        }
        OfferWaiting(time, now);
    }

    /// <summary>Leaves of a link's w what this node is willing to apply.</summary>
    private void Examine(Link link)
    {
        link.UsedAt = Time;
        // at rest, messages differ by rounding alone, which says nothing of usual lengths
        if (_isAtRest) Screen?.Forget();
        if (Wary.Suspects(link, Padded(link.W)))
        {
            Message(Time, _message);
            Wary.Blame(link, Padded(_message), Padded(link.W));
        }
        Wary.Clip(Padded(link.W));
    }

    /// <summary>rows ← F·rows and m = cᵀ·rows.</summary>
    private void Message(double time, double* m)
    {
        Reach(time);
        EvaluateFlow(time);
        Kernel.Message(_rows, _entries.Pointer, m);
        Time = Math.Max(Time, time);
    }

    /// <summary>rows ← E·rows ± e ⊗ w.</summary>
    private void Jump(double* w, int sign, ImmutableArray<double> gains)
    {
        if (Kernel.Method.ExchangeMatrix is not null) Kernel.Mix(_rows, null, null);
        for (int r = 0; r < gains.Length; r++)
            if (gains[r] != 0) AddScaled(sign * gains[r], w, _rows + r * Kernel.Stride);
        Exchanges++;
    }

    private void AddScaled(double factor, double* x, double* y)
    {
        Vector512<double> f = Vector512.Create(factor);
        for (int c = 0; c < _padded; c += Padding.Lanes)
            Vector512.FusedMultiplyAdd(f, Vector512.Load(x + c), Vector512.Load(y + c)).Store(y + c);
    }

    /// <summary>The flow from the rows' time to a later one, for the kernel's next call.</summary>
    private void EvaluateFlow(double time) => Kernel.Method.Flow.Evaluate(Vector512.Create(Math.Max(0, Math.Min(time, _flowsUntil) - Time)), _entries.Pointer);

    private EdgeHeader Header(EdgeMessageKind kind, Link link, ulong epoch) => Header(kind, link.Peer, epoch, link.Sequence);

    private EdgeHeader Header(EdgeMessageKind kind, int to, ulong epoch, long sequence) =>
        new EdgeHeader(kind, Id, to, epoch, Era, sequence, Time, Unit).Rough();

    private ReadOnlySpan<double> Vector(double* x) => new(x, Kernel.Dimension);

    private Span<double> Padded(double* x) => new(x, _padded);

    private static AlignedBuffer Entries(MembershipView epoch) => new(8 * Math.Max(1, epoch.Kernel.Method.Flow.Pattern.Length));
}
