using Gossip.Core;

namespace Gossip.Methods.Trust.Aggregators;

/// <summary>Per coordinate, the mean without the f least and the f greatest (Yin, Chen, Ramchandran and Bartlett, ICML 2018). With weights, each end loses the weight of the f heaviest.</summary>
[Choice("trimmed", "per coordinate, the mean without the smallest and largest values (Yin et al., 2018)")]
internal sealed record TrimmedMean : Aggregator
{
    /// <summary>The weighted mean of each coordinate without the weight <paramref name="cut"/> at either end.</summary>
    internal static void Of(Updates v, double cut, Span<double> result)
    {
        double end = v.TotalWeight - cut;
        for (int k = 0; k < result.Length; k++)
        {
            double sum = 0, below = 0;
            foreach ((double value, int place) in v.Sorted(k, static (v, i, k) => v[i][k]))
            {
                double kept = Math.Min(below + v.Weight(place), end) - Math.Max(below, cut);
                if (kept > 0) sum += kept * value;
                below += v.Weight(place);
            }
            result[k] = sum / (end - cut);
        }
    }

    /// <inheritdoc/>
    public override bool TakesWeights => true;

    /// <inheritdoc/>
    protected override void Fold(Updates v, Span<double> result) => Of(v, v.HeaviestWeight(Liars), result);
}
