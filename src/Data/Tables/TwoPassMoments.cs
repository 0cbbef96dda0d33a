using System.Numerics;
using System.Runtime.CompilerServices;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>
/// The moments that fill, standardise and centre dense rows. The first pass finds the means, and only standardising needs the second.
/// The oldest checkpoints are recognised by the bits of prepared rows, so the order of these sums must stay.
/// </summary>
internal sealed class TwoPassMoments
{
    private readonly IReadOnlyList<Table> _tables;
    private readonly long _rows;
    private readonly double[] _counts;
    private readonly double[] _totals;

    /// <summary>Σ x/n, the mean of a feature without gaps.</summary>
    private readonly double[] _means;

    public TwoPassMoments(IReadOnlyList<Table> tables)
    {
        (_tables, _rows) = (tables, tables.Sum(table => (long)table.Rows));
        int padded = tables[0].Width + Vector<double>.Count;
        (_counts, _totals, _means) = (new double[padded], new double[padded], new double[padded]);
        foreach (Table table in tables)
            AddRows(table);
    }

    /// <summary>The count of each feature's values and their mean, without the squares.</summary>
    public FeatureSums OfValues =>
        new(_rows, k => new((long)_counts[k], _totals[k] / Math.Max(1, _counts[k]), double.NaN, null)) { WithSquares = WithSquares };

    /// <summary>The means of rows without gaps, without the squares.</summary>
    public FeatureSums Means => new(_rows, k => new(_rows, _means[k], double.NaN, null));

    /// <summary>The sums of rows without gaps.</summary>
    public FeatureSums WithSquares()
    {
        double[] squares = new double[_means.Length];
        foreach (Table table in _tables)
            AddSquares(table, squares);
        return new(_rows, k => new(_rows, _means[k], squares[k], null));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRows(Table table)
    {
        double[] row = new double[_means.Length];
        for (int r = 0, rows = table.Rows; r < rows; r++)
        {
            table.CopyRow(r, row.AsSpan(0, table.Width));
            for (int k = 0; k < table.Width; k += Vector<double>.Count)
            {
                Vector<double> x = new(row, k);
                Vector<double> isGap = Vector.IsNaN(x);
                (new Vector<double>(_counts, k) + Vector.AndNot(Vector<double>.One, isGap)).CopyTo(_counts, k);
                (new Vector<double>(_totals, k) + Vector.AndNot(x, isGap)).CopyTo(_totals, k);
                (new Vector<double>(_means, k) + x / new Vector<double>(_rows)).CopyTo(_means, k);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddSquares(Table table, double[] squares)
    {
        double[] row = new double[_means.Length];
        for (int r = 0, rows = table.Rows; r < rows; r++)
        {
            table.CopyRow(r, row.AsSpan(0, table.Width));
            for (int k = 0; k < table.Width; k += Vector<double>.Count)
            {
                Vector<double> off = new Vector<double>(row, k) - new Vector<double>(_means, k);
                (new Vector<double>(squares, k) + off * off).CopyTo(squares, k);
            }
        }
    }
}
