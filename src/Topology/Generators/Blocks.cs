using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The planted partition: l blocks of s consecutive nodes. It is made connected as <see cref="ErdosRenyi"/> is.</summary>
[Choice("blocks", "groups of nodes; pairs are joined with probability p within a group, q between groups")]
internal sealed class Blocks : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["blocks:2x8,p=0.6,q=0.05", "blocks:4x16,p=0.3,q=0.01"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        (int blocks, int size) = given.Pair(1, 1, "the number of blocks and their size, such as blocks:4x16");
        (int n, double p, double q) = (blocks * size, given.Number("p", 1, usual: 0.3), given.Number("q", 1, usual: 0.01));
        return (n, RandomGraphs.Connected(n, given.Seed, Draw, RandomGraphs.Join(n)));

        List<Edge> Draw(ref Draws draws)
        {
            List<Edge> edges = ErdosRenyi.Draw(n, q, ref draws).FindAll(e => e.I / size != e.J / size);
            for (int first = 0; first < n; first += size)
                foreach (Edge e in ErdosRenyi.Draw(size, p, ref draws)) edges.Add(new(first + e.I, first + e.J));
            return edges;
        }
    }
}
