using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>r(x) = c(ρ|x|₁ + (1 − ρ)|x|²/2) (Zou and Hastie, 2005).</summary>
/// <param name="Weight">c.</param>
/// <param name="L1Ratio">ρ.</param>
/// <param name="Positive">Whether x ≥ 0 is required too.</param>
[Choice("elastic-net", "lasso and ridge together: keeps or drops correlated features jointly")]
public sealed record ElasticNet(
    [Key("c in c(ρ|x|₁ + (1 − ρ)|x|²/2); for least squares, twice scikit-learn's alpha", Name = "elastic-net", Least = 0)] double Weight,
    [Key("ρ, the fraction of the lasso", Least = 0, Most = 1)] double L1Ratio = 0.5,
    [Key(Lasso.OfPositive)] bool Positive = false) : Regulariser, IProximal
{
    /// <inheritdoc/>
    public override IProximal On(Coefficients coefficients) => this;

    /// <inheritdoc/>
    public void Prox(Span<double> x, double t)
    {
        double threshold = t * Weight * L1Ratio, ridge = 1 / (1 + t * Weight * (1 - L1Ratio));
        foreach (ref double each in x) each = ridge * (each - Math.Clamp(each, Positive ? double.NegativeInfinity : -threshold, threshold));
    }

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x)
    {
        double sum = 0;
        foreach (double each in x) sum += L1Ratio * Math.Abs(each) + (1 - L1Ratio) * each * each / 2;
        return Weight * sum;
    }
}
