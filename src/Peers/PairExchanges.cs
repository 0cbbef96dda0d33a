using System.Buffers;
using Gossip.Nodes.Cluster;

namespace Gossip.Peers;

/// <summary>
/// The exchanges of fragments between pairs of peers. One end proposes a fragment, and the other accepts it if it is free. Both take snapshots
/// after their next step, and train on. The offer and its answer then tell both ends the difference, from which each corrects its weights.
/// </summary>
/// <remarks>
/// Nothing is sent twice. An exchange that loses its answer moves only one end towards the mean, which later exchanges even out.
/// </remarks>
internal sealed class PairExchanges(Mirror mirror, IPeerLinks links, TrailingAverage trail)
{
    /// <summary>The exchanges that may be open with a partner: at first, and at least.</summary>
    private const int FirstWindow = 8,
        LeastWindow = 2;

    private readonly Dictionary<int, Exchange> _open = [];

    /// <summary>A partner's window grows with each brisk exchange and shrinks with each other one, so that its link is full but has no long queue.</summary>
    private readonly Dictionary<string, int> _windows = [];

    /// <summary>The exchange whose proposal carries the clock. Several at once would overshoot the mean of the clocks.</summary>
    private Exchange? _withClock;

    /// <summary>The common count of steps: the mean of the peers' counts, as far as exchanges have spread them.</summary>
    public double Clock { get; set; }

    /// <summary>The exchanges that have corrected this peer's weights.</summary>
    public long Completed { get; private set; }

    /// <summary>Whether a snapshot has had a number that is not finite.</summary>
    public bool IsBroken { get; private set; }

    /// <summary>Whether no exchange has come about since <see cref="LoseTouch"/>.</summary>
    public bool HasLostTouch { get; private set; }

    /// <summary>Whether the reply to a proposal may still move the clock.</summary>
    public bool IsClockProposed => _withClock is not null;

    /// <summary>Whether this peer keeps its weights and its clock, so that only its partners move.</summary>
    public bool IsAnchor { get; set; }

    /// <summary>Whether this peer keeps its weights in an exchange with a partner, so that only the partner moves.</summary>
    public Func<string, bool> Leads { get; set; } = _ => false;

    /// <summary>Whether the partner does so. This peer then takes the partner's weights.</summary>
    public Func<string, bool> Follows { get; set; } = _ => false;

    /// <summary>The seconds within which an exchange with a partner is brisk.</summary>
    public Func<string, double> Brisk { get; set; } = _ => double.PositiveInfinity;

    /// <summary>Told of each proposal that found its fragment busy.</summary>
    public Action Declined { get; set; } = () => { };

    /// <summary>The fragment's turn: the larger, the more recently it was mixed.</summary>
    public long[] Turns { get; } = new long[mirror.Fragments.Mixed];

    /// <summary>The own proposals that have no reply yet.</summary>
    public int Unanswered => _open.Values.Count(exchange => !exchange.IsAccepted);

    /// <summary>Whether fewer exchanges with a partner are open than its link takes, and than <paramref name="most"/>.</summary>
    public bool HasRoomWith(string partner, int most) =>
        _open.Values.Count(exchange => exchange.Partner == partner) < Math.Min(most, _windows.GetValueOrDefault(partner, FirstWindow));

    /// <summary>Proposes the exchange of a free fragment.</summary>
    public void Propose(string partner, int fragment, long id)
    {
        Exchange exchange = Open(partner, fragment, id, isInitiator: true);
        if (!IsAnchor)
            _withClock ??= exchange;
        if (!links.TrySend(partner, new(PeerMessageKind.Propose, fragment, id, _withClock == exchange ? Clock : double.NaN)))
            Close(exchange);
    }

    /// <summary>Answers a proposal. The clocks move to their mean, also where the fragment is busy.</summary>
    public void Consider(string partner, in PeerMessage proposal, bool isWilling)
    {
        double shift = isWilling && !IsAnchor && double.IsFinite(proposal.Clock) ? (proposal.Clock - Clock) / 2 : 0;
        Clock += shift;
        bool accepts = isWilling && proposal.Fragment < Turns.Length && mirror.IsFree(proposal.Fragment);
        links.TrySend(
            partner,
            proposal with
            {
                Kind = accepts ? PeerMessageKind.Accept : PeerMessageKind.Decline,
                Clock = isWilling ? -shift : double.NaN,
            }
        );
        if (accepts)
            TakeSnapshot(Open(partner, proposal.Fragment, proposal.Id, isInitiator: false));
    }

    /// <summary>Takes any later message of an exchange.</summary>
    public void Receive(string partner, in PeerMessage message, ReadOnlySpan<byte> bytes)
    {
        if (!_open.TryGetValue(message.Fragment, out Exchange? exchange) || exchange.Partner != partner || exchange.Id != message.Id)
        {
            if (message.Kind == PeerMessageKind.Accept)
                links.TrySend(partner, new(PeerMessageKind.Decline, message.Fragment, message.Id));
            return;
        }
        if (exchange == _withClock)
            (Clock, _withClock) = (Clock + (double.IsFinite(message.Clock) ? message.Clock : 0), null);
        bool hasCode = GridCode.IsValid(bytes, mirror.Fragments[exchange.Fragment].Count);
        switch (message.Kind)
        {
            case PeerMessageKind.Accept when exchange is { IsInitiator: true, IsAccepted: false }:
                TakeSnapshot(exchange);
                break;
            case PeerMessageKind.Offer when hasCode && exchange is { IsInitiator: false, Offer: null }:
                exchange.Offer = ArrayPool<byte>.Shared.Rent(bytes.Length);
                bytes.CopyTo(exchange.Offer);
                if (exchange.HasSnapshot)
                    Answer(exchange);
                break;
            case PeerMessageKind.Answer when hasCode && exchange is { IsInitiator: true, HasSnapshot: true }:
                Apply(exchange, bytes);
                break;
            default:
                Close(exchange);
                // A peer that is willing, but busy, has moved its clock.
                if (!exchange.IsAccepted && double.IsFinite(message.Clock))
                    Declined();
                break;
        }
    }

