using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The ring 0…4, spokes i to i+5, and the star 5, 7, 9, 6, 8.</summary>
[Choice("petersen", "Petersen's graph of ten nodes")]
internal sealed class Petersen : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["petersen"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        given.NoSize();
        return (10, Enumerable.Range(0, 5).SelectMany(i => new[] { Edge.Between(i, (i + 1) % 5), new Edge(i, i + 5), Edge.Between(i + 5, (i + 2) % 5 + 5) }));
    }
}
