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

    private void AddSums(SparseRows part)
    {
        for (int e = 0; e < part.Values.Length; e++)
        {
            int k = part.Columns[e];
            if (double.IsNaN(part.Values[e]))
            {
                _gaps[k]++;
                continue;
            }
            _entries[k]++;
            _means[k] += part.Values[e];
        }
    }

    private void AddSquares(SparseRows part)
    {
        for (int e = 0; e < part.Values.Length; e++)
        {
            double off = part.Values[e] - _means[part.Columns[e]];
            if (!double.IsNaN(off))
                _squares[part.Columns[e]] += off * off;
        }
    }
}