    /// <summary>Gives up the exchanges that have taken too long, and those with some partners.</summary>
    public void Abandon(Func<string, bool> isAbandoned)
    {
        foreach (
            Exchange exchange in _open
                .Values.Where(each => isAbandoned(each.Partner) || mirror.Now > each.OpenedAt + Timeouts.PeerExchange.TotalSeconds)
                .ToArray()
        )
            Abandon(exchange);
    }

    /// <summary>Gives up all exchanges after a pause. A later one is answered only after all that a partner has sent meanwhile.</summary>
    public void LoseTouch()
    {
        Abandon(_ => true);
        HasLostTouch = true;
    }

    /// <summary>The weights were replaced by finite ones.</summary>
    public void Restart(double clock)
    {
        (Clock, IsBroken, HasLostTouch) = (clock, false, false);
        ForgetTrail();
    }

    /// <inheritdoc cref="TrailingAverage.Clear"/>
    public void ForgetTrail() => trail.Clear();

    private Exchange Open(string partner, int fragment, long id, bool isInitiator)
    {
        mirror.TryHold(fragment);
        return _open[fragment] = new(partner, fragment, id, isInitiator, mirror.Now);
    }

    private void TakeSnapshot(Exchange exchange)
    {
        exchange.IsAccepted = true;
        mirror.Order(DriverOrder.Copy, exchange.Fragment, () => HasSnapshot(exchange));
    }

    private void HasSnapshot(Exchange exchange)
    {
        exchange.HasSnapshot = true;
        if (_open.GetValueOrDefault(exchange.Fragment) != exchange)
            mirror.Release(exchange.Fragment);
        else if (exchange.IsInitiator)
            Offer(exchange);
        else if (exchange.Offer is not null)
            Answer(exchange);
    }

    private void Offer(Exchange exchange)
    {
        Span<float> s = mirror[exchange.Fragment];
        byte[] rented = ArrayPool<byte>.Shared.Rent(GridCode.Bytes(s.Length));
        Span<byte> code = rented.AsSpan(0, GridCode.Bytes(s.Length));
        IsBroken |= !GridCode.TryOffer(s, exchange.Id, code);
        if (IsBroken || !links.TrySend(exchange.Partner, new(PeerMessageKind.Offer, exchange.Fragment, exchange.Id), code))
            Abandon(exchange);
        ArrayPool<byte>.Shared.Return(rented);
    }

    private void Answer(Exchange exchange)
    {
        Span<float> s = mirror[exchange.Fragment];
        Span<byte> code = exchange.Offer.AsSpan(0, GridCode.Bytes(s.Length));
        IsBroken |= !GridCode.TryAnswer(s, exchange.Id, code);
        if (IsBroken || !links.TrySend(exchange.Partner, new(PeerMessageKind.Answer, exchange.Fragment, exchange.Id), code))
            Abandon(exchange);
        else
            Apply(exchange, code);
    }

    private void Apply(Exchange exchange, ReadOnlySpan<byte> answer)
    {
        int fragment = exchange.Fragment;
        HasLostTouch = false;
        Widen(exchange.Partner, mirror.Now - exchange.OpenedAt <= Brisk(exchange.Partner) ? 1 : -1);
        if (!IsAnchor && !Leads(exchange.Partner))
        {
            float sign = exchange.IsInitiator ? -1 : 1;
            if (Follows(exchange.Partner))
                trail.Follow(fragment, mirror[fragment], answer, sign);
            else
                trail.Correct(fragment, mirror[fragment], answer, sign / 2);
            Turns[fragment] = ++Completed;
            mirror.Order(DriverOrder.Add, fragment, () => mirror.Release(fragment));
        }
        Close(exchange);
    }

    private void Widen(string partner, int by) =>
        _windows[partner] = Math.Clamp(_windows.GetValueOrDefault(partner, FirstWindow) + by, LeastWindow, FirstWindow + Turns.Length);

    private void Abandon(Exchange exchange)
    {
        if (exchange.HasSnapshot)
            Widen(exchange.Partner, -1);
        links.TrySend(exchange.Partner, new(PeerMessageKind.Decline, exchange.Fragment, exchange.Id));
        Close(exchange);
    }

    /// <summary>Ends an exchange. A fragment that the driver still works on is released when the driver is done.</summary>
    private void Close(Exchange exchange)
    {
        _open.Remove(exchange.Fragment);
        if (exchange == _withClock)
            _withClock = null;
        if (exchange.Offer is { } rented)
            ArrayPool<byte>.Shared.Return(rented);
        if (!mirror.IsOrdered(exchange.Fragment))
            mirror.Release(exchange.Fragment);
    }

    private sealed class Exchange(string partner, int fragment, long id, bool isInitiator, double openedAt)
    {
        public string Partner => partner;

        public int Fragment => fragment;

        public long Id => id;

        public bool IsInitiator => isInitiator;

        public double OpenedAt => openedAt;

        public bool IsAccepted { get; set; }

        public bool HasSnapshot { get; set; }

        public byte[]? Offer { get; set; }
    }
}
