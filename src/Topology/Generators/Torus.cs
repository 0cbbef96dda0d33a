using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The grid with opposite faces joined; a side of two nodes has one edge, not two.</summary>
[Choice("torus", "a grid with opposite faces joined")]
internal sealed class Torus : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["torus:4x4", "torus:8x8"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => Grid.Of(given.Sides(), wrap: true);
}
