using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers.ValuesOnly;

/// <summary>The mean μ of a Gaussian process through some queries, with the kernel k(a, b) = exp(−|a − b|²/2ℓ²) and the least value as its prior.</summary>
/// <param name="points">The queries xⱼ, N × d.</param>
/// <param name="values">Their values y, length N.</param>
/// <param name="length">ℓ.</param>
/// <param name="nugget">λ, which is added to the diagonal of K.</param>
internal sealed class Surrogate(Matrix<double> points, Vector<double> values, double length, double nugget)
{
    /// <summary>∇μ(x) = −(1/ℓ²) Σ wⱼ (x − xⱼ) k(x, xⱼ) with w = (K + λI)⁻¹(y − min y); length d.</summary>
    public Vector<double> Gradient(Vector<double> x)
    {
        double[][] at = points.ToRowArrays();
        double[] here = x.ToArray();
        Vector<double> w = Solve(Matrix<double>.Build.Dense(at.Length, at.Length, (i, j) => Kernel(at[i], at[j]))).MapIndexed((j, each) => each * Kernel(here, at[j]));
        return (points.TransposeThisAndMultiply(w) - w.Sum() * x) / (length * length);
    }

    /// <summary>θ = Φᵀ(ΦΦᵀ + λI)⁻¹(y − min y), length M: the same process in the features φ(x) = √(2/M) cos(Ωx + b) (Rahimi and Recht, 2007).</summary>
    /// <param name="omega">Ω, M × d.</param>
    /// <param name="b">The phases, length M.</param>
    public Vector<double> Weights(Matrix<double> omega, Vector<double> b)
    {
        Matrix<double> Φ = points.TransposeAndMultiply(omega).MapIndexed((_, m, phase) => Math.Sqrt(2.0 / b.Count) * Math.Cos(phase + b[m]));
        return Φ.TransposeThisAndMultiply(Solve(Φ.TransposeAndMultiply(Φ)));
    }

    private double Kernel(double[] a, double[] b) => Math.Exp(-SquaredDistance(a, b) / (2 * length * length));

    private static double SquaredDistance(double[] a, double[] b)
    {
        double sum = 0;
        for (int c = 0; c < a.Length; c++) sum += (a[c] - b[c]) * (a[c] - b[c]);
        return sum;
    }

    private Vector<double> Solve(Matrix<double> K) => (K + nugget * Matrix<double>.Build.DiagonalIdentity(K.RowCount)).LU().Solve(values - values.Minimum());
}
