namespace Gossip.Methods.Fits;

/// <summary>The covariance of fitted parameters: τH⁻¹, or the sandwich H⁻¹MH⁻¹.</summary>
/// <param name="hessian">The factor of H.</param>
/// <param name="scale">τ.</param>
/// <param name="meat">M; null for the classical covariance.</param>
internal sealed class Covariance(Factor hessian, double scale, Symmetric? meat)
{
    /// <summary>The standard error of cᵀx.</summary>
    public double StandardError(double[] c)
    {
        double[] v = hessian.Solve(c);
        return Math.Sqrt(meat?.Form(v) ?? scale * Reals.Dot(c, v));
    }

    /// <summary>The standard error of parameter k of d.</summary>
    public double StandardError(int k, int d)
    {
        double[] unit = new double[d];
        unit[k] = 1;
        return StandardError(unit);
    }
}
