using Gossip.Objectives.Data.Formats;
using Gossip.Objectives.Data.Preparation;
using Gossip.Objectives.Data.Tables;
using MathNet.Numerics.Statistics;

namespace Gossip.Objectives.Models;

/// <summary>The fills of the columns that have no gap in the training rows. Only new rows need them.</summary>
internal static class SpareFills
{
    /// <summary>The fills by column; none unless the options fill gaps.</summary>
    /// <param name="tables">The training rows, after <see cref="Gaps.Fill"/>.</param>
    /// <param name="read">Their files.</param>
    /// <param name="fills">The fills of the columns with gaps.</param>
    /// <param name="options">How gaps are filled, and the sums of all sites where only some rows are here.</param>
    public static Dictionary<string, double> Of(
        IReadOnlyList<Table> tables,
        TableSet read,
        IReadOnlyDictionary<string, double> fills,
        ColumnOptions options
    )
    {
        Dictionary<string, double> spare = [];
        bool omitsZeros = options.All?.OmitsZeros == true || (tables[0].Sparse is not null && read.Categories.Count == 0);
        if (options.Missing is MissingValues.Refuse or MissingValues.Drop || omitsZeros)
            return spare;
        FeatureMap map = new(tables[0].Columns, [], [], [], false, []) { Categories = read.Categories, Fills = fills };
        ColumnSums[][]? sums = tables[0].InFile?.Sums is { } ofFile ? [ofFile] : null;
        foreach ((int k, (string column, string? text)) in map.Origins.Index())
        {
            if (fills.ContainsKey(column) || spare.ContainsKey(column))
                continue;
            if (text is null)
                // A formula has no level between false and true.
                spare[column] = read.Formula?.Truths.Contains(column) == true ? Math.Round(Centre(k, column)) : Centre(k, column);
            else if (!read.Categories[column].Contains(FeatureMap.Gap))
                spare[column] = 0;
        }
        return spare;

        double Centre(int feature, string column)
        {
            if (options.All is { } all)
                return all.MeanOf(column);
            if (options.Missing == MissingValues.Median)
                return ArrayStatistics.MedianInplace([.. tables.SelectMany(table => ValuesOf(table, feature))]);
            sums ??= [.. tables.Where(table => table.Rows > 0).Select(FeatureSums.Of)];
            return sums.Select(own => own[feature]).Aggregate((total, more) => total.With(more)).Mean;
        }
    }

    private static IEnumerable<double> ValuesOf(Table table, int feature) =>
        Enumerable.Range(0, table.Rows).Select(row => table.At(row, feature));
}
