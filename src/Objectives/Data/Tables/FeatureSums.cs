using System.Numerics;
using System.Runtime.CompilerServices;

namespace Gossip.Objectives.Data.Tables;

/// <summary>The count, mean and squares of each feature of a table, in one pass over its rows. Gaps do not count.</summary>
internal static class FeatureSums
{
    public static ColumnSums[] Of(Table table)
    {
        int padded = table.Width + Vector<double>.Count;
        // Sums are taken around a feature's first value, so that a large mean cancels no digits.
        double[] origins = new double[padded],
            sums = new double[padded],
            squares = new double[padded],
            gaps = new double[padded];
        foreach (int k in table.Sparse?.FullColumns ?? Enumerable.Range(0, table.Width))
            origins[k] = FirstValue(table, k);
        double[] row = new double[padded];
        for (int r = 0; r < table.Rows; r++)
        {
            if (table.Sparse is { } sparse)
                AddEntries(sparse.ColumnsOf(r), sparse.ValuesOf(r));
            else
                AddRow(r);
        }
        ColumnSums[] features = new ColumnSums[table.Width];
        for (int k = 0; k < features.Length; k++)
        {
            double count = table.Rows - gaps[k];
            double mean = sums[k] / Math.Max(1, count);
            features[k] = new((long)count, origins[k] + mean, Math.Max(0, squares[k] - mean * sums[k]), null);
        }
        return features;

        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        void AddRow(int r)
        {
            table.CopyRow(r, row.AsSpan(0, table.Width));
            for (int k = 0; k < table.Width; k += Vector<double>.Count)
            {
                Vector<double> apart = new Vector<double>(row, k) - new Vector<double>(origins, k);
                Vector<double> isGap = Vector.IsNaN(apart);
                apart = Vector.AndNot(apart, isGap);
                (new Vector<double>(sums, k) + apart).CopyTo(sums, k);
                (new Vector<double>(squares, k) + apart * apart).CopyTo(squares, k);
                (new Vector<double>(gaps, k) + (isGap & Vector<double>.One)).CopyTo(gaps, k);
            }
        }

        void AddEntries(ReadOnlySpan<int> columns, ReadOnlySpan<double> values)
        {
            for (int e = 0; e < columns.Length; e++)
            {
                int k = columns[e];
                double apart = values[e] - origins[k];
                if (double.IsNaN(apart))
                    gaps[k]++;
                else
                    (sums[k], squares[k]) = (sums[k] + apart, squares[k] + apart * apart);
            }
        }
    }

    /// <summary>The weighted sums of one number of each row (West, 1979). A weight that is missing or negative counts as 0.</summary>
    public static ColumnSums Weighted(Func<int, double> valueOf, double[] weights)
    {
        (long count, double total, double mean, double squares) = (0, 0, 0, 0);
        for (int row = 0; row < weights.Length; row++)
        {
            double value = valueOf(row);
            count += double.IsNaN(value) ? 0 : 1;
            if (double.IsNaN(value) || !(weights[row] > 0))
                continue;
            double from = value - mean;
            total += weights[row];
            mean += from * weights[row] / total;
            squares += weights[row] * from * (value - mean);
        }
        return new(count, mean, squares, null) { Weight = total };
    }

    private static double FirstValue(Table table, int feature)
    {
        for (int r = 0; r < table.Rows; r++)
            if (!double.IsNaN(table.At(r, feature)))
                return table.At(r, feature);
        return 0;
    }
}
