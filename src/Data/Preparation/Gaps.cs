using System.Globalization;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Data.Preparation;

/// <summary>Finds, drops and fills the values that files do not have, which are NaN in their tables.</summary>
internal static class Gaps
{
    /// <summary>The rows that have targets, and all features where gaps are dropped. None is a mistake, unless it is admitted.</summary>
    public static Table Usable(Table table, MissingValues how, bool admitsNone) =>
        table.HasGaps ? Whole(table, how == MissingValues.Drop, admitsNone) : table;

    /// <summary>For predictions, a table without its rows of weight 0, which must move no fill or scale. Some row stays.</summary>
    public static Table Weighted(Table table, ColumnOptions options)
    {
        if (options is not { IsForPredictions: true, RowWeights: { } name } || table.Columns.ToList().IndexOf(name) is not (>= 0 and var k))
            return table;
        int[] rows = [.. Enumerable.Range(0, table.Rows).Where(row => table.At(row, k) != 0)];
        return rows.Length == table.Rows || rows is [] ? table : table.Part(rows);
    }

    /// <summary>The features that some row lacks.</summary>
    public static IEnumerable<int> ColumnsOf(Table table)
    {
        FeatureSums sums = FeatureSums.Of(table);
        return table.FullColumns.Where(k => sums.GapsOf(k) > 0);
    }

    /// <summary>The numbers of the rows that have all features.</summary>
    public static int[] RowsWithFeatures(Table table) => Complete(table, needsTargets: false, needsFeatures: true);

    /// <summary>The features that a row lacks.</summary>
    public static IEnumerable<int> Lacking(Table table, int row) =>
        (table.Sparse?.ColumnsOf(row).ToArray() ?? Enumerable.Range(0, table.Width)).Where(k => double.IsNaN(table.At(row, k)));

    /// <summary>The rows that have targets.</summary>
    public static Table WithTargets(Table table) => Whole(table, isFeatureNeeded: false, admitsNone: false);

    /// <summary>The numbers of the rows that have targets, and all features if these are needed.</summary>
    public static int[] WholeRows(Table table, bool isFeatureNeeded) => Complete(table, needsTargets: true, isFeatureNeeded);

    /// <summary>The note on factors with gaps, which no mean can fill.</summary>
    public static IEnumerable<string> NoteOfLevels(IReadOnlyDictionary<string, IReadOnlyList<string>> categories, IEnumerable<string> truthsWithGaps) =>
        categories.Where(column => column.Value.Contains(FeatureMap.Gap)).Select(column => column.Key).Concat(truthsWithGaps).ToArray() is [_, ..] names
            ? [$"gaps are a level of their own, {FeatureMap.Gap}, in {WordList.Of(names)}; problem.missing: drop leaves their rows out"] : [];

    /// <summary>The note on the gaps that were filled, by column.</summary>
    public static IEnumerable<string> NoteOfFilled((string Column, long Gaps)[] columns, MissingValues how)
    {
        string[] each = [.. columns.Where(column => column.Gaps > 0).Select(column => $"{column.Column} ({column.Gaps})")];
        string fill = how == MissingValues.Median ? "median" : "mean";
        string effect = how == MissingValues.Indicator ? "marked by an indicator" : "count as data";
        if (each.Length > 0) yield return string.Create(CultureInfo.InvariantCulture,
            $"{columns.Sum(column => column.Gaps):N0} missing values are filled with the {fill}, and {effect}: {WordList.Of(each)}; "
            + $"problem.missing: drop leaves their rows out");
    }

    private static int CountGaps(Table table, int column) => Enumerable.Range(0, table.Rows).Count(r => double.IsNaN(table.At(r, column)));

    /// <summary>The table with its gaps filled. The indicators of gaps follow its features.</summary>
    public static Table Filled(Table table, List<Fill> gaps)
    {
        IEnumerable<string> marks = gaps.Where(gap => gap.IsMarked).Select(gap => $"{table.Columns[gap.Column]}={FeatureMap.Gap}");
        IReadOnlyList<string> columns = table.Sparse is null && !marks.Any() ? table.Columns : [.. table.Columns, .. marks];
        return table.Sparse is { } sparse ? table.With(columns, Filled(sparse, gaps)) : table.Then(columns, new Filling(table.Width, gaps));
    }

    private static SparseRows Filled(SparseRows rows, List<Fill> gaps)
    {
        int[] told = [.. gaps.Where(gap => gap.IsMarked).Select(gap => gap.Column)];
        Dictionary<int, double> fills = gaps.ToDictionary(gap => gap.Column, gap => gap.Value);
        SparseBuilder filled = new(rows.Values.Length);
        for (int r = 0; r < rows.Rows; r++)
        {
            for (int e = rows.Starts[r]; e < rows.Starts[r + 1]; e++) filled.Add(rows.Columns[e], double.IsNaN(rows.Values[e]) ? fills[rows.Columns[e]] : rows.Values[e]);
            for (int k = 0; k < told.Length; k++)
                if (double.IsNaN(rows[r, told[k]])) filled.Add(rows.Width + k, 1);
            filled.EndRow();
        }
        return filled.Build(rows.Width + told.Length, rows.FullColumns);
    }

    private static Table Whole(Table table, bool isFeatureNeeded, bool admitsNone)
    {
        int[] rows = WholeRows(table, isFeatureNeeded);
        return rows.Length == table.Rows ? table : rows.Length > 0 || admitsNone ? table.Part(rows) : throw NoRowLeft(table, isFeatureNeeded, isOfFormula: false);
    }

    /// <summary>The mistake of a table without a complete row. It names the column with most gaps.</summary>
    public static InputException NoRowLeft(Table table, bool isFeatureNeeded, bool isOfFormula)
    {
        string place = table.Owner is { } owner ? $"{table.Source}, client {owner}" : table.Source;
        IEnumerable<int> rows = Enumerable.Range(0, table.Rows);
        if (!isFeatureNeeded || rows.All(r => Numbers.HasGap(table.Target(r))))
        {
            string? target = table.TargetNames is [var first, ..] ? first : null;
            return InputException.At(place, $"a missing value in every row of the target {target}".TrimEnd(), "rows with a target").In(target);
        }
        string name = MostGaps(table);
        string cure = isOfFormula && table.Keys.Lacking?.Contains(name) != true ? $"a formula without {name} does not need it" : $"problem.drop: {name} removes the column";
        return InputException.At(place, $"a missing value in every row, most often in column {name}", $"complete rows; problem.missing: mean, median or indicator fills them, and {cure}").In(name);
    }

    private static string MostGaps(Table table) =>
        table.FullColumns.Select(k => KeyValuePair.Create(table.Columns[k], CountGaps(table, k)))
            .Concat((table.Keys.Lacking ?? []).OfType<string>().CountBy(column => column)).MaxBy(column => column.Value).Key;

    /// <summary>The numbers of the rows that have their targets and keys, or their features, or all of them.</summary>
    private static int[] Complete(Table table, bool needsTargets, bool needsFeatures)
    {
        Func<int, ReadOnlySpan<double>> entriesOf = table.EntryReader();
        bool mayLackTargets = needsTargets && (table.Keys.Lacking is not null || Numbers.HasGap(table.Targets));
        List<int> rows = new(table.Rows);
        for (int r = 0, count = table.Rows; r < count; r++)
        {
            bool lacksTarget = mayLackTargets && (Numbers.HasGap(table.Target(r)) || table.Keys.Lacking?[r] is not null);
            if (!lacksTarget && !(needsFeatures && Numbers.HasGap(entriesOf(r)))) rows.Add(r);
        }
        return [.. rows];
    }
}
