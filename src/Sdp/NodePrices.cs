using System.Collections.Immutable;
using Gossip.Topology;

namespace Gossip.Sdp;

/// <summary>
/// Prices w of the nodes' time that pay for what every edge is worth: a_e ≤ ℓ_e(w_i + w_j). Their sum is to be small, for
/// Σ a_e λ_e ≤ B Σ w.
/// </summary>
internal static class NodePrices
{
    /// <summary>From prices that nearly do: both ends of an edge rise by half of what it lacks, then each node falls as far as it can.</summary>
    public static double[] Cover(Graph graph, ImmutableArray<double> times, ReadOnlySpan<double> worth, double[] near)
    {
        double[] w = new double[graph.Nodes];
        for (int i = 0; i < w.Length; i++) w[i] = Math.Max(near[i], (near[i] + Needed(graph.NeighboursOf(i), times, worth, near)) / 2);
        for (int i = 0; i < w.Length; i++) w[i] = Needed(graph.NeighboursOf(i), times, worth, w);
        return w;
    }

    private static double Needed(ReadOnlySpan<Neighbour> neighbours, ImmutableArray<double> times, ReadOnlySpan<double> worth, double[] w)
    {
        double needed = 0;
        foreach (Neighbour v in neighbours) needed = Math.Max(needed, worth[v.Edge] / times[v.Edge] - w[v.Node]);
        return needed;
    }
}
