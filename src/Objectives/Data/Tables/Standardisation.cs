using System.Numerics;
using System.Runtime.CompilerServices;

namespace Gossip.Objectives.Data.Tables;

/// <summary>What gave features mean 0 and deviation 1: (feature − mean)·factor.</summary>
internal sealed record Standardisation(double[] Means, double[] Factors, IReadOnlyList<string> Notes)
{
    /// <summary>
    /// The deviation, as a share of a feature's size, up to which the feature is constant: each row may put the mean off by a rounding.
    /// </summary>
    public static double Rounding(long rows) => Math.Max(1e-13, 2e-16 * rows);

    /// <summary>Standardises a row in place.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Scale(Span<double> row, double[] means, double[] factors)
    {
        int k = 0;
        for (; k + Vector<double>.Count <= row.Length; k += Vector<double>.Count)
            ((new Vector<double>(row[k..]) - new Vector<double>(means, k)) * new Vector<double>(factors, k)).CopyTo(row[k..]);
        for (; k < row.Length; k++)
            row[k] = (row[k] - means[k]) * factors[k];
    }
}
