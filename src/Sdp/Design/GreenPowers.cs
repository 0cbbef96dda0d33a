using Gossip.Core;
using Gossip.Sdp.Algebra;
using Gossip.Topology;

namespace Gossip.Sdp.Design;

/// <summary>
/// G = Λ⁺ as a full matrix, and G^p by squaring: Tr G^p is a smooth 1/λ₂^p, whatever the multiplicities, and needs no eigenvalues.
/// The same memory serves any links on n nodes.
/// </summary>
internal sealed class GreenPowers(int n)
{
    private Dense _spare = new(n, n);

    /// <summary>Λ⁺.</summary>
    public Dense G { get; } = new(n, n);

    /// <summary>G^p/Tr G^p.</summary>
    public Dense P { get; private set; } = new(n, n);

    /// <summary>Tr GP, a little below 1/λ₂.</summary>
    public double Slowest { get; private set; }

    /// <summary>eᵀMe.</summary>
    public static double Form(Dense m, int i, int j) => m[i, i] + m[j, j] - m[i, j] - m[j, i];

    /// <summary>Inverts Λ; false where the links do not connect the nodes.</summary>
    public bool Invert(ReadOnlySpan<Edge> links, ReadOnlySpan<double> rates)
    {
        double shift = 0;
        foreach (double rate in rates) shift += 2 * rate / n / n;
        for (int i = 0; i < n; i++) _spare.Row(i).Fill(shift);
        for (int e = 0; e < links.Length; e++)
        {
            (int i, int j) = links[e];
            _spare[i, i] += rates[e];
            _spare[j, j] += rates[e];
            _spare[j, i] -= rates[e];
        }
        if (!Cholesky.Factor(_spare)) return false;
        Cholesky.Invert(_spare, G);
        double constant = 1 / (shift * n * n);
        for (int i = 0; i < n; i++)
            foreach (ref double g in G.Row(i)) g -= constant;
        return true;
    }

    /// <summary>(1/p) log Tr G^p, for a power of two p.</summary>
    public double Log(double power)
    {
        double trace = InteriorPoint.Traces.Of(G), log = Math.Log(trace);
        P.Clear();
        for (int i = 0; i < n; i++) DenseKernels.AddScaled(1 / trace, G.Row(i), P.Row(i));
        for (int p = 2; p <= power; p *= 2)
        {
            double square = Inner(P, P);
            _spare.Clear();
            MatrixMultiply.Add(1 / square, P.All, P.All, _spare.All, lower: n > 64);
            if (n > 64) _spare.MirrorLower();
            (P, _spare) = (_spare, P);
            log += Math.Log(square) / p;
        }
        Slowest = Inner(G, P);
        return log;
    }

    /// <summary>S ← share · G(P + Σ ω_f ffᵀ G).</summary>
    public void Slopes(double share, ReadOnlySpan<Edge> links, ReadOnlySpan<double> omega, Dense s)
    {
        Span<double> flow = stackalloc double[n];
        _spare.CopyFrom(P);
        for (int f = 0; f < omega.Length; f++)
        {
            DenseKernels.Combine(G.Row(links[f].I), -1, G.Row(links[f].J), flow);
            DenseKernels.AddScaled(omega[f], flow, _spare.Row(links[f].I));
            DenseKernels.AddScaled(-omega[f], flow, _spare.Row(links[f].J));
        }
        s.Clear();
        MatrixMultiply.Add(share, G.All, _spare.All, s.All);
    }

    private double Inner(Dense a, Dense b)
    {
        double sum = 0;
        for (int i = 0; i < n; i++) sum += Reals.Dot(a.Row(i), b.Row(i));
        return sum;
    }
}
