using System.Numerics;
using System.Runtime.CompilerServices;
using Gossip.Core.Kernels;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>
/// The moments that standardise and centre dense rows without gaps. The oldest checkpoints are recognised by the bits of such rows,
/// so the order of these sums must stay. One thread sums a column in the order of its rows, so the number of threads changes no bit.
/// </summary>
internal static class TwoPassMoments
{
    public static FeatureSums Of(IReadOnlyList<Table> tables)
    {
        foreach (Table table in tables)
            table.Widen();
        long rows = tables.Sum(table => (long)table.Rows);
        ColumnSums[] sums = new ColumnSums[tables[0].Width];
        Cores.ForRanges(sums.Length, rows * sums.Length, (first, end) => Measure(tables, rows, first, sums.AsSpan(first..end)));
        return new(rows, k => sums[k]);
    }

    private static void Measure(IReadOnlyList<Table> tables, long rows, int first, Span<ColumnSums> sums)
    {
        double[] means = new double[sums.Length];
        double[] squares = new double[sums.Length];
        foreach (Table table in tables)
            for (int r = 0; r < table.Rows; r++)
                AddShares(table.Row(r).Slice(first, sums.Length), rows, means);
        foreach (Table table in tables)
            for (int r = 0; r < table.Rows; r++)
                AddSquares(table.Row(r).Slice(first, sums.Length), means, squares);
        for (int k = 0; k < sums.Length; k++)
            sums[k] = new(rows, means[k], squares[k], null);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddShares(ReadOnlySpan<double> row, double rows, double[] means)
    {
        int k = 0;
        for (; k + Vector<double>.Count <= row.Length; k += Vector<double>.Count)
            (new Vector<double>(means, k) + new Vector<double>(row[k..]) / new Vector<double>(rows)).CopyTo(means, k);
        for (; k < row.Length; k++)
            means[k] += row[k] / rows;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddSquares(ReadOnlySpan<double> row, double[] means, double[] squares)
    {
        int k = 0;
        for (; k + Vector<double>.Count <= row.Length; k += Vector<double>.Count)
        {
            Vector<double> off = new Vector<double>(row[k..]) - new Vector<double>(means, k);
            (new Vector<double>(squares, k) + off * off).CopyTo(squares, k);
        }
        for (; k < row.Length; k++)
            squares[k] += (row[k] - means[k]) * (row[k] - means[k]);
    }
}
