using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>A complete graph on the first ⌊n/2⌋ nodes, and the rest a path that hangs on its last node.</summary>
[Choice("lollipop", "a complete graph of half the nodes, with a path of the others")]
internal sealed class Lollipop : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["lollipop:16", "lollipop:64"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) =>
        given.Sized(2, n => Complete.Of(0, n / 2).Concat(PathGraph.Of(n).Skip(n / 2 - 1)));
}
