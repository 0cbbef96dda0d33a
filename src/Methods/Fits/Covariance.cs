namespace Gossip.Methods.Fits;

/// <summary>The covariance of fitted parameters: τH⁻¹, or the sandwich H⁻¹MH⁻¹.</summary>
/// <param name="hessian">The factor of H.</param>
/// <param name="scale">τ.</param>
/// <param name="meat">M; null for the classical covariance.</param>
internal sealed class Covariance(Factor hessian, double scale, Symmetric? meat)
{
    /// <summary>The covariances of the combinations cᵀx, as a lower triangle, row after row.</summary>
    public double[] Of(IReadOnlyList<double[]> combinations)
    {
        double[][] solved = [.. combinations.Select(c => hessian.Solve(c))];
        List<double> triangle = [];
        foreach ((int i, double[] c) in combinations.Index())
        {
            double[] left = meat?.Times(solved[i]) ?? Array.ConvertAll(c, each => scale * each);
            triangle.AddRange(solved.Take(i + 1).Select(right => FitVectors.Dot(left, right)));
        }
        return [.. triangle];
    }

    /// <summary>The standard error of parameter k of d.</summary>
    public double StandardError(int k, int d)
    {
        double[] unit = new double[d];
        unit[k] = 1;
        return Math.Sqrt(Of([unit])[0]);
    }
}
