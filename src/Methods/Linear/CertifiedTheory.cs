namespace Gossip.Methods.Linear;

/// <summary>
/// This project's theorem for DADAO with the certified constants. With χ₁χ₂ ≤ 1/2 and constant rates, E Φ(t) ≤ e^(−rt) Φ(0) for r = 0.3q and
/// <code>
/// Φ = Σᵢ [ D_h(xᵢ) + vᵢᵀPvᵢ/L + k|yᵢ + zᵢ|²/ν ] + 1.28k|Z̃|²_Λ⁺/(χ₁L),      v = (qLx̃, y, ỹ),  k = 1/2 + 0.17q.
/// </code>
/// Each row stands for its distance from its value at the optimum, and h = f − (ν/2)|·|². The proof is in docs/methods/dadao.md.
/// </summary>
/// <param name="constants">Certified constants.</param>
internal sealed class CertifiedTheory(LongStepConstants constants)
{
    /// <summary>r, the proven rate.</summary>
    public double Rate => 0.3 * constants.Q;

    /// <summary>As <see cref="DadaoTheory.Potential"/>: one node's share of Φ, with |·|²_Λ⁺ ≤ χ₁|·|² in the last term.</summary>
    public double Potential(
        double divergence,
        Func<int, ReadOnlySpan<double>> row,
        ReadOnlySpan<double> optimum,
        ReadOnlySpan<double> gradient
    )
    {
        (double q, double l, double ν) = (constants.Q, constants.L, constants.Nu);
        double k = 0.5 + 0.17 * q;
        double sum = divergence;
        for (int c = 0; c < optimum.Length; c++)
        {
            double yStar = gradient[c] - ν * optimum[c];
            (double x, double xt) = (row(0)[c] - optimum[c], q * l * (row(1)[c] - optimum[c]));
            (double y, double yt) = (row(2)[c] - yStar, row(3)[c] - yStar);
            (double z, double zt) = (row(4)[c] + gradient[c], row(5)[c] + gradient[c]);
            double squares = (4.0 / 3 + 3.3 * q) * xt * xt + 0.27 * y * y + (2.0 / 3 + 0.73 * q) * yt * yt;
            double products = 2 * q * (1.08 * xt * yt - 0.83 * xt * y - 0.16 * y * yt);
            sum += (squares + products + 1.28 * k * zt * zt) / l + k * (y + z) * (y + z) / ν - ν / 2 * x * x;
        }
        return sum;
    }

    /// <summary>The bound on the mean squared distance (1/n) Σ|xᵢ − x*|² for a Φ of n nodes, since h is (μ − ν)-strongly convex.</summary>
    public double MeanSquaredDistance(double potential, int nodes) => 2 * potential / ((constants.Mu - constants.Nu) * nodes);
}
