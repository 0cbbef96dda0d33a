using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>All pairs.</summary>
[Choice("complete", "every node joined to every other")]
internal sealed class Complete : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["complete:16", "complete:64"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(2, n => Of(0, n));

    /// <summary>All pairs of the nodes from one number up to another, which is left out.</summary>
    public static IEnumerable<Edge> Of(int from, int to)
    {
        for (int i = from; i < to; i++)
            for (int j = i + 1; j < to; j++) yield return new(i, j);
    }
}
