namespace Gossip.Core;

/// <summary>
/// Sums from the first term to the last. Stored fingerprints hash optima that were found in this order, and short vectors need no
/// registers. Long vectors are faster with <see cref="Reals"/>.
/// </summary>
internal static class InOrder
{
    /// <summary>Σ aₖbₖ over the length of <paramref name="a"/>.</summary>
    public static double Dot(ReadOnlySpan<double> a, ReadOnlySpan<double> b)
    {
        double sum = 0;
        for (int k = 0; k < a.Length; k++)
            sum += a[k] * b[k];
        return sum;
    }
}
