using Gossip.Core;
using Gossip.Data.Preparation;
using Gossip.Objectives;
using MathNet.Numerics.Statistics;

namespace Gossip.Runs.Families.Online;

/// <summary>
/// Learners on a graph measure each column by its deviation over all rows. One wild cell would make all others of its column look alike.
/// </summary>
internal static class WildCells
{
    private const int SampleRows = 1000;

    /// <summary>A cell is wild if it alone makes the deviation so many times the column's usual spread.</summary>
    private const double Inflation = 1000;

    /// <summary>Refuses a dense table with such a cell.</summary>
    public static void Refuse(Table table)
    {
        if (table.Sparse is not null || table.Rows == 0)
            return;
        int count = Math.Min(table.Rows, SampleRows);
        double[][] sample = [.. Enumerable.Range(0, count).Select(k => table.CopyOf((int)((long)k * table.Rows / count)))];
        (double Median, double Reach)[] usual = [.. Enumerable.Range(0, table.Width).Select(UsualOf)];
        Func<int, ReadOnlySpan<double>> cellsOf = table.EntryReader();
        (double Distance, int Row, int Column) wildest = default;
        for (int row = 0; row < table.Rows; row++)
        {
            ReadOnlySpan<double> cells = cellsOf(row);
            for (int k = 0; k < cells.Length; k++)
                if (Math.Abs(cells[k] - usual[k].Median) is var distance && distance > Math.Max(usual[k].Reach, wildest.Distance))
                    wildest = (distance, row, k);
        }
        if (wildest.Distance > 0)
            throw InputException.At(
                table.Place(wildest.Row),
                $"a number in column {table.Columns[wildest.Column]} that dwarfs all others",
                "a corrected or empty cell, or no graph: a single learner cuts such a number"
            );

        (double, double) UsualOf(int column)
        {
            double[] cells = Array.ConvertAll(sample, row => row[column]);
            return (cells.Median(), Inflation * Math.Sqrt(table.Rows) * Spread.Of(cells) ?? double.PositiveInfinity);
        }
    }
}
