using System.Numerics;
using System.Runtime.CompilerServices;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>
/// The moments of features without their gaps, in one pass. They are summed around each feature's first value, so a large mean cancels
/// no digits. A stored study recognises the terms of a site's formula by these bits.
/// </summary>
internal sealed class ShiftedMoments
{
    private readonly long _rows;
    private readonly double[] _origins;
    private readonly double[] _sums;
    private readonly double[] _squares;
    private readonly double[] _gaps;

    public ShiftedMoments(IReadOnlyList<Table> tables)
    {
        int padded = tables[0].Width + Vector<double>.Count;
        _rows = tables.Sum(table => (long)table.Rows);
        (_origins, _sums, _squares, _gaps) = (new double[padded], new double[padded], new double[padded], new double[padded]);
        foreach (int k in tables[0].FullColumns)
            _origins[k] = FirstValue(tables, k);
        foreach (Table table in tables)
        {
            if (table.Sparse is { } sparse)
                AddEntries(sparse);
            else
                AddRows(table);
        }
    }

    public ColumnSums this[int feature]
    {
        get
        {
            double count = _rows - _gaps[feature];
            double mean = _sums[feature] / Math.Max(1, count);
            return new((long)count, _origins[feature] + mean, Math.Max(0, _squares[feature] - mean * _sums[feature]), null);
        }
    }

    private static double FirstValue(IReadOnlyList<Table> tables, int feature)
    {
        foreach (Table table in tables)
            for (int r = 0; r < table.Rows; r++)
                if (!double.IsNaN(table.At(r, feature)))
                    return table.At(r, feature);
        return 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRows(Table table)
    {
        int width = table.Width;
        double[] row = new double[_origins.Length];
        for (int r = 0; r < table.Rows; r++)
        {
            table.CopyRow(r, row.AsSpan(0, width));
            for (int k = 0; k < width; k += Vector<double>.Count)
            {
                Vector<double> apart = new Vector<double>(row, k) - new Vector<double>(_origins, k);
                Vector<double> isGap = Vector.IsNaN(apart);
                apart = Vector.AndNot(apart, isGap);
                (new Vector<double>(_sums, k) + apart).CopyTo(_sums, k);
                (new Vector<double>(_squares, k) + apart * apart).CopyTo(_squares, k);
                (new Vector<double>(_gaps, k) + (isGap & Vector<double>.One)).CopyTo(_gaps, k);
            }
        }
    }

    private void AddEntries(SparseRows rows)
    {
        if (rows.WithoutBias is { } bare)
        {
            _sums[bare.Width] += rows.Rows;
            _squares[bare.Width] += rows.Rows;
            rows = bare;
        }
        ReadOnlySpan<int> columns = rows.Columns;
        ReadOnlySpan<double> values = rows.Values;
        for (int e = 0; e < values.Length; e++)
        {
            int k = columns[e];
            double apart = values[e] - _origins[k];
            if (double.IsNaN(apart))
                _gaps[k]++;
            else
                (_sums[k], _squares[k]) = (_sums[k] + apart, _squares[k] + apart * apart);
        }
    }
}
