using Gossip.Nodes.Engines.Machines;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>What the links of a node ask of the unit of time. Figures are in seconds.</summary>
/// <param name="Need">The unit in which they deliver their exchanges.</param>
/// <param name="Load">Their exchanges in a unit.</param>
/// <param name="IsUnmeasured">Whether one of them has yet to time its first exchange, or the node to begin. The unit of the start then holds.</param>
internal sealed record LinkFigures(double Need, NodeLoad Load, bool IsUnmeasured)
{
    public static LinkFigures Unmeasured { get; } = new(0, default, true);

    /// <summary>The link that asks for most; null without links.</summary>
    public SlowLink? Slowest { get; init; }
}

/// <summary>The link to a peer, with the seconds of an exchange on it.</summary>
internal sealed record SlowLink(int Peer, double Seconds);

/// <summary>Finds the unit of time in which a node's links can deliver their exchanges, from how long these have taken lately.</summary>
internal sealed class LinkWatch(LiveNode node)
{
    /// <summary>Seconds of a round trip that are the waking of threads, and no delay of a link.</summary>
    private const double Waking = 0.0005;

    /// <summary>A link that sets the unit is timed again after so many units, but not within a second. It may have healed.</summary>
    private const double TimedEvery = 2;

    /// <summary>Looks at all links in use, and begins an exchange on one that has to be timed again.</summary>
    /// <param name="clock">The clock of the process.</param>
    /// <param name="time">The method's time.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public LinkFigures Look(MethodClock clock, double time, double now)
    {
        NodeLoad load = new(node.Epoch.Chi1);
        (double Need, SlowLink? Link) most = (0, null);
        double planned = 0;
        bool isUnmeasured = !node.WantsExchanges && node.Epoch.Has(node.Id);
        // Where a node exchanges less than once in a unit, delays only have to be short beside the time between its exchanges.
        double density = Math.Min(1, node.Links.Sum(node.Rate));
        foreach (Link link in node.Links)
        {
            double rate = node.Rate(link);
            load = load.With(rate, link.Initiates ? link.Typical : link.Shared);
            if (rate == 0 || !link.Initiates)
                continue;
            double need = density * OfLink(link.Typical, rate);
            if (need > most.Need)
                most = (need, new(link.Peer, link.Typical));
            planned += rate * link.Typical;
            isUnmeasured |= link.Typical == 0 && (link.IsInFlight || node.Exchanges == 0);
            bool isIdle = link is { IsInFlight: false, Backlog: 0 } && time - link.UsedAt > TimedEvery && now - link.SentAt > 1;
            if (isIdle && clock.IsRunning && 2 * need > clock.Unit)
                node.Tick(link.Peer, time, now);
        }
        // The node's offers take turns, so a unit must have room for all of them.
        return new(Math.Max(most.Need, planned), load, isUnmeasured) { Slowest = most.Link };
    }

    /// <summary>The unit that a link needs. It has one exchange under way at a time, and should not be busy for more than half of the time.</summary>
    /// <param name="roundTrip">The seconds of an exchange.</param>
    /// <param name="rate">Its exchanges in a unit.</param>
    private static double OfLink(double roundTrip, double rate) =>
        Math.Max(UnitRule.RoundTrips * (roundTrip - Waking), 2 * roundTrip * Math.Max(1, rate));
}
