using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>0–1–…–(n−1).</summary>
[Choice("path", "nodes in a line")]
internal sealed class PathGraph : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["path:16", "path:64"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(2, Of);

    public static IEnumerable<Edge> Of(int n) => Enumerable.Range(0, n - 1).Select(i => new Edge(i, i + 1));
}
