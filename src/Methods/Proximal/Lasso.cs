using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>r(x) = c|x|₁ (Tibshirani, 1996).</summary>
/// <param name="Weight">c.</param>
/// <param name="Positive">Whether x ≥ 0 is required too.</param>
[Choice("l1", "the lasso: sets single coefficients to zero")]
internal sealed record Lasso(
    [Key("c in c|x|₁; for least squares, twice scikit-learn's alpha", Name = "l1", Least = 0)] double Weight,
    [Key(Lasso.OfPositive)] bool Positive = false) : Regulariser
{
    internal const string OfPositive = "allow no coefficient below zero";

    /// <inheritdoc/>
    public override IProximal On(Coefficients coefficients) => new ElasticNet(Weight, 1, Positive);
}
