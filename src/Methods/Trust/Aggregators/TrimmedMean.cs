using Gossip.Core;

namespace Gossip.Methods.Trust;

/// <summary>Per coordinate, the mean without the f least and the f greatest (Yin, Chen, Ramchandran and Bartlett, ICML 2018).</summary>
[Choice("trimmed", "per coordinate, the mean without the smallest and largest values (Yin et al., 2018)")]
public sealed record TrimmedMean : Aggregator
{
    internal static void Of(Updates v, int f, Span<double> result)
    {
        for (int k = 0; k < result.Length; k++)
        {
            double sum = 0;
            foreach ((double value, _) in v.Sorted(k, static (v, i, k) => v[i][k])[f..^f]) sum += value;
            result[k] = sum / (v.Count - 2 * f);
        }
    }

    /// <inheritdoc/>
    protected override void Fold(Updates v, Span<double> result) => Of(v, Liars, result);
}
