using System.Runtime.CompilerServices;

namespace Gossip.Data.Tables;

/// <summary>The moments of the columns of sparse rows, with their zeros and without their gaps, in two passes over the entries.</summary>
internal sealed class SparseMoments
{
    private readonly long _rows;
    private readonly long[] _entries;
    private readonly long[] _gaps;
    private readonly double[] _means;
    private readonly double[] _squares;

    public SparseMoments(IReadOnlyList<SparseRows> parts)
    {
        int width = parts[0].Width;
        _rows = parts.Sum(part => (long)part.Rows);
        (_entries, _gaps, _means, _squares) = (new long[width], new long[width], new double[width], new double[width]);
        foreach (SparseRows part in parts)
            AddSums(part);
        for (int k = 0; k < width; k++)
            _means[k] /= Math.Max(1, _rows - _gaps[k]);
        foreach (SparseRows part in parts)
            AddSquares(part);
    }

    public ColumnSums this[int column]
    {
        get
        {
            long count = _rows - _gaps[column];
            double ofZeros = (count - _entries[column]) * _means[column] * _means[column];
            return new(count, _means[column], _squares[column] + ofZeros, null);
        }
    }

    /// <summary>The number of rows that have an entry in a column.</summary>
    public long EntriesOf(int column) => _entries[column];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddSums(SparseRows part)
    {
        ReadOnlySpan<int> columns = part.Columns;
        ReadOnlySpan<double> values = part.Values;
        for (int e = 0; e < values.Length; e++)
        {
            int k = columns[e];
            if (double.IsNaN(values[e]))
            {
                _gaps[k]++;
                continue;
            }
            _entries[k]++;
            _means[k] += values[e];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddSquares(SparseRows part)
    {
        ReadOnlySpan<int> columns = part.Columns;
        ReadOnlySpan<double> values = part.Values;
        for (int e = 0; e < values.Length; e++)
        {
            double off = values[e] - _means[columns[e]];
            if (!double.IsNaN(off))
                _squares[columns[e]] += off * off;
        }
    }
}
