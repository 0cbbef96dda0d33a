using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>Says which of a node's links may offer an exchange next.</summary>
internal static class OfferTurns
{
    /// <summary>
    /// Offers that are under way together do not see each other, and each moves the node half of the way to a neighbour. More than
    /// two would overshoot, whenever the ticks of many links come at once. An offer that had to be repeated does not count.
    /// </summary>
    private const int MostOffers = 2;

    /// <summary>Stands for the oldest open exchange where there is none.</summary>
    public static (double Time, int Peer) NoneOpen => (double.PositiveInfinity, 0);

    /// <summary>Of the links with a waiting tick, the one that has offered longest ago, if there is room; and the oldest open exchange.</summary>
    public static (Link? Next, (double Time, int Peer) OldestOpen) Of(Dictionary<int, Link>.ValueCollection links, bool isExclusive)
    {
        (Link? next, int offers, (double Time, int Peer) oldest) = (null, 0, NoneOpen);
        foreach (Link link in links)
        {
            if (link.OpenSince < oldest.Time)
                oldest = (link.OpenSince, link.Peer);
            if (link.IsInFlight)
                offers +=
                    isExclusive ? MostOffers
                    : link.Resends == 0 ? 1
                    : 0;
            else if (link.Backlog > 0 && (next is null || link.SentAt < next.SentAt))
                next = link;
        }
        return (offers < MostOffers ? next : null, oldest);
    }
}
