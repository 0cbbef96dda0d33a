using Gossip.Core;

namespace Gossip.Methods.Trust;

/// <summary>Per coordinate, the middle value, or the mean of the middle two.</summary>
[Choice("median", "the median of each coordinate (Yin et al., 2018)")]
public sealed record Median : Aggregator
{
    internal static void Of(Updates v, Span<double> result) => TrimmedMean.Of(v, (v.Count - 1) / 2, result);

    /// <inheritdoc/>
    protected override void Fold(Updates v, Span<double> result) => Of(v, result);
}
