using Gossip.Methods.Messages;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>The links of a live node, one to each neighbour.</summary>
/// <param name="id">The node's number.</param>
/// <param name="post">Takes its messages.</param>
/// <param name="firstRoundTrip">The seconds that a round trip is taken to last until one is measured.</param>
internal sealed class NodeLinks(int id, IMessageSender post, double firstRoundTrip) : IDisposable
{
    private readonly Dictionary<int, Link> _links = [];

    public IReadOnlyCollection<Link> All => _links.Values;

    /// <summary>Those whose ends have yet to agree on a rate.</summary>
    public IEnumerable<Link> Unrated => All.Where(link => link.Rate is null);

    public Link this[int peer] => _links[peer];

    /// <summary>Null for a node that is no neighbour.</summary>
    public Link? Find(int peer) => _links.GetValueOrDefault(peer);

    /// <summary>Makes the links of an epoch. Those that stay keep their timings.</summary>
    public void BeginEra(MembershipView epoch, ulong era, LiveRows rows)
    {
        Graph graph = epoch.Rated.Graph;
        foreach (Link link in All.Where(link => graph.IndexOf(id, link.Peer) < 0).ToList())
        {
            _links.Remove(link.Peer);
            link.Dispose();
        }
        int length = LiveExchange.LengthOf(rows.Method.Compression, epoch.Kernel.Dimension);
        Coder? coder = rows.Method.Compression?.Coder;
        foreach (Neighbour peer in graph.NeighboursOf(id))
        {
            if (!_links.TryGetValue(peer.Node, out Link? link))
                link = _links[peer.Node] = new(id, peer.Node, length, post, firstRoundTrip)
                {
                    Coded = coder is null ? null : rows.Store.NewEdge(coder),
                };
            bool isAdmitted = epoch.Admitted.IndexOf(id, peer.Node) >= 0;
            link.BeginEra(epoch.Id, era, isAdmitted ? epoch.Rated.Rates[peer.Edge] : null);
        }
    }

    public void Dispose()
    {
        foreach (Link link in All)
            link.Dispose();
    }
}
