using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>A star of k + 1 nodes; then each new node joins k different old ones, drawn in proportion to their degrees. It has k(n − k) edges.</summary>
[Choice("scale-free", "each new node joins k old ones, drawn by their degree (Barabási and Albert, 1999)")]
internal sealed class ScaleFree : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["scale-free:16,k=2", "scale-free:64,k=2"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(2, n => Of(n, given.Whole("k", 1, n - 1, usual: Math.Min(2, n - 1)), given.Seed));

    private static List<Edge> Of(int n, int k, ulong seed)
    {
        GraphFile.RequireRoom((long)n * k, "scale-free");
        Draws draws = new CounterStream(seed, RandomStreamId.Graph).From();
        List<Edge> edges = [.. Star.Of(k + 1)];
        HashSet<int> chosen = [];
        for (int node = k + 1; node < n; node++)
        {
            // a random end of a random edge is a node drawn by its degree
            for (int before = edges.Count; chosen.Count < k;)
            {
                Edge edge = edges[draws.Below(before)];
                int end = draws.Below(2) == 0 ? edge.I : edge.J;
                if (chosen.Add(end)) edges.Add(new(end, node));
            }
            chosen.Clear();
        }
        return edges;
    }
}
