using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The edge between the first two nodes of each clique is turned to the last node of the clique before.</summary>
[Choice("caveman", "l cliques of k nodes in a ring (Watts, 1999)")]
internal sealed class Caveman : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["caveman:4x4", "caveman:8x8"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        (int cliques, int k) = given.Pair(2, 3, "at least 2 cliques of at least 3 nodes, such as caveman:4x4");
        int n = cliques * k;
        return (n, Enumerable.Range(0, cliques).SelectMany(c => Complete.Of(c * k, c * k + k).Skip(1).Append(Edge.Between(c * k, (c == 0 ? n : c * k) - 1))));
    }
}
