namespace Gossip.Methods.Online.Ensembles;

/// <summary>The steps of an ensemble, each twice the one before.</summary>
internal static class RatePool
{
    /// <summary>
    /// min{1/(8L), √(D²/(8G²T))·2^(i−1)}, i = 1..N, N = ⌈½ log₂(G²T/(8D²L²))⌉ + 1: from the best step for a comparator that stands
    /// still to the largest that is stable.
    /// </summary>
    public static double[] Theory(double diameter, double gradientBound, double smoothness, long rounds)
    {
        (double D, double G, double L) = (diameter, gradientBound, smoothness);
        int N = Math.Max(1, (int)Math.Ceiling(0.5 * Math.Log2(G * G * rounds / (8 * D * D * L * L))) + 1);
        double least = Math.Sqrt(D * D / (8 * G * G * rounds));
        return [.. Enumerable.Range(0, N).Select(i => Math.Min(1 / (8 * L), least * Math.Pow(2, i)))];
    }

    /// <summary>Steps from <paramref name="least"/> on, doubled until one passes <paramref name="most"/>.</summary>
    public static double[] Doubling(double least, double most)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(least);
        List<double> rates = [least];
        while (rates[^1] <= most) rates.Add(2 * rates[^1]);
        return [.. rates];
    }
}
