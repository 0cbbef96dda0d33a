using System.Numerics;
using System.Runtime.CompilerServices;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>
/// The moments of the columns of dense rows, without their gaps, in one pass (Welford, 1962). Each column is summed in the order of
/// its rows, so the width of the processor's vectors changes no bit.
/// </summary>
internal sealed class DenseMoments
{
    private readonly double[] _counts;
    private readonly double[] _means;
    private readonly double[] _squares;

    public DenseMoments(IReadOnlyList<Table> tables)
    {
        int width = tables[0].Width;
        double[] row = new double[width + Vector<double>.Count];
        _counts = new double[row.Length];
        _means = new double[row.Length];
        _squares = new double[row.Length];
        foreach (Table table in tables)
            AddRows(table, row);
    }

    public ColumnSums this[int column] => new((long)_counts[column], _means[column], _squares[column], null);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRows(Table table, double[] row)
    {
        int width = table.Width;
        for (int r = 0; r < table.Rows; r++)
        {
            table.CopyRow(r, row.AsSpan(0, width));
            for (int k = 0; k < width; k += Vector<double>.Count)
            {
                Vector<double> cell = new(row, k);
                Vector<double> isGap = Vector.IsNaN(cell);
                Vector<double> count = new(_counts, k);
                Vector<double> mean = new(_means, k);
                // A gap stands in as the mean, which moves neither the mean nor the squares.
                Vector<double> x = Vector.ConditionalSelect(isGap, mean, cell);
                Vector<double> from = x - mean;
                mean += from / (count + Vector<double>.One);
                mean.CopyTo(_means, k);
                (count + Vector.AndNot(Vector<double>.One, isGap)).CopyTo(_counts, k);
                (new Vector<double>(_squares, k) + from * (x - mean)).CopyTo(_squares, k);
            }
        }
    }
}
