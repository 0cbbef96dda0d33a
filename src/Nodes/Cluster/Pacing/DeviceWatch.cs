using Gossip.Nodes.Cluster.Node;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>
/// Speaks for nodes whose gossip actor is blocked in a call to its device. A kernel that hangs may fill its card, and then holds up the
/// rows' stream too. Such an actor can neither report the hang, nor tell its neighbours that the link is not to blame.
/// </summary>
/// <param name="nodes">The nodes of the process, in the order of their actors.</param>
/// <param name="ticker">Checks on these actors.</param>
internal sealed class DeviceWatch(IReadOnlyList<LiveNode> nodes, Ticker ticker)
{
    /// <summary>The places of the nodes whose rows are on a device, by their numbers.</summary>
    private readonly Dictionary<int, int> _places = nodes
        .Index()
        .Where(each => each.Item.Rows.Store is not HostRows)
        .ToDictionary(each => each.Item.Id, each => each.Index);

    private double _toldAt;

    /// <summary>The seconds for which a node's actor has not answered; 0 for a node whose rows are on the host.</summary>
    public double BlockedFor(int node) => _places.TryGetValue(node, out int place) ? ticker.WaitingAt(place) : 0;

    /// <summary>Tells the neighbours of blocked nodes the cause of their wait, as a <see cref="WaitChain"/> would.</summary>
    /// <param name="now">Seconds of the wall clock.</param>
    public void TellNeighbours(double now)
    {
        if (now < _toldAt + WaitChain.Pause)
            return;
        _toldAt = now;
        foreach (LiveNode node in _places.Values.Select(place => nodes[place]).Where(node => BlockedFor(node.Id) > WaitChain.Pause))
        {
            WaitCause cause = new(WaitKind.Gradient, node.Id);
            foreach (Neighbour peer in node.Epoch.Admitted.NeighboursOf(node.Id))
                node.Post.Send(cause.ToHeader(node.Id, peer.Node), []);
        }
    }
}
