using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The complete bipartite graph; the first a nodes are one side.</summary>
[Choice("bipartite", "each of a nodes joined to each of b others")]
internal sealed class Bipartite : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["bipartite:8x8", "bipartite:32x32"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        (int a, int b) = given.Pair(1, 1, "two sizes such as bipartite:3x5");
        return (a + b, from i in Enumerable.Range(0, a) from j in Enumerable.Range(a, b) select new Edge(i, j));
    }
}
