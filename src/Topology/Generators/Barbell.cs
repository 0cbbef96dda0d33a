using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>Two complete graphs on n/2 nodes each, and one edge from the last node of the first to the first of the second.</summary>
[Choice("barbell", "two complete graphs joined by one edge")]
internal sealed class Barbell : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["barbell:16", "barbell:64"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(2, n => n % 2 == 0
        ? Complete.Of(0, n / 2).Concat(Complete.Of(n / 2, n)).Append(new(n / 2 - 1, n / 2))
        : throw given.WrongSize("an even number of nodes, half in each bell"));
}
