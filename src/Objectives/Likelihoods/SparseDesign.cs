using System.Runtime.CompilerServices;
using Gossip.Data.Tables;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Likelihoods;

/// <summary>Compressed rows. Each product costs in proportion to their entries.</summary>
internal sealed class SparseDesign(SparseRows a) : Design
{
    public override int Rows => a.Rows;

    public override int Width => a.Width;

    public override int Stride => a.Width;

    /// <summary>Whether each column has an entry in some of the tables; null unless all have compressed rows.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool[]? UsedColumns(IReadOnlyList<Table> tables)
    {
        bool[] isUsed = new bool[tables[0].Width];
        foreach (Table table in tables)
        {
            if (table.Sparse is not { } rows)
                return null;
            foreach (int column in rows.Columns)
                isUsed[column] = true;
        }
        return isUsed;
    }

    public override void CopyRow(int row, Span<double> features) => a.CopyRow(row, features);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Predict(int first, int outputs, ReadOnlySpan<double> x, Span<double> t)
    {
        for (int r = 0; r < CountFrom(first); r++)
        for (int o = 0; o < outputs; o++)
            t[o * Block + r] = a.Dot(first + r, x[(o * a.Width)..]);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddRows(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums)
    {
        for (int r = 0; r < CountFrom(first); r++)
        for (int o = 0; o < outputs; o++)
            a.AddTo(first + r, c[o * Block + r], sums[(o * a.Width)..]);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddSquares(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums)
    {
        for (int r = 0; r < CountFrom(first); r++)
        {
            ReadOnlySpan<int> columns = a.ColumnsOf(first + r);
            ReadOnlySpan<double> values = a.ValuesOf(first + r);
            for (int o = 0; o < outputs; o++)
            for (int e = 0; e < columns.Length; e++)
                sums[o * a.Width + columns[e]] += c[o * Block + r] * values[e] * values[e];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddGram(int first, ReadOnlySpan<double> c, Span<double> gram)
    {
        for (int r = 0; r < CountFrom(first); r++)
        {
            ReadOnlySpan<int> columns = a.ColumnsOf(first + r);
            ReadOnlySpan<double> values = a.ValuesOf(first + r);
            for (int e = 0; e < columns.Length; e++)
            for (int other = e; other < columns.Length; other++)
                gram[columns[e] * a.Width + columns[other]] += c[r] * values[e] * values[other];
        }
    }
}
