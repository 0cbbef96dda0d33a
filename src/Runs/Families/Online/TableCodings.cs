using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Methods.Online;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;
using Gossip.Runs.Building;

namespace Gossip.Runs.Families.Online;

/// <summary>Decides what the prepared columns of a table are to the learner of live rows.</summary>
internal static class TableCodings
{
    /// <summary>The topic of the set-up in which sites add up the entries of a wide sparse file.</summary>
    public const string Topic = "sums of sparse columns";

    /// <summary>
    /// A single learner gets the numbers, texts and gaps of the file, and measures the numbers as they come. On a graph, numbers are
    /// measured by the rows of all nodes, so that a weight means the same everywhere.
    /// </summary>
    /// <param name="table">The rows that are here.</param>
    /// <param name="isShared">Whether the learner has neighbours.</param>
    /// <param name="isTurned">Whether a rotation mixes the columns, which makes numbers of them all.</param>
    /// <param name="merge">Gives the sums of all nodes' features.</param>
    /// <param name="sites">The processes that have the other rows; null where all rows are here.</param>
    /// <param name="start">The coefficients of the start; empty for none.</param>
    public static TableCoding Of(TableReader table, bool isShared, bool isTurned, Merge merge, ISites? sites, double[] start)
    {
        FeatureMap map = table.Features;
        bool isSparseFile = table.Table.Sparse is not null && map.Categories.Count + map.Fills.Count == 0;
        if (isSparseFile)
            return isShared ? OfSharedSparseFile(table, sites) : OfSparseFile(table);
        (double Mean, double Deviation)[] moments = isShared ? [.. MomentsOf(table, merge)] : [];
        CodedColumn[] columns = isShared
            ? [.. moments.Select(each => InFixedUnits(each, map.HasBias))]
            : [.. map.Columns.Select(_ => new CodedColumn(ColumnKind.Number, 0, 1))];
        IReadOnlyList<(string Column, string? Text)> origins = isTurned ? [] : map.Origins;
        foreach ((int k, (string column, string? text)) in origins.Index())
        {
            // Without an intercept, a centred indicator is a number like any other.
            if (text is null || map.Factors[k] == 0 || (!map.HasBias && map.Shifts[k] != 0))
                continue;
            columns[k] = new(ColumnKind.Text, -map.Shifts[k] * map.Factors[k], map.Factors[k]);
            if (text != FeatureMap.Gap || isShared || !map.HasBias)
                continue;
            int number = map.Fills.TryGetValue(column, out double fill) ? map.Columns.ToList().IndexOf(column) : -1;
            if (number >= 0)
                columns[number] = columns[number] with { Gap = (k, (fill - map.Shifts[number]) * map.Factors[number]) };
            // A weight that the start has for the gaps of a text column stays in use.
            if (number >= 0 || start.Chunk(map.Width).All(coefficients => coefficients.ElementAtOrDefault(k) == 0))
                columns[k] = columns[k] with { Kind = ColumnKind.Gap };
        }
        return new(columns, map.HasBias, hasFixedUnits: isShared)
        {
            MeanSquares = isShared ? [.. columns.Zip(moments, MeanSquareOf)] : null,
        };
    }

    private static double MeanSquareOf(CodedColumn column, (double Mean, double Deviation) moments) =>
        Math.Pow(double.Hypot(moments.Mean - column.Zero, moments.Deviation) / column.Unit, 2);

    /// <summary>Zeros stay zeros, and the unit is a column's largest entry.</summary>
    private static TableCoding OfSparseFile(TableReader table)
    {
        IEnumerable<double> coefficients = table.UnitCoefficients().Take(table.Features.Columns.Count);
        CodedColumn[] columns = [.. coefficients.Select(coefficient => new CodedColumn(ColumnKind.Number, 0, 1 / coefficient))];
        return new(columns, table.Features.HasBias, hasFixedUnits: true);
    }

    /// <summary>Zeros stay zeros, and the unit is the root mean square of a column's entries at all nodes.</summary>
    private static TableCoding OfSharedSparseFile(TableReader table, ISites? sites)
    {
        int width = table.Features.Columns.Count;
        double[] sums = SiteSums.Total(sites, Topic, () => SumsOfEntries(table.Table.Sparse!, width));
        double[] counts = sums[..width];
        IEnumerable<double> units = counts.Zip(sums[width..], (count, squares) => squares > 0 ? Math.Sqrt(squares / count) : 1);
        CodedColumn[] columns = [.. units.Select(unit => new CodedColumn(ColumnKind.Number, 0, unit))];
        return new(columns, table.Features.HasBias, hasFixedUnits: true) { MeanSquares = [.. counts.Select(count => count / sums[^1])] };
    }

    /// <summary>The count of each column's entries, then the sum of their squares, and last the count of rows.</summary>
    private static double[] SumsOfEntries(SparseRows rows, int width)
    {
        double[] sums = new double[2 * width + 1];
        foreach ((int k, double entry) in rows.Pairs())
        {
            if (k == width || entry == 0)
                continue;
            sums[k]++;
            sums[width + k] += entry * entry;
        }
        sums[^1] = rows.Rows;
        return sums;
    }

    /// <summary>The unit is two deviations, as that of a live number. Without an intercept, numbers are measured from zero.</summary>
    private static CodedColumn InFixedUnits((double Mean, double Deviation) moments, bool hasBias)
    {
        double spread = hasBias ? moments.Deviation : double.Hypot(moments.Mean, moments.Deviation);
        bool varies = spread > 1e-9 * Math.Abs(moments.Mean);
        return new(ColumnKind.Number, hasBias ? moments.Mean : 0, varies ? 2 * spread : 1);
    }

    /// <summary>The mean and the deviation of each prepared column, over the rows of all nodes.</summary>
    private static IEnumerable<(double Mean, double Deviation)> MomentsOf(TableReader table, Merge merge)
    {
        FeatureSums sums = merge.OfPrepared([table.Table], table.Features);
        return Enumerable.Range(0, table.Features.Columns.Count).Select(k => (sums[k].Mean, sums.DeviationOf(k)));
    }
}
