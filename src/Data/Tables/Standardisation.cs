using System.Numerics;
using System.Runtime.CompilerServices;
using Gossip.Core.Kernels;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>Replaces each feature by (feature − mean)·factor.</summary>
internal sealed record Standardisation(double[] Means, double[] Factors)
{
    /// <summary>
    /// What gives the features of a table the mean 0 and the deviation 1. Subtracting a mean would fill a column of compressed rows,
    /// so only their <see cref="SparseRows.FullColumns"/> are centred.
    /// </summary>
    public static Standardisation Of(FeatureSums sums, Table like)
    {
        double[] means = new double[like.Width];
        double[] factors = new double[like.Width];
        foreach (int k in like.FullColumns)
            means[k] = sums[k].Mean;
        for (int k = 0; k < factors.Length; k++)
            factors[k] = sums.FactorOf(k);
        return new(means, factors);
    }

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

    /// <summary>Whether a table has compressed rows, and keeps them.</summary>
    public bool KeepsZerosOf(Table table) =>
        table.Sparse is { } rows && Means.Length - Means.AsSpan().Count(0.0) == rows.FullColumns.Count(k => Means[k] != 0);

    /// <summary>Standardises a table in place.</summary>
    public void Apply(Table table)
    {
        if (table.InFile?.TryStandardise(Means, Factors) == true)
            return;
        if (KeepsZerosOf(table))
        {
            SparseRows rows = table.Sparse!;
            for (int e = 0; e < rows.Values.Length; e++)
                rows.Values[e] = (rows.Values[e] - Means[rows.Columns[e]]) * Factors[rows.Columns[e]];
            return;
        }
        table.Widen();
        Cores.ForRanges(table.Rows, (long)table.Rows * table.Width, (first, end) =>
        {
            for (int r = first; r < end; r++)
                Scale(table.Row(r), Means, Factors);
        });
    }
}
