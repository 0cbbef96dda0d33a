using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>Node 0 joined to every other.</summary>
[Choice("star", "node 0 joined to every other")]
internal sealed class Star : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["star:16", "star:64"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(2, Of);

    public static IEnumerable<Edge> Of(int n) => Enumerable.Range(1, n - 1).Select(i => new Edge(0, i));
}
