using Gossip.Core;

namespace Gossip.Objectives.Kernels;

/// <summary>Lanczos' method with three vectors. Lost orthogonality repeats eigenvalues, but does not move the greatest (Paige, 1976).</summary>
internal static class ShortLanczos
{
    private const int MostSteps = 100;

    /// <summary>So few steps could miss an eigenvector of which the random start has little.</summary>
    private const int LeastSteps = 8;

    /// <summary>The search ends when a step raises the value by less than this share.</summary>
    private const double Settled = 1e-5;

    /// <summary>Lanczos' value is a bound from below; this factor lifts it above what further steps could add.</summary>
    private const double Margin = 1.01;

    /// <summary>The greatest eigenvalue of a positive semidefinite matrix, up to 1 % too large. <paramref name="multiply"/> sets its second vector.</summary>
    public static double Greatest(int size, Action<double[], double[]> multiply)
    {
        (double[] previous, double[] v, double[] next) = (new double[size], new double[size], new double[size]);
        Draws draws = new CounterStream(0, RandomStreamId.Solver).From();
        for (int i = 0; i < size; i++)
            v[i] = draws.Normal();
        (double[] α, double[] β) = (new double[MostSteps], new double[MostSteps]);
        (double length, double value) = (Math.Sqrt(PaddedLayout.Dot(v, v)), 0);
        for (int k = 0; k < Math.Min(size, MostSteps); k++)
        {
            for (int i = 0; i < size; i++)
                v[i] /= length;
            multiply(v, next);
            α[k] = PaddedLayout.Dot(v, next);
            for (int i = 0; i < size; i++)
                next[i] -= α[k] * v[i] + length * previous[i];
            double before = value;
            value = ExtremeEigenvalues.Bisect(α[..(k + 1)], β, k + 1);
            β[k] = length = Math.Sqrt(PaddedLayout.Dot(next, next));
            if (length <= 1e-14 * value || (k + 1 >= LeastSteps && value - before <= Settled * value))
                break;
            (previous, v, next) = (v, next, previous);
        }
        return Margin * value;
    }
}
