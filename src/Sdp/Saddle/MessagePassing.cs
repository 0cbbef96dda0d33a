using System.Runtime.CompilerServices;
using Gossip.Topology;

namespace Gossip.Sdp.Saddle;

/// <summary>
/// Resistances and their slopes as if the graph were a tree, which random graphs nearly are. Node i offers the conductance
/// g_ij = Σ_(k≠j) λ_ik g_ki/(λ_ik + g_ki) away from j, and 1/R_ij = λ_ij + g_ij g_ji/(g_ij + g_ji). Every call continues from the last messages.
/// </summary>
internal sealed class MessagePassing(Graph graph)
{
    private const int Rounds = 3;

    // message 2e goes from the lower end of edge e to the upper one, and message 2e + 1 comes back
    private readonly int[] _from = [.. graph.Edges.SelectMany(edge => (int[])[edge.I, edge.J])];
    private readonly double[] _offer = [.. Enumerable.Repeat(1e9, 2 * graph.Edges.Length)], _share = new double[2 * graph.Edges.Length];
    private readonly double[] _seed = new double[2 * graph.Edges.Length], _worth = new double[2 * graph.Edges.Length], _sums = new double[graph.Nodes];

    /// <summary>R_e by edge, of the last rates.</summary>
    public double[] Resistances { get; } = new double[graph.Edges.Length];

    /// <summary>Σ_f ω_f (eᵀGf)² by edge, of the last weights.</summary>
    public double[] Slopes { get; } = new double[graph.Edges.Length];

    /// <summary>Finds <see cref="Resistances"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Forward(double[] rates)
    {
        (int[] from, double[] g, double[] share, double[] sums) = (_from, _offer, _share, _sums);
        for (int round = 0; round < Rounds; round++)
        {
            Array.Clear(sums);
            for (int a = 0; a < g.Length; a++)
            {
                share[a] = g[a] / (rates[a >> 1] + g[a]);
                sums[from[a ^ 1]] += rates[a >> 1] * share[a];
            }
            for (int a = 0; a < g.Length; a++) g[a] = Math.Abs(sums[from[a]] - rates[a >> 1] * share[a ^ 1]) + 1e-12;
        }
        for (int e = 0; e < rates.Length; e++) Resistances[e] = 1 / (rates[e] + g[2 * e] * g[2 * e + 1] / (g[2 * e] + g[2 * e + 1]));
    }

    /// <summary>Finds <see cref="Slopes"/>, the derivatives of −Σ ω_f R_f, by running the messages backwards.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Backward(double[] omega)
    {
        (int[] from, double[] g, double[] share, double[] sums, double[] y) = (_from, _offer, _share, _sums, _worth);
        for (int a = 0; a < g.Length; a++)
        {
            double part = Resistances[a >> 1] * g[a ^ 1] / (g[a] + g[a ^ 1]);
            _seed[a] = omega[a >> 1] * part * part;
        }
        for (int round = 0; round <= Rounds; round++)
        {
            Array.Clear(sums);
            for (int a = 0; a < g.Length; a++) sums[from[a]] += y[a];
            for (int e = 0, a = 0, b = 1; a < g.Length; e++, a += 2, b += 2)
            {
                (double there, double back) = (sums[from[b]] - y[b], sums[from[a]] - y[a]);
                y[a] = _seed[a] + there * (1 - share[a]) * (1 - share[a]);
                y[b] = _seed[b] + back * (1 - share[b]) * (1 - share[b]);
                if (round == Rounds) Slopes[e] = omega[e] * Resistances[e] * Resistances[e] + there * share[a] * share[a] + back * share[b] * share[b];
            }
        }
    }
}
