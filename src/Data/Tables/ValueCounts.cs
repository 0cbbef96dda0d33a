using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Gossip.Data.Tables;

/// <summary>Counts how often each number occurs.</summary>
internal static class ValueCounts
{
    /// <summary>Most labels are among so many whole numbers from −1 on, which need no look-up.</summary>
    private const int Small = 256;

    /// <summary>The counts of some numbers, in no order. It stops beyond <paramref name="most"/> different ones.</summary>
    /// <param name="numbers">The numbers. NaN counts as one, and −0 as 0.</param>
    /// <param name="step">The distance between two of them.</param>
    /// <param name="most">How many different ones are of interest.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static Dictionary<double, long> Of(ReadOnlySpan<double> numbers, int step = 1, int most = int.MaxValue)
    {
        Dictionary<double, long> counts = [];
        long[] small = new long[Small];
        for (int at = 0; at < numbers.Length && counts.Count <= most; at += step)
        {
            double number = numbers[at];
            int whole = double.ConvertToIntegerNative<int>(number);
            if (whole != number || (uint)(whole + 1) >= Small)
                CollectionsMarshal.GetValueRefOrAddDefault(counts, number, out _)++;
            else if (small[whole + 1]++ == 0)
                counts[whole] = 0;
        }
        for (int k = 0; k < Small; k++)
            if (small[k] > 0)
                counts[k - 1] = small[k];
        return counts;
    }
}
