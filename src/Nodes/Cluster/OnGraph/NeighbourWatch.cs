using System.Collections.Concurrent;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>Finds the neighbouring processes that have died or hang. A living one sends a sign of life at least once a second.</summary>
internal sealed class NeighbourWatch
{
    /// <summary>A process that has not looked for so many seconds was stopped itself, and cannot judge the others' silence.</summary>
    private const double Asleep = 1;

    private readonly Transport _lane;
    private readonly ConcurrentDictionary<PeerAddress, double> _closedAt = [];
    private Dictionary<(PeerAddress Lane, uint Life), (long Bytes, double At)> _heard = [];
    private double _lookedAt;
    private double _wokeAt;

    public NeighbourWatch(Transport lane)
    {
        _lane = lane;
        lane.Refused += refusal =>
        {
            if (refusal is { Cause: RefusalCause.Lost, Peer: { } closed })
                _closedAt[closed] = lane.Platform.Seconds();
        };
        // The next call may come only after seconds, if calls have failed before.
        lane.ConnectionChanged += (peer, isConnected) =>
        {
            if (!isConnected)
                _closedAt[peer] = lane.Platform.Seconds();
        };
    }

    /// <summary>To be called several times a second. Returns the neighbours that are suspected, and whether their connections are closed.</summary>
    public Dictionary<PeerAddress, bool> Look(IEnumerable<(PeerAddress Lane, uint Life)> neighbours)
    {
        double now = _lane.Platform.Seconds();
        if (now > _lookedAt + Asleep)
            (_heard, _wokeAt) = ([], now);
        Dictionary<PeerAddress, long> received = _lane.Peers.ToDictionary(peer => peer.Peer, peer => peer.BytesReceived);
        (_heard, _lookedAt) = (neighbours.Distinct().ToDictionary(life => life, LastHeard), now);
        Dictionary<PeerAddress, bool> suspects = [];
        foreach (((PeerAddress lane, _), (_, double heardAt)) in _heard)
        {
            // A process that wakes finds that the others have hung up on it.
            double since = Math.Max(heardAt - ClusterListener.Period.TotalSeconds, _wokeAt + Asleep);
            bool isClosed = !_lane.Connect(lane) && _closedAt.GetValueOrDefault(lane) > since;
            if (isClosed || now > heardAt + Timeouts.SilentNeighbour.TotalSeconds)
                suspects[lane] = isClosed;
            // If only the link is cut, a new call finds a way through another process.
            if (now > heardAt + Timeouts.SilentNeighbour.TotalSeconds)
                _lane.CallAgain(lane);
        }
        return suspects;

        (long, double) LastHeard((PeerAddress Lane, uint) life) =>
            _heard.TryGetValue(life, out (long Bytes, double At) last) && last.Bytes == received.GetValueOrDefault(life.Lane)
                ? last
                : (received.GetValueOrDefault(life.Lane), now);
    }
}
