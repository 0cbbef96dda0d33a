using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>It has ah + 1 groups. Port s of group c leads to group c + s + 1, and router ⌊s/h⌋ has that port.</summary>
[Choice("dragonfly", "complete groups of a routers with h global links each; every two groups are joined once (Kim et al., 2008)")]
internal sealed class Dragonfly : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["dragonfly:4x1", "dragonfly:4x4"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        (int a, int h) = given.Pair(1, 1, "the routers of a group and the global links of each, such as dragonfly:4x2");
        int ports = a * h, groups = ports + 1;
        Capacity.Require((long)groups * a, GraphFile.NumbersEach, given.Place);
        return (groups * a, Enumerable.Range(0, groups).SelectMany(c => Complete.Of(c * a, c * a + a)
            .Concat(Enumerable.Range(0, ports - c).Select(s => new Edge(c * a + s / h, (c + s + 1) * a + (ports - 1 - s) / h)))));
    }
}
