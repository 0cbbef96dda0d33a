using Gossip.Methods.Linear;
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

/// <summary>A link as one of its ends sees it.</summary>
/// <param name="Peer">The other end.</param>
/// <param name="Rate">Its exchanges in a unit.</param>
/// <param name="Seconds">The time of an exchange.</param>
/// <param name="Initiates">Whether this end makes the offers.</param>
internal readonly record struct LinkUse(int Peer, double Rate, double Seconds, bool Initiates);

/// <summary>Finds the unit of time in which a node's links can deliver their exchanges, from how long these have taken lately.</summary>
internal sealed class LinkWatch(LiveNode node, DelayTolerance delays)
{
    /// <summary>Seconds of a round trip that are the waking of threads, and no delay of a link.</summary>
    private const double Waking = 0.0005;

    /// <summary>A link that sets the unit is timed again after so many units, but not within a second. It may have healed.</summary>
    private const double TimedEvery = 2;

    /// <summary>A solver leaves such rates on edges that it has no use for. They count only once they have fired.</summary>
    public const double Negligible = 1e-4;

    private readonly List<LinkUse> _uses = [];

    /// <summary>What the links of a node ask for, whether they are in use or only planned.</summary>
    public static LinkFigures FiguresOf(List<LinkUse> links, double chi1, DelayTolerance delays)
    {
        NodeLoad load = new(chi1);
        (double Need, SlowLink? Link) most = (0, null);
        (double planned, double density) = (0, DensityOf(links));
        foreach (LinkUse link in links)
        {
            load = load.With(link.Rate, link.Seconds);
            if (link.Rate == 0 || !link.Initiates)
                continue;
            double need = density * OfLink(link.Seconds, link.Rate, delays);
            if (need > most.Need)
                most = (need, new(link.Peer, link.Seconds));
            planned += link.Rate * link.Seconds;
        }
        // The node's offers take turns, so a unit must have room for all of them.
        return new(Math.Max(most.Need, planned), load, false) { Slowest = most.Link };
    }

    /// <summary>The unit that a link needs. It has one exchange under way at a time, and should not be busy for more than half of the time.</summary>
    /// <param name="roundTrip">The seconds of an exchange.</param>
    /// <param name="rate">Its exchanges in a unit.</param>
    /// <param name="delays">What the method bears.</param>
    public static double OfLink(double roundTrip, double rate, DelayTolerance delays) =>
        Math.Max(delays.RoundTrips * (roundTrip - Waking), roundTrip * Math.Max(Math.Min(2, delays.RoundTrips), 2 * rate));

    /// <summary>Looks at all links in use, and begins an exchange on one that has to be timed again.</summary>
    /// <param name="clock">The clock of the process.</param>
    /// <param name="time">The method's time.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public LinkFigures Look(MethodClock clock, double time, double now)
    {
        _uses.Clear();
        foreach (Link link in node.Links)
            _uses.Add(new(link.Peer, RateOf(link), link.Initiates ? link.Typical : link.Shared, link.Initiates));
        double density = DensityOf(_uses);
        bool isUnmeasured = !node.WantsExchanges && node.Epoch.Has(node.Id);
        foreach (Link link in node.Links)
        {
            if (!link.Initiates || RateOf(link) is not (> 0 and var rate))
                continue;
            isUnmeasured |= link.Typical == 0 && (link.IsInFlight || node.Exchanges == 0);
            bool isIdle = link is { IsInFlight: false, Backlog: 0 } && time - link.UsedAt > TimedEvery && now - link.SentAt > 1;
            if (isIdle && clock.IsRunning && 2 * density * OfLink(link.Typical, rate, delays) > clock.Unit)
                node.Tick(link.Peer, time, now);
        }
        LinkFigures figures = FiguresOf(_uses, node.Epoch.Chi1, delays);
        return isUnmeasured ? figures with { IsUnmeasured = true } : figures;
    }

    /// <summary>Where a node exchanges less than once in a unit, delays only have to be short beside the time between its exchanges.</summary>
    private static double DensityOf(List<LinkUse> links) => Math.Min(1, links.Sum(link => link.Rate));

    private double RateOf(Link link) => node.Rate(link) is var rate && (rate >= Negligible || link.Sequence > 0) ? rate : 0;
}
