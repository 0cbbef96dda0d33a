using System.Numerics;
using System.Runtime.CompilerServices;
using Gossip.Objectives.Data.Tables;
using Gossip.Objectives.Kernels;

namespace Gossip.Objectives.Data.Preparation;

/// <summary>Standardises dense rows in place. One thread sums a column in the order of its rows, so the number of threads changes no bit.</summary>
internal static class DenseScaling
{
    /// <summary>The mean of each feature, and the inverse of its standard deviation; 0 for a constant feature.</summary>
    public static (double[] Means, double[] Factors) Of(IReadOnlyList<Table> tables)
    {
        if (tables[0].InFile is { Sums: { } sums } inFile)
            return Of(sums, inFile.Divisor);
        foreach (Table table in tables)
            table.Widen();
        int width = tables[0].Width;
        long rows = tables.Sum(table => (long)table.Rows);
        (double[] means, double[] factors) = (new double[width], new double[width]);
        double rounding = Standardisation.Rounding(rows);
        Cores.ForRanges(width, rows * width, (first, end) => Measure(tables, rows, rounding, first..end, means, factors));
        return (means, factors);
    }

    /// <summary>Replaces each feature by (feature − mean)·factor.</summary>
    public static void Apply(Table table, double[] means, double[] factors)
    {
        if (table.InFile?.TryStandardise(means, factors) == true)
            return;
        table.Widen();
        Cores.ForRanges(table.Rows, (long)table.Rows * table.Width, (first, end) =>
        {
            for (int r = first; r < end; r++)
                Standardisation.Scale(table.Row(r), means, factors);
        });
    }

    private static (double[] Means, double[] Factors) Of(ColumnSums[] sums, double divisor)
    {
        double rounding = Standardisation.Rounding(sums[0].Count);
        return (Array.ConvertAll(sums, column => column.Mean / divisor), Array.ConvertAll(sums, FactorOf));

        double FactorOf(ColumnSums column) =>
            Math.Sqrt(column.Squares / column.Count) is var deviation && deviation > rounding * Math.Abs(column.Mean)
                ? divisor / deviation
                : 0;
    }

    private static void Measure(IReadOnlyList<Table> tables, double rows, double rounding, Range columns, double[] means, double[] factors)
    {
        (int first, int width) = columns.GetOffsetAndLength(means.Length);
        (double[] mean, double[] squares, double[] largest) = (new double[width], new double[width], new double[width]);
        foreach (Table table in tables)
        {
            for (int r = 0; r < table.Rows; r++)
                AddShares(table.Row(r)[columns], rows, mean);
        }
        foreach (Table table in tables)
        {
            for (int r = 0; r < table.Rows; r++)
                AddSquares(table.Row(r)[columns], mean, squares, largest);
        }
        for (int k = 0; k < width; k++)
        {
            double deviation = Math.Sqrt(squares[k] / rows);
            bool isConstant = deviation <= rounding * largest[k];
            (means[first + k], factors[first + k]) = (mean[k], isConstant ? 0 : 1 / deviation);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddShares(ReadOnlySpan<double> row, double rows, double[] mean)
    {
        int k = 0;
        for (; k + Vector<double>.Count <= row.Length; k += Vector<double>.Count)
            (new Vector<double>(mean, k) + new Vector<double>(row[k..]) / new Vector<double>(rows)).CopyTo(mean, k);
        for (; k < row.Length; k++)
            mean[k] += row[k] / rows;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddSquares(ReadOnlySpan<double> row, double[] mean, double[] squares, double[] largest)
    {
        int k = 0;
        for (; k + Vector<double>.Count <= row.Length; k += Vector<double>.Count)
        {
            Vector<double> x = new(row[k..]);
            Vector<double> off = x - new Vector<double>(mean, k);
            (new Vector<double>(squares, k) + off * off).CopyTo(squares, k);
            Vector.Max(new Vector<double>(largest, k), Vector.Abs(x)).CopyTo(largest, k);
        }
        for (; k < row.Length; k++)
        {
            squares[k] += (row[k] - mean[k]) * (row[k] - mean[k]);
            largest[k] = Math.Max(largest[k], Math.Abs(row[k]));
        }
    }
}
