using Gossip.Data.Tables;
using Gossip.Objectives.Models;

namespace Gossip.Data.Preparation;

/// <summary>
/// Turns the sums of features into those of the file's columns, and back. Nodes tell the sums of columns, since each node has
/// indicators only for its own texts.
/// </summary>
internal static class NamedSums
{
    /// <summary>The sums of the columns that some features come from.</summary>
    /// <param name="features">The features, each with its place, its column and its text.</param>
    /// <param name="sumsOf">The sums of a feature. Those of an indicator must not be weighted.</param>
    /// <param name="weightOf">The weight of the rows that have an indicator; null where rows have no weights.</param>
    public static Dictionary<string, ColumnSums> OfColumns(
        IEnumerable<(int Index, (string Column, string? Text) Item)> features,
        Func<int, ColumnSums> sumsOf,
        Func<int, double>? weightOf = null
    )
    {
        Dictionary<string, ColumnSums> columns = [];
        foreach (var column in features.Where(feature => feature.Item.Text != FeatureMap.Gap).GroupBy(feature => feature.Item.Column))
        {
            Dictionary<string, int> levels = column
                .Where(feature => feature.Item.Text is not null)
                .DistinctBy(feature => feature.Item.Text)
                .ToDictionary(feature => feature.Item.Text!, feature => feature.Index);
            columns[column.Key] = levels.Count == 0 ? sumsOf(column.Last().Index) : OfLevels(levels);
        }
        return columns;

        ColumnSums OfLevels(Dictionary<string, int> levels)
        {
            Dictionary<string, long> counts = levels.ToDictionary(level => level.Key, level => OnesOf(sumsOf(level.Value)));
            Dictionary<string, double>? sizes = weightOf is null
                ? null
                : levels.ToDictionary(each => each.Key, each => weightOf(each.Value));
            return new(counts.Values.Sum(), 0, 0, counts) { Weight = sizes?.Values.Sum(), TextWeights = sizes };
        }

        static long OnesOf(ColumnSums indicator) => (long)Math.Round(indicator.Count * indicator.Mean);
    }

    /// <summary>The sums of a map's features, before they are shifted and scaled.</summary>
    public static FeatureSums OfFeatures(TableSums told, FeatureMap map)
    {
        IReadOnlyList<(string Column, string? Text)> origins = map.Origins;
        return new(told.Rows, k => SumsOf(origins[k].Column, origins[k].Text));

        ColumnSums SumsOf(string name, string? text)
        {
            ColumnSums column = told.Columns.GetValueOrDefault(name) ?? new(told.Rows, 0, 0, null);
            long others = told.Rows - column.Count;
            if (text is null)
                return told.OmitsZeros ? column.With(new(others, 0, 0, null)) : column;
            return ColumnSums.OfIndicator(text == FeatureMap.Gap ? others : column.Texts?.GetValueOrDefault(text) ?? 0, told.Rows);
        }
    }
}
