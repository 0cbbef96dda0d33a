using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The grid with d sides of two nodes.</summary>
[Choice("hypercube", "2^d nodes, joined if their numbers differ in one bit")]
internal sealed class Hypercube : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["hypercube:4", "hypercube:6"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => Grid.Of(Sides(given), wrap: false);

    /// <summary>As many sides as the size says.</summary>
    public static int[] Sides(GraphArguments given) =>
        given.Size(1, $"{given.Name}:4") is int d and <= 26 ? [.. Enumerable.Repeat(2, d)] : throw given.WrongSize("a dimension from 1 to 26");
}
