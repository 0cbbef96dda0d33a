using System.Runtime.CompilerServices;
using Gossip.Core.Messages;
using Gossip.Nodes.Cluster.Node;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>
/// Times the links of a node that its exchanges do not: all at the start, and then those that are rarely or never used.
/// A measurement is a chain of probes, each sent when the last has come back. Two short ones give the round trip.
/// For a large model, two long ones follow, from which the time of a whole exchange is extrapolated.
/// </summary>
/// <param name="node">The node. It probes the links to higher numbers, and echoes the probes of others.</param>
internal sealed class LinkProbes(LiveNode node)
{
    /// <summary>Probes take at most this share of the bytes of all exchanges, beyond <see cref="FirstMeasurements"/>.</summary>
    private const double Share = 0.05;

    /// <summary>A node may take so many measurements before it has exchanged anything.</summary>
    private const int FirstMeasurements = 16;

    /// <summary>What the headers of a message are taken to weigh, in numbers.</summary>
    private const int Headers = 8;

    /// <summary>From so many numbers in a message on, bandwidth counts. A long probe has half as many, or an eighth of a message.</summary>
    private const int Large = 4096;

    /// <summary>A link in use is probed when no exchange has timed it for so many seconds, and four round trips.</summary>
    private const double Idle = 3;

    /// <summary>The least seconds between two measurements of a link.</summary>
    private const double Pause = 1;

    private const double LeastPatience = 0.5;
    private const double MostPatience = 30;

    private readonly ConditionalWeakTable<Link, State> _states = [];
    private double _credit = double.PositiveInfinity;
    private double _creditedExchanges;
    private double _exchangedAt;

    /// <summary>The seconds of a short message there and back; NaN where that is not known.</summary>
    public double RoundTripOf(Link link) =>
        link.MessageLength >= Large ? StateOf(link).RoundTrip
        : link.IsTimed ? link.Typical
        : double.NaN;

    /// <summary>The numbers that a link carries in a second, averaged over both directions; NaN where that is not known.</summary>
    public double BandwidthOf(Link link) =>
        link.IsTimed && link.Typical - RoundTripOf(link) is > 0 and var seconds ? 2 * link.MessageLength / seconds : double.NaN;

    /// <summary>Begins the measurements that are due and that there is credit for, the longest overdue first.</summary>
    /// <param name="now">Seconds of the wall clock.</param>
    public void SendDue(double now)
    {
        if (node.Links.FirstOrDefault() is not { } any)
            return;
        // Both ends count an exchange, so each earns half of its share.
        double earned = Share / 2 * (node.Exchanges - _creditedExchanges) * (Headers + any.MessageLength);
        _credit = Math.Min(_credit + earned, FirstMeasurements * CostOf(any, isWhole: true));
        if (earned > 0 || node.Awaited is null)
            _exchangedAt = now;
        _creditedExchanges = node.Exchanges;
        // A dead link stops all exchanges, and with them the credit that would find it.
        bool isStalled = now > _exchangedAt + Idle;
        while ((HasCredit() || isStalled) && Next(now) is { } link)
        {
            State state = StateOf(link);
            // A link that stays silent must not look as good as it was.
            if (state.Misses > 1)
                link.AddDuration(Math.Max(link.Typical, Math.Min(MostPatience, now - state.SentAt)));
            state.Misses++;
            bool isWhole = link.MessageLength >= Large && NeedsTiming(link, now) && HasCredit();
            _credit = Math.Max(0, _credit - CostOf(link, isWhole));
            Send(link, following: isWhole ? 3UL : 1, length: 0, now);
        }

        bool HasCredit() => _credit >= CostOf(any, isWhole: true);
    }

    /// <summary>Takes a probe or an echo.</summary>
    public void Receive(in EdgeHeader header, MessageBuffer vector, double now)
    {
        int peer = header.From;
        Link? link = node.Links.FirstOrDefault(each => each.Peer == peer);
        if (header.Kind == EdgeMessageKind.Probe)
        {
            node.Post.Share(header with { Kind = EdgeMessageKind.Echo, From = node.Id, To = peer }, vector);
            return;
        }
        double seconds = now - header.SentAt;
        if (link is null || !(seconds > 0) || header.ProbesToFollow > 3)
            return;
        State state = StateOf(link);
        (state.Misses, state.DueAt) = (0, now + Pause);
        if (vector.Length == 0)
            state.Take(seconds);
        if (link.MessageLength < Large || (vector.Length > 0 && state.IsBehindExchange))
            link.Time(seconds, now);
        else if (vector.Length > 0 && state.RoundTrip is >= 0 and var trip)
            link.Time(seconds + Math.Max(0, seconds - trip) * (link.MessageLength - vector.Length) / vector.Length, now);
        if (header.ProbesToFollow > 0)
            Send(link, header.ProbesToFollow - 1, header.ProbesToFollow == 2 || vector.Length > 0 ? LongLength(link) : 0, now);
    }

    private static int LongLength(Link link) => link.MessageLength < Large ? 0 : Math.Max(Large / 2, link.MessageLength / 8);

    private static double CostOf(Link link, bool isWhole) =>
        2 * Headers + (isWhole && link.MessageLength >= Large ? 2 * (Headers + LongLength(link)) : 0);

    private State StateOf(Link link) => _states.GetOrCreateValue(link);

    private bool NeedsTiming(Link link, double now) =>
        !link.IsTimed || now - link.TimedAt > (node.Rate(link) == 0 ? Pause : Idle + 4 * link.Typical);

    private Link? Next(double now)
    {
        (Link? next, double dueAt) = (null, now);
        foreach (Link link in node.Links)
        {
            // Exchanges of a large model do not tell the round trip from the bandwidth.
            bool isWanted = link.Initiates && (link.MessageLength >= Large || NeedsTiming(link, now));
            if (isWanted && StateOf(link).DueAt < dueAt)
                (next, dueAt) = (link, StateOf(link).DueAt);
        }
        return next;
    }

    private void Send(Link link, ulong following, int length, double now)
    {
        State state = StateOf(link);
        double patience = Math.Max(LeastPatience, 4 * link.Typical) * (length > 0 ? 8 : Math.Pow(2, Math.Max(0, state.Misses - 1)));
        (state.SentAt, state.DueAt) = (now, now + Math.Min(MostPatience, patience));
        state.IsBehindExchange = link.IsInFlight;
        EdgeHeader header = new(EdgeMessageKind.Probe, node.Id, link.Peer, 0, 0, 0, double.NaN, 0)
        {
            ProbesToFollow = following,
            SentAt = now,
        };
        using MessageBuffer zeros = MessagePool.Shared.Rent(length, node.SendsSingle);
        zeros.Bytes.Clear();
        node.Post.Share(header, zeros);
    }

    /// <summary>Where the probes of a link stand. Times are in seconds of the wall clock.</summary>
    private sealed class State
    {
        private double _last = double.PositiveInfinity;

        /// <summary>The shorter of the last two short probes; NaN before the first.</summary>
        public double RoundTrip { get; private set; } = double.NaN;

        public double SentAt { get; set; }

        /// <summary>Whether the last probe had to wait for a whole exchange, so that its time is about that of one already.</summary>
        public bool IsBehindExchange { get; set; }

        /// <summary>When the next measurement may begin.</summary>
        public double DueAt { get; set; } = double.NegativeInfinity;

        /// <summary>The measurements that have begun since the last echo.</summary>
        public int Misses { get; set; }

        public void Take(double seconds) => (RoundTrip, _last) = (Math.Min(_last, seconds), seconds);
    }
}
