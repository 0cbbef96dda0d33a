using Gossip.Core;

namespace Gossip.Sdp.Algebra;

/// <summary>The least eigenvalue of a symmetric map, by Lanczos' method.</summary>
internal static class LeastEigenvalue
{
    /// <summary>
    /// The least Ritz value less its residual, which is below the eigenvalue once the Ritz pair has found it. The search ends when the two
    /// are within <paramref name="tolerance"/> of each other, relative to the Ritz value or to 1.
    /// </summary>
    public static double FromBelow(LinearMap map, int size, double tolerance)
    {
        (double least, double residual) = Run(map, size, 60, (value, residual) => residual <= tolerance * Math.Max(1, Math.Abs(value)));
        return least - residual;
    }

    /// <summary>
    /// The eigenvalue to rounding, also where many others are close to it: the Ritz value once further steps leave it as it is.
    /// With <paramref name="toTheEnd"/>, it takes as many steps as there are dimensions.
    /// </summary>
    public static double Settled(LinearMap map, int size, bool toTheEnd = false)
    {
        double before = double.NaN;
        int still = 0;
        return Run(map, size, 3000, IsEnough).Least;

        bool IsEnough(double value, double residual)
        {
            still = Math.Abs(value - before) <= 1e-13 * Math.Abs(value) ? still + 1 : 0;
            before = value;
            // The estimated residual grows again after it has reached rounding, which quick convergence can pass between two looks.
            return !toTheEnd && still >= (residual <= 1e-6 * Math.Abs(value) ? 1 : 4);
        }
    }

    private static (double Least, double Residual) Run(LinearMap map, int size, int most, Func<double, double, bool> isEnough)
    {
        Draws draws = new CounterStream(0, RandomStreamId.Solver, size).From();
        double[] start = new double[size];
        for (int i = 0; i < size; i++)
            start[i] = draws.Uniform() - 0.5;
        Lanczos lanczos = new(map, start);
        for (int k = 0; ; k++)
        {
            lanczos.Step();
            bool isLast = k + 1 == Math.Min(size, most) || lanczos.RestLength <= 1e-14 * Math.Abs(lanczos.LastDiagonal);
            if (!isLast && k % Math.Max(4, k / 16) != 3)
                continue;
            Tridiagonal negated = lanczos.Projection.Negated();
            double largest = negated.Largest();
            double residual = k + 1 == size ? 0 : lanczos.RestLength * Math.Abs(negated.VectorOf(largest)[^1]);
            if (isEnough(-largest, residual) || isLast)
                return (-largest, residual);
        }
    }
}
