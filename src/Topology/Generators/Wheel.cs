using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>A star whose leaves form a ring.</summary>
[Choice("wheel", "node 0 joined to a ring of the others")]
internal sealed class Wheel : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["wheel:16", "wheel:64"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) =>
        given.Sized(4, n => Star.Of(n).Concat(Ring.Of(n - 1).Select(e => new Edge(e.I + 1, e.J + 1))));
}
