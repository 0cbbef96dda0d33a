using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The path closed to a circle.</summary>
[Choice("ring", "nodes in a circle")]
internal sealed class Ring : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["ring:16", "ring:64"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(2, Of);

    public static IEnumerable<Edge> Of(int n) => n > 2 ? PathGraph.Of(n).Append(new(0, n - 1)) : PathGraph.Of(n);
}
