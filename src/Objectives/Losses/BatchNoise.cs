using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Objectives.Kernels;

namespace Gossip.Objectives.Losses;

/// <summary>
/// How much steeper than their sum some rows are. With H_r the Hessian of row r, H = mean H_r and p = 1/B the Hessian H_B of a batch of B rows,
/// drawn with replacement, has E H_B² = (1 − p)H² + p·mean H_r². Losses that are no quadratics are taken at their steepest.
/// </summary>
internal static class BatchNoise
{
    /// <summary>Features up to which matrices are formed; above, the steepest row is a bound.</summary>
    private const int Largest = 300;

    /// <summary>
    /// L_B, the least with E H_B² ≤ L_B·H: up to a step of 2/L_B the expected distance to the optimum falls in every step. Bounds that are
    /// no greater than <paramref name="enough"/> are not refined. With an <paramref name="ascent"/> κ each H_r is H_r + κH_r².
    /// </summary>
    public static double Smoothness(IRowHessians f, int batch, double enough, double ascent = 0)
    {
        double p = 1.0 / batch, bound = (1 - p) * f.L * (1 + ascent * SteepestRow(f, 0)) + p * SteepestRow(f, ascent);
        return bound <= enough || f.Features is not { Columns: <= Largest } ? bound : Math.Min(bound, Greatest(f, 1 - p, p, ascent));
    }

    /// <summary>The least N with E (H_B − H)² ≤ N·H; bounds as for <see cref="Smoothness"/>.</summary>
    public static double Variance(IRowHessians f, int batch, double enough)
    {
        double p = 1.0 / batch, bound = p * SteepestRow(f, 0);
        return bound <= enough || f.Features is not { Columns: <= Largest } ? bound : Math.Min(bound, Greatest(f, -p, p, 0));
    }

    private static double SteepestRow(IRowHessians f, double ascent)
    {
        double most = 0;
        for (int r = 0; r < f.Rows; r++) most = Math.Max(most, f.SquareOf(r));
        return Uphill(f.MaxCurvature * most + f.L2, ascent);
    }

    /// <summary>h + κh².</summary>
    private static double Uphill(double h, double ascent) => h * (1 + ascent * h);

    /// <summary>The greatest eigenvalue of H^(−½)(a·H² + b·mean H_r²)H^(−½). Outputs have a problem each, and all the same one.</summary>
    private static double Greatest(IRowHessians f, double a, double b, double ascent)
    {
        int d = f.Width;
        double l2 = Uphill(f.L2, ascent);
        double[] once = new double[f.Rows], twice = new double[f.Rows];
        for (int r = 0; r < f.Rows; r++)
        {
            // a row's matrix is c·aaᵀ + l2·I
            double square = f.SquareOf(r), c = f.MaxCurvature * (1 + ascent * (f.MaxCurvature * square + 2 * f.L2));
            (once[r], twice[r]) = (c / f.Rows, c / f.Rows * (c * square + 2 * l2));
        }
        AlignedMatrix h = Gram.OfColumns(f.Features!, once), squares = Gram.OfColumns(f.Features!, twice), root = new(d, d, brief: true);
        double trace = 0;
        for (int i = 0; i < d; i++)
        {
            h[i][i] += l2;
            squares[i][i] += l2 * l2;
            trace += h[i][i];
        }
        // directions that no row sees move no step either
        for (int i = 0; i < d; i++)
            for (int j = 0; j <= i; j++)
            {
                double rest = h[i][j] + (i == j ? 1e-10 * trace : 0) - Reals.Dot(root[i][..j], root[j]);
                root[i][j] = i == j ? Math.Sqrt(rest) : rest / root[j][j];
            }
        double[] z = new double[d], hz = new double[d];
        return ExtremeEigenvalues.Greatest(d, (from, to) =>
        {
            from.CopyTo(z);
            for (int i = d - 1; i >= 0; i--)
            {
                z[i] /= root[i][i];
                Reals.Add(-z[i], root[i][..i], z);
            }
            for (int i = 0; i < d; i++) hz[i] = Reals.Dot(h[i], z);
            for (int i = 0; i < d; i++)
            {
                double product = a * Reals.Dot(h[i], hz) + b * Reals.Dot(squares[i], z);
                to[i] = (product - Reals.Dot(root[i][..i], to)) / root[i][i];
            }
        });
    }
}
