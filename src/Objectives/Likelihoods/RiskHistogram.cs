namespace Gossip.Objectives.Likelihoods;

/// <summary>
/// The weights of two classes by their predicted log-odds t: first the bins of the negative class, then those of the positive one.
/// Bins are even in asinh(t/4), so they are 0.03 wide at even odds, and 0.08 at odds of 1 in 10,000.
/// </summary>
internal static class RiskHistogram
{
    public const int Length = 2 * Bins;

    private const int Bins = 512;

    /// <summary>Adds a row, of which a share is positive. It is also counted in <paramref name="rows"/>, unless that is empty.</summary>
    public static void Add(double t, double share, double weight, Span<double> histogram, Span<double> rows)
    {
        int bin = (int)Math.Clamp(Bins * (0.5 + Math.Asinh(t / 4) / 4), 0, Bins - 1);
        histogram[bin] += weight * (1 - share);
        histogram[Bins + bin] += weight * share;
        if (rows.IsEmpty)
            return;
        rows[bin] += share < 1 ? 1 : 0;
        rows[Bins + bin] += share > 0 ? 1 : 0;
    }

    /// <summary>Merges neighbouring bins of each class until each has the least number of rows. A smaller class is left out.</summary>
    public static void Widen(Span<double> histogram, ReadOnlySpan<double> rows, int least)
    {
        for (int first = 0; first < histogram.Length; first += Bins)
            WidenClass(histogram.Slice(first, Bins), rows.Slice(first, Bins), least);
    }

    /// <summary>Whether over a tenth of all pairs of classes share a bin, which hides their order.</summary>
    public static bool IsCoarse(ReadOnlySpan<double> histogram)
    {
        (double negatives, double positives, double tied) = (0, 0, 0);
        for (int bin = 0; bin < Bins; bin++)
        {
            tied += histogram[bin] * histogram[Bins + bin];
            negatives += histogram[bin];
            positives += histogram[Bins + bin];
        }
        return tied > 0.1 * negatives * positives;
    }

    /// <summary>The area under the ROC curve, in which pairs within one bin count half. NaN unless the bins hold the whole weight.</summary>
    public static double Auc(ReadOnlySpan<double> histogram, double weight)
    {
        (double negatives, double positives, double ordered) = (0, 0, 0);
        for (int bin = 0; bin < Bins; bin++)
        {
            ordered += histogram[Bins + bin] * (negatives + histogram[bin] / 2);
            negatives += histogram[bin];
            positives += histogram[Bins + bin];
        }
        return Math.Abs(negatives + positives - weight) <= 1e-9 * weight ? ordered / (negatives * positives) : double.NaN;
    }

    private static void WidenClass(Span<double> weights, ReadOnlySpan<double> rows, int least)
    {
        double[] narrow = [.. weights];
        weights.Clear();
        double left = rows.ToArray().Sum();
        List<int> merged = [];
        double mergedRows = 0;
        for (int bin = 0; bin < Bins; bin++)
        {
            merged.Add(bin);
            mergedRows += rows[bin];
            left -= rows[bin];
            if (mergedRows < least || (left > 0 && left < least))
                continue;
            Spread(merged, narrow, weights);
            merged.Clear();
            mergedRows = 0;
        }
    }

    /// <summary>
    /// Spreads the weight of some bins evenly, with their mean and variance. The edges of a wide bin thus come from sums over all its rows,
    /// and not from its outermost rows. Without the variance, the classes would seem to overlap less than they do.
    /// </summary>
    private static void Spread(List<int> bins, double[] narrow, Span<double> wide)
    {
        double weight = bins.Sum(bin => narrow[bin]);
        double mean = bins.Sum(bin => narrow[bin] * bin) / weight;
        double variance = bins.Sum(bin => narrow[bin] * (bin - mean) * (bin - mean)) / weight;
        int first = (int)Math.Max(0, Math.Round(mean - Math.Sqrt(3 * variance)));
        int last = (int)Math.Min(Bins - 1, Math.Round(mean + Math.Sqrt(3 * variance)));
        for (int bin = first; bin <= last; bin++)
            wide[bin] += weight / (last - first + 1);
    }
}
