using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>
/// Watts and Strogatz (1998): a ring whose nodes know their k nearest, each edge rewired at its far end with
/// probability p. Redrawn up to 20 times until connected; then parts of the last drawing are joined by random edges.
/// </summary>
[Choice("small-world", "a ring with k neighbours each, edges rewired with probability p (Watts and Strogatz, 1998)")]
internal sealed class SmallWorld : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["small-world:16,k=4,p=0.1", "small-world:64,k=4,p=0.1"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(3, n =>
    {
        int k = given.Whole("k", 2, n - 1);
        return k % 2 == 0 ? Of(n, k, given.Number("p", 1, zero: true), given.Seed) : throw given.Wrong($"k={k}", "an even number of neighbours");
    }, ",k=4,p=0.1");

    private static List<Edge> Of(int n, int k, double p, ulong seed) => RandomGraphs.Connected(n, seed,
        (ref Draws draws) => Draw(n, k, p, ref draws), RandomGraphs.Join(n));

    private static List<Edge> Draw(int n, int k, double p, ref Draws draws)
    {
        List<Edge> edges = [];
        int[] degrees = new int[n];
        for (int step = 1; step <= k / 2; step++)
            for (int i = 0; i < n; i++) edges.Add(Edge.Between(i, (i + step) % n));
        Array.Fill(degrees, k);
        HashSet<Edge> present = [.. edges];
        for (int e = 0; e < edges.Count; e++)
        {
            int i = e % n;
            // a node that already knows everybody has nowhere to move its edge
            if (draws.Uniform() >= p || degrees[i] == n - 1) continue;
            int far = edges[e].I == i ? edges[e].J : edges[e].I, target;
            do target = draws.Below(n); while (target == i || present.Contains(Edge.Between(i, target)));
            present.Remove(edges[e]);
            edges[e] = Edge.Between(i, target);
            present.Add(edges[e]);
            degrees[far]--;
            degrees[target]++;
        }
        return edges;
    }
}
