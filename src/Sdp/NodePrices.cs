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

    /// <summary>
    /// The same after steps on the linear program of the least sum, by the method of Chambolle and Pock. Its dual variables are the loads ℓ_e λ_e of
    /// the edges, at most 1 at a node, which begin at those of the <paramref name="rated"/> graph.
    /// </summary>
    public static double[] Cheapest(RatedGraph rated, ImmutableArray<double> times, double[] worth, double[] near)
    {
        const int Steps = 400;
        (Graph graph, double busiest, double step) = (rated.Graph, Load.Busiest(rated, times), 0.1 * near.Average());
        double[] y = [.. rated.Rates.Select((rate, e) => rate * times[e] / busiest)], w = [.. near], ahead = [.. near], loads = new double[w.Length];
        for (int k = 0; k < Steps; k++)
        {
            Array.Clear(loads);
            for (int e = 0; e < y.Length; e++)
            {
                (int i, int j) = graph.Edges[e];
                y[e] = Math.Max(0, y[e] + 0.5 / step * (worth[e] / times[e] - ahead[i] - ahead[j]));
                loads[i] += y[e];
                loads[j] += y[e];
            }
            for (int i = 0; i < w.Length; i++)
            {
                double next = Math.Max(0, w[i] + step / graph.Degree(i) * (loads[i] - 1));
                (ahead[i], w[i]) = (2 * next - w[i], next);
            }
        }
        return ((double[][])[near, w]).Select(prices => Cover(graph, times, worth, prices)).MinBy(prices => prices.Sum())!;
    }

    private static double Needed(ReadOnlySpan<Neighbour> neighbours, ImmutableArray<double> times, ReadOnlySpan<double> worth, double[] w)
    {
        double needed = 0;
        foreach (Neighbour v in neighbours) needed = Math.Max(needed, worth[v.Edge] / times[v.Edge] - w[v.Node]);
        return needed;
    }
}
