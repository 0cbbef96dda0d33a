using Gossip.Core;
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
        double top = 2 * laplacian.Degrees.ToArray().Max();
        double least = double.PositiveInfinity;
        Lanczos lanczos = new(Multiply, Lanczos.Noise(n, id: n), keepsBasis: false);
        for (int check = 600; ; )
        {
            stop.ThrowIfCancellationRequested();
            lanczos.Step();
            bool isExhausted = lanczos.RestLength < 1e-12 * top;
            if (!isExhausted && lanczos.Steps < check)
                continue;
            double value = lanczos.Projection.Least();
            if (isExhausted || least - value < 0.05 * Margin * value)
                return value;
            least = value;
            check = check * 3 / 2;
        }

        // The constant vector is moved to the top of the spectrum.
        void Multiply(ReadOnlySpan<double> v, Span<double> product)
        {
            laplacian.Multiply(v, product);
            double lift = Reals.Sum(v) * top / n;
            foreach (ref double entry in product)
                entry += lift;
        }
    }
}
