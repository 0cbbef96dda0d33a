using Gossip.Core;
using Gossip.Sdp.Algebra;
using Gossip.Topology;

namespace Gossip.Sdp.Saddle;

/// <summary>
/// λ₂ from products with Λ alone, by Lanczos' recurrence. It keeps no basis: lost orthogonality repeats Ritz values, but does not spoil the least one
/// (Paige, 1980). So thousands of steps are cheap, which the crowd of eigenvalues at optimal rates needs.
/// </summary>
internal static class SecondEigenvalue
{
    /// <summary>The share by which the result may be too high.</summary>
    public const double Margin = 1e-4;

    /// <summary>The least Ritz value, once half as many steps again have not changed it.</summary>
    public static double Of(Graph graph, double[] rates, CancellationToken stop)
    {
        Laplacian laplacian = new(new(graph, [.. rates]));
        int n = graph.Nodes;
        Draws draws = new CounterStream(0, RandomStreamId.Solver, n).From();
        double[] v = new double[n], before = new double[n], next = [.. v.Select(_ => draws.Normal())];
        List<double> alpha = [], beta = [];
        (double least, double top) = (double.PositiveInfinity, 2 * laplacian.Degrees.ToArray().Max());
        for (int check = 600; ;)
        {
            stop.ThrowIfCancellationRequested();
            double length = Math.Sqrt(DenseKernels.Dot(next, next));
            bool isExhausted = alpha.Count > 0 && length < 1e-12 * top;
            if (isExhausted || alpha.Count == check)
            {
                double value = SymmetricTridiagonal.Least([.. alpha], [.. beta[1..]]).Value;
                if (isExhausted || least - value < 0.05 * Margin * value) return value;
                (least, check) = (value, check * 3 / 2);
            }
            (before, v, next) = (v, next, before);
            double mean = 0;
            for (int i = 0; i < n; i++) mean += v[i] /= length;
            laplacian.Multiply(v, next);
            // the constant vector is moved to the top of the spectrum
            mean *= top / n;
            for (int i = 0; i < n; i++) next[i] += mean - length * before[i];
            alpha.Add(DenseKernels.Dot(v, next));
            beta.Add(length);
            DenseKernels.AddScaled(-alpha[^1], v, next);
        }
    }
}
