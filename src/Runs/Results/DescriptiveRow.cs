using Gossip.Data.Formulas;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives.Problems;

namespace Gossip.Runs.Results;

/// <summary>A line of <c>descriptives.csv</c>: a column of numbers or one level of a column, over all rows or those of one outcome.</summary>
/// <param name="Column">The column.</param>
/// <param name="Level">The level; null for numbers.</param>
/// <param name="Outcome">The class; null for all rows.</param>
/// <param name="Count">The rows with a number, or with this level; their weight where rows have weights.</param>
internal sealed record DescriptiveRow(string Column, string? Level, string? Outcome, double Count)
{
    /// <summary>The number of rows behind a <see cref="Count"/> that is a weight; else null.</summary>
    public long? Rows { get; private init; }

    /// <summary>The rows without a value, before they were dropped or filled; only over all rows.</summary>
    public long? Missing { get; private init; }

    /// <summary>The mean of numbers, or the share of a level.</summary>
    public double? Mean { get; private init; }

    public double? Deviation { get; private init; }

    /// <summary>All lines of a table, whose outcome a formula may have transformed.</summary>
    public static List<DescriptiveRow> Of(FirstTable table, ModelFormula? formula)
    {
        List<DescriptiveRow> rows = [];
        string[] classes = table.Classes is { Length: <= FirstTable.MostClasses } few ? [.. InOrder(few, "", null)] : [];
        foreach ((string column, ColumnSums all) in table.Columns)
        {
            string name =
                column == formula?.Target ? formula.Response.Text
                : column == ModelFormula.SiteColumn ? ModelFormula.Site
                : column;
            foreach (string? level in all.Texts is null ? (IEnumerable<string?>)[null] : InOrder(all.Texts.Keys, column, formula))
            {
                rows.Add(Of(name, level, null, all) with { Missing = table.GapsOf(column) });
                foreach (string label in classes)
                    if (table.Of(column, label) is { } sums)
                        rows.Add(Of(name, level, label, sums));
            }
        }
        return rows;
    }

    private static IEnumerable<string> InOrder(IEnumerable<string> levels, string column, ModelFormula? formula) =>
        ModelMatrix.InOrder(levels.Order(StringComparer.Ordinal), column, formula);

    private static DescriptiveRow Of(string column, string? level, string? outcome, ColumnSums sums)
    {
        long rows = level is null ? sums.Count : sums.Texts?.GetValueOrDefault(level) ?? 0;
        double count = level is null ? sums.Size : sums.SizeOf(level);
        return new(column, level, outcome, count)
        {
            Rows = sums.Weight is null ? null : rows,
            Mean =
                sums.Size == 0 ? null
                : level is null ? sums.Mean
                : count / sums.Size,
            Deviation = level is null && rows > 1 && count > 0 ? sums.Deviation : null,
        };
    }
}
