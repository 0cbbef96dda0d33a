using Gossip.Core;

namespace Gossip.Methods.Trust.Aggregators;

/// <summary>Per coordinate, the value with at most half of the weight on either side, or the mean of two such values.</summary>
[Choice("median", "the median of each coordinate (Yin et al., 2018)")]
internal sealed record Median : Aggregator
{
    internal static void Of(Updates v, Span<double> result) => TrimmedMean.Of(v, Math.Floor((v.TotalWeight - 1) / 2), result);

    /// <inheritdoc/>
    public override bool TakesWeights => true;

    /// <inheritdoc/>
    protected override void Fold(Updates v, Span<double> result) => Of(v, result);
}
