using System.Collections.Immutable;
using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>
/// Switches hold no data, so the nodes are the hosts and every pair is an edge. An exchange takes 2 hops under one switch, 4 within a pod and 6 between pods.
/// With <c>switches</c> it is the graph of the 5k²/4 switches instead: the cores, then each pod with its aggregation and edge switches.
/// </summary>
[Choice("fat-tree", "the k³/4 hosts of a data centre; an exchange takes 2, 4 or 6 hops (Al-Fares et al., 2008)")]
internal sealed class FatTree : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["fat-tree:4", "fat-tree:6"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        int h = Half(given), k = 2 * h;
        bool isOfHosts = !given.Flag("switches");
        if (isOfHosts) Capacity.Require((long)k * h * h, GraphFile.NumbersEach / 2L * k * h * h, given.Place);
        return isOfHosts ? (k * h * h, Complete.Of(0, k * h * h)) : (h * h + k * k,
            from pod in Enumerable.Range(0, k)
            from i in Enumerable.Range(0, h)
            from j in Enumerable.Range(0, h)
            let first = h * h + pod * k
            from other in (int[])[first + h + j, i * h + j]
            select Edge.Between(first + i, other));
    }

    public override GraphFile Make(GraphArguments given)
    {
        GraphFile file = base.Make(given);
        if (given.Flag("switches")) return file;
        int h = Half(given);
        ImmutableArray<double> hops = [.. file.Graph.Edges.Select(e => e.I / h == e.J / h ? 2.0 : e.I / (h * h) == e.J / (h * h) ? 4 : 6)];
        return file with { Costs = hops, Times = hops, TimesAreCosts = true };
    }

    private static int Half(GraphArguments given) =>
        given.Size(2, "fat-tree:4") is int k and <= 1000 && k % 2 == 0 ? k / 2 : throw given.WrongSize("an even number of ports up to 1000, such as fat-tree:4");
}
