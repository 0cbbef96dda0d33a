using Gossip.Core;
using Gossip.Core.Kernels;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.LinearAlgebra.Factorization;

namespace Gossip.Objectives.Losses;

/// <summary>
/// The largest step at which SGD with batches of B rows is stable near a point, in the mean square. With p = 1/B the deviations' moments S go to
/// S − η(HS + SH) + η²(1 − p)HSH + η²p·mean H_r S H_r in a step, so that
/// <code>η* = 2/λ_max(C⁻¹D),   C S = (HS + SH)/2,   D S = (1 − p)HSH + p·mean H_r S H_r.</code>
/// C⁻¹D keeps S positive, and its powers find λ_max. (Mulayoff and Michaeli, <i>Exact mean square linear stability analysis for SGD</i>, 2023.)
/// </summary>
internal static unsafe class BatchThreshold
{
    /// <summary>Multiplications of one round of the iteration that are not worth a wait.</summary>
    private const double Work = 2e7;

    private const int Rounds = 2000;

    /// <summary>η*; null where the problem is too large for it.</summary>
    public static double? Of(IRowHessians f, int batch, Func<double[]> near)
    {
        int d = f.Dimension, outputs = f.Outputs;
        if ((double)f.Rows * outputs * d * d + (double)d * d * d > Work) return null;
        double[] x = near();
        Matrix<double> h = Matrix<double>.Build.Dense(d, d);
        f.AddHessian(x, 1, h);
        Evd<double> modes = h.Evd(Symmetricity.Symmetric);
        // in H's eigenvectors C⁻¹ divides by (wᵢ + wⱼ)/2; directions that no row sees are left out
        double[] all = [.. modes.EigenValues.Select(w => w.Real)];
        int[] seen = [.. Enumerable.Range(0, d).Where(k => all[k] > 1e-12 * all.Max())];
        if (seen.Length == 0) return double.PositiveInfinity;
        double[] w = [.. seen.Select(k => all[k])];
        AlignedMatrix u = Rotated(f, x, modes.EigenVectors, seen), s = new(w.Length, w.Length), next = new(w.Length, w.Length);
        for (int k = 0; k < w.Length; k++) s[k][k] = 1;
        double value = 0;
        for (int round = 0; round < Rounds; round++)
        {
            double before = value;
            value = Turn(u, outputs, w, f.L2, 1.0 / batch, s, next);
            (s, next) = (next, s);
            if (Math.Abs(value - before) <= 1e-13 * value) break;
        }
        return 2 / value;
    }

    /// <summary>next ← C⁻¹DS, of length 1; the quotient ⟨S, DS⟩/⟨S, CS⟩.</summary>
    private static double Turn(AlignedMatrix u, int outputs, double[] w, double l2, double p, AlignedMatrix s, AlignedMatrix next)
    {
        int d = w.Length, rows = u.Rows / outputs;
        AlignedMatrix su = new(outputs, d, brief: true), ue = new(1, d, brief: true);
        for (int i = 0; i < d; i++)
            for (int j = 0; j < d; j++) next[i][j] = ((1 - p) * w[i] * w[j] + p * l2 * (w[i] + w[j] - l2)) * s[i][j];
        for (int r = 0; r < u.Rows; r += outputs)
        {
            for (int c = 0; c < outputs; c++)
                for (int i = 0; i < d; i++) su.Row(c)[i] = Reals.Dot(s[i], u[r + c]);
            for (int c = 0; c < outputs; c++)
            {
                // Σ_e (u_cᵀSu_e) u_e, and then u_c times it
                ue[0].Clear();
                for (int e = 0; e < outputs; e++) Gram.AddScaled(p / rows * Reals.Dot(su[e], u[r + c]), u.Row(r + e), ue.Row(0), 0, d);
                for (int i = 0; i < d; i++) Gram.AddScaled(u.Row(r + c)[i], ue.Row(0), next.Row(i), 0, d);
            }
        }
        double above = 0, below = 0, square = 0;
        for (int i = 0; i < d; i++)
        {
            for (int j = 0; j < d; j++)
            {
                double half = (w[i] + w[j]) / 2;
                above += s[i][j] * next[i][j];
                below += s[i][j] * s[i][j] * half;
                next[i][j] /= half;
                square += next[i][j] * next[i][j];
            }
        }
        for (int i = 0; i < d; i++)
            for (int j = 0; j < d; j++) next[i][j] /= Math.Sqrt(square);
        return above / below;
    }

    /// <summary>The rows' factors in the eigenvectors that are seen.</summary>
    private static AlignedMatrix Rotated(IRowHessians f, ReadOnlySpan<double> x, Matrix<double> vectors, int[] seen)
    {
        int d = f.Dimension;
        AlignedMatrix u = new(f.Rows * f.Outputs, seen.Length);
        double[] factors = new double[f.Outputs * d];
        double[][] modes = [.. seen.Select(k => vectors.Column(k).ToArray())];
        for (int r = 0; r < f.Rows; r++)
        {
            f.RowFactors(x, r, factors);
            for (int c = 0; c < f.Outputs; c++)
                for (int k = 0; k < modes.Length; k++)
                {
                    double sum = 0;
                    for (int i = 0; i < d; i++) sum += modes[k][i] * factors[c * d + i];
                    u[r * f.Outputs + c][k] = sum;
                }
        }
        return u;
    }
}
