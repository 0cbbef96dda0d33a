using Gossip.Core;

namespace Gossip.Topology.Spectra;

/// <summary>An eigenvalue of a symmetric map on the vectors that sum to zero.</summary>
/// <param name="Value">The eigenvalue θ.</param>
/// <param name="Vector">Its vector v, of length one.</param>
/// <param name="Residual">|Mv − θv| / θ: some eigenvalue lies that near to θ, relatively.</param>
internal sealed record Eigenpair(double Value, double[] Vector, double Residual)
{
    private const int LargestBasis = 400;
    private const int Restarts = 20;

    /// <summary>
    /// The largest one, by Lanczos' method, restarted from its best vector when the basis is full. It runs until the relative residual is
    /// at most <paramref name="tolerance"/>, or the restarts are used up.
    /// </summary>
    public static Eigenpair Largest(LinearMap map, int n, double tolerance)
    {
        Eigenpair best = new(0, Lanczos.Noise(n), double.PositiveInfinity);
        for (int restart = 0; restart < Restarts && best.Residual > tolerance; restart++)
            best = Run(map, best.Vector, tolerance);
        return best;
    }

    private static Eigenpair Run(LinearMap map, double[] start, double tolerance)
    {
        int most = Math.Min(start.Length - 1, LargestBasis);
        Lanczos lanczos = new(Centred, [.. start]);
        while (true)
        {
            Reals.Centre(lanczos.Rest);
            lanczos.Step();
            Tridiagonal projection = lanczos.Projection;
            double theta = projection.Largest();
            double[] s = projection.VectorOf(theta);
            if (lanczos.Steps == most || lanczos.RestLength * Math.Abs(s[^1]) <= tolerance / 2 * theta)
                return Of(map, lanczos.Combine(s));
        }

        void Centred(ReadOnlySpan<double> x, Span<double> y)
        {
            map(x, y);
            Reals.Centre(y);
        }
    }

    private static Eigenpair Of(LinearMap map, double[] v)
    {
        Reals.Centre(v);
        Reals.Scale(1 / Reals.Norm(v), v);
        double[] image = new double[v.Length];
        map(v, image);
        double theta = Reals.Dot(v, image);
        Reals.Add(-theta, v, image);
        return new(theta, v, Reals.Norm(image) / theta);
    }
}
