using System.Numerics;
using System.Runtime.CompilerServices;

namespace Gossip.Data.Tables;

/// <summary>How many numbers each column of some cells has, and where they lie. One pass finds that for all columns.</summary>
internal sealed class ColumnRanges
{
    private readonly double[] _counts;
    private readonly double[] _least;
    private readonly double[] _most;

    /// <summary>Some bits are set for a column with a fraction.</summary>
    private readonly double[] _fractions;

    /// <param name="cells">The cells, row after row.</param>
    /// <param name="width">The cells of a row.</param>
    public ColumnRanges(double[] cells, int width)
    {
        double[] row = new double[width + Vector<double>.Count];
        (_counts, _fractions) = (new double[row.Length], new double[row.Length]);
        (_least, _most) = (new double[row.Length], new double[row.Length]);
        Array.Fill(_least, double.PositiveInfinity);
        Array.Fill(_most, double.NegativeInfinity);
        if (width == 1)
            AddColumn(cells);
        else
            AddRows(cells, width, row);
    }

    public (long Count, double Least, double Most, bool HasFractions) this[int column] =>
        ((long)_counts[column], _least[column], _most[column], _fractions[column] != 0);

    private void AddColumn(double[] cells)
    {
        (long count, double least, double most, bool hasFractions) = (0, _least[0], _most[0], false);
        foreach (double x in cells)
        {
            count += double.IsNaN(x) ? 0 : 1;
            least = x < least ? x : least;
            most = x > most ? x : most;
            hasFractions = hasFractions || x > Math.Floor(x);
        }
        (_counts[0], _least[0], _most[0], _fractions[0]) = (count, least, most, hasFractions ? 1 : 0);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRows(double[] cells, int width, double[] row)
    {
        for (int first = 0; first < cells.Length; first += width)
        {
            cells.AsSpan(first, width).CopyTo(row);
            for (int k = 0; k < width; k += Vector<double>.Count)
            {
                // No comparison holds for NaN.
                Vector<double> x = new(row, k);
                Vector<double> least = new(_least, k);
                Vector<double> most = new(_most, k);
                Vector.ConditionalSelect(Vector.LessThan(x, least), x, least).CopyTo(_least, k);
                Vector.ConditionalSelect(Vector.GreaterThan(x, most), x, most).CopyTo(_most, k);
                (new Vector<double>(_counts, k) + Vector.AndNot(Vector<double>.One, Vector.IsNaN(x))).CopyTo(_counts, k);
                (new Vector<double>(_fractions, k) | Vector.GreaterThan<double>(x, Vector.Floor(x))).CopyTo(_fractions, k);
            }
        }
    }
}
