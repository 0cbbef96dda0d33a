using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>
/// G(n, p): each pair of nodes is an edge with probability p. Redrawn up to 20 times until connected; then parts of
/// the last drawing are joined by random edges. Pairs are skipped by geometric jumps, O(n + m) (Batagelj and Brandes, 2005).
/// </summary>
[Choice("erdos-renyi", "each pair joined with probability p")]
internal sealed class ErdosRenyi : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["erdos-renyi:16,p=0.3", "erdos-renyi:64,p=0.1"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(2, n => Of(n, given.Number("p", 1), given.Seed), ",p=0.1");

    private static List<Edge> Of(int n, double p, ulong seed) => RandomGraphs.Connected(n, seed,
        (ref Draws draws) => Draw(n, p, ref draws), RandomGraphs.Join(n));

    /// <summary>One drawing, connected or not.</summary>
    public static List<Edge> Draw(int n, double p, ref Draws draws)
    {
        if (p == 1) return [.. Complete.Of(0, n)];
        List<Edge> edges = [];
        double scale = 1 / Math.Log(1 - p);
        long i = -1;
        for (int j = 1; j < n;)
        {
            // pairs in the order (0,1) (0,2) (1,2) (0,3) …; a jump longer than all of them ends the drawing
            i += 1 + (long)Math.Min(Math.Log(draws.Uniform()) * scale, long.MaxValue / 4);
            while (j < n && i >= j) i -= j++;
            if (j < n) edges.Add(new((int)i, j));
        }
        return edges;
    }
}
