using Gossip.Core;
using Gossip.Core.Kernels;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Problems;

/// <summary>
/// The directions in which a Hessian has no curvature, as where a column is a sum of others. No gradient has a part along them. So a
/// method that starts at zero reaches the optimum without such a part, which is the shortest one.
/// </summary>
internal static class FlatDirections
{
    /// <summary>A column of which the earlier ones leave a smaller fraction of its curvature has none of its own.</summary>
    private const double Rounding = 1e-12;

    /// <summary>A copy of a padded point without its part along the flat directions; null if there are none.</summary>
    public static double[]? RemoveFrom(double[] x, Matrix<double> hessian)
    {
        List<double[]> orthonormal = [];
        foreach (double[] direction in Of(hessian))
        {
            // The second pass removes what rounding has left of the first.
            Project(direction, orthonormal);
            Project(direction, orthonormal);
            Divide(direction, Math.Sqrt(Reals.Dot(direction, direction)));
            orthonormal.Add(direction);
        }
        if (orthonormal.Count == 0)
            return null;
        double[] shortest = [.. x];
        Project(shortest, orthonormal);
        return shortest;
    }

    /// <summary>Gram and Schmidt's method in the inner product of H, on the unit vectors. What is left without a length is flat.</summary>
    private static IEnumerable<double[]> Of(Matrix<double> h)
    {
        List<double[]> curved = [];
        for (int j = 0; j < h.ColumnCount; j++)
        {
            double[] column = Padding.Copy(h.Column(j).ToArray());
            double[] direction = new double[column.Length];
            direction[j] = 1;
            double rest = h[j, j];
            foreach (double[] earlier in curved)
            {
                double along = Reals.Dot(earlier, column);
                Add(-along, earlier, direction);
                rest -= along * along;
            }
            if (rest > Rounding * h[j, j])
            {
                Divide(direction, Math.Sqrt(rest));
                curved.Add(direction);
            }
            else
                yield return direction;
        }
    }

    private static void Project(double[] x, List<double[]> orthonormal)
    {
        foreach (double[] direction in orthonormal)
            Add(-Reals.Dot(direction, x), direction, x);
    }

    /// <summary>y ← y + a·x.</summary>
    private static unsafe void Add(double a, double[] x, double[] y)
    {
        fixed (
            double* from = x,
                to = y
        )
            Gram.AddScaled(a, from, to, 0, y.Length);
    }

    private static void Divide(double[] x, double divisor)
    {
        foreach (ref double entry in x.AsSpan())
            entry /= divisor;
    }
}
