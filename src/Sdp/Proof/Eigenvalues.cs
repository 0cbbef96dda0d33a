using System.Runtime.InteropServices;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Sdp.Proof;

/// <summary>G from the eigenvalues and eigenvectors of Λ, all of them.</summary>
internal sealed class Eigenvalues : IPseudoInverse
{
    /// <summary>From this ratio of the largest eigenvalue to λ₂ on, the decomposition's rounding errors come near the verifier's tolerance.</summary>
    private const double IllConditioned = 1e5;

    private readonly double[][] _g;
    private readonly RatedGraph _rated;
    private readonly bool _refines;

    public Eigenvalues(RatedGraph rated)
    {
        int n = rated.Graph.Nodes;
        Matrix<double> laplacian = Matrix<double>.Build.Dense(n, n);
        for (int e = 0; e < rated.Rates.Length; e++)
        {
            (int i, int j, double rate) = (rated.Graph.Edges[e].I, rated.Graph.Edges[e].J, rated.Rates[e]);
            laplacian[i, i] += rate;
            laplacian[j, j] += rate;
            laplacian[i, j] -= rate;
            laplacian[j, i] -= rate;
        }
        var evd = laplacian.Evd(Symmetricity.Symmetric);
        double[] values = [.. evd.EigenValues.Select(v => v.Real)];
        _rated = rated;
        _refines = values[^1] > IllConditioned * values[1];
        Lambda2 = _refines ? RayleighQuotient(rated, evd.EigenVectors.Column(1)) : values[1];
        Matrix<double> scaled = evd.EigenVectors.Clone();
        for (int k = 0; k < n; k++)
            scaled.SetColumn(k, k == 0 ? Vector<double>.Build.Dense(n) : evd.EigenVectors.Column(k) / Math.Sqrt(values[k]));
        _g = scaled.TransposeAndMultiply(scaled).ToRowArrays();
    }

    public double Lambda2 { get; }

    public void Solve(double[][] columns) => Array.ForEach(columns, Solve);

    /// <summary>vᵀΛv/‖v − mean‖² as a sum over edges. Nothing cancels in it, and its error is the square of the vector's.</summary>
    private static double RayleighQuotient(RatedGraph rated, Vector<double> v)
    {
        double energy = rated.Graph.Edges.Select((edge, e) => rated.Rates[e] * Math.Pow(v[edge.I] - v[edge.J], 2)).Sum();
        Vector<double> centred = v - v.Average();
        return energy / centred.DotProduct(centred);
    }

    /// <summary>b ← G b, with one step of iterative refinement if Λ is ill-conditioned.</summary>
    private void Solve(double[] b)
    {
        double[]? residual = _refines ? [.. b] : null;
        Multiply(b);
        if (residual is null) return;
        for (int e = 0; e < _rated.Rates.Length; e++)
        {
            Edge edge = _rated.Graph.Edges[e];
            double flow = _rated.Rates[e] * (b[edge.I] - b[edge.J]);
            residual[edge.I] -= flow;
            residual[edge.J] += flow;
        }
        Multiply(residual);
        for (int i = 0; i < b.Length; i++) b[i] += residual[i];
        double mean = b.Average();
        for (int i = 0; i < b.Length; i++) b[i] -= mean;
    }

    private void Multiply(double[] b)
    {
        double[] product = new double[b.Length];
        for (int k = 0; k < b.Length; k++)
        {
            ReadOnlySpan<System.Numerics.Vector<double>> row = MemoryMarshal.Cast<double, System.Numerics.Vector<double>>(_g[k]), right = MemoryMarshal.Cast<double, System.Numerics.Vector<double>>(b);
            System.Numerics.Vector<double> sum = default;
            for (int i = 0; i < row.Length; i++) sum += row[i] * right[i];
            product[k] = System.Numerics.Vector.Sum(sum);
            for (int i = row.Length * System.Numerics.Vector<double>.Count; i < b.Length; i++) product[k] += _g[k][i] * b[i];
        }
        product.CopyTo(b, 0);
    }
}
