using System.Globalization;
using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Objectives.Data.Tables;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Data.Preparation;

/// <summary>Values that files do not have, as NaN in their tables: what takes their place comes from all rows that are learnt from.</summary>
internal static class Gaps
{
    /// <summary>Leaves out rows, or fills them in place; rows without a target are always left out. Returns what stands for gaps, by feature. Where <paramref name="sums"/> of all nodes are known, means are theirs. A table may lose all its rows only if it <paramref name="admitsNone"/>, and another keeps some. The gaps of <paramref name="truths"/> get a number that is neither 0 nor 1, by which a formula finds their level.</summary>
    public static IReadOnlyDictionary<string, double> Fill(ref IReadOnlyList<Table> tables, ref Table? test, MissingValues how, List<string> notes, AllSums? sums = null, bool admitsNone = false, IReadOnlyList<string>? truths = null)
    {
        Dictionary<string, double> fills = [];
        if (!tables.Any(table => table.HasGaps) && test?.HasGaps != true && sums is null) return fills;
        long before = tables.Sum(table => table.Rows);
        Table[] usable = [.. tables.Select(table => Usable(table, how, admitsNone))];
        if ((sums?.Rows ?? usable.Sum(table => table.Rows)) == 0) throw NoRowLeft(tables[0], how == MissingValues.Drop, admitsNone);
        tables = usable;
        test = test is null ? null : Usable(test, how, admitsNone && sums is not null);
        long left = before - tables.Sum(table => table.Rows);
        if (sums?.DroppedRows is { } dropped) (left, before) = (dropped, sums.Rows + dropped);
        string whose = sums is null ? "" : sums.DroppedRows is null ? " here" : " of all sites";
        if (left > 0) notes.Add(string.Create(CultureInfo.InvariantCulture, $"{left:N0} of {before:N0} rows{whose} are not used: they have no {(how == MissingValues.Drop ? "value in some columns" : "target")}"));
        if (how == MissingValues.Drop) return fills;
        IReadOnlyList<Table> known = tables;
        List<(int Column, double Value, bool IsTold)> gaps = [];
        (long[] counts, double[] totals) = sums is null ? Tally(known) : ([], []);
        long rows = known.Sum(table => (long)table.Rows);
        // in compressed rows, only the full columns can have gaps
        foreach (int k in known[0].Sparse?.FullColumns ?? Enumerable.Range(0, known[0].Width))
        {
            string name = known[0].Columns[k];
            if (sums is not null)
            {
                if (sums.HasGaps(name)) gaps.Add((k, fills[name] = FillOf(name, sums.MeanOf(name)), how == MissingValues.Indicator));
                // No other site knows of a gap in held-out rows, so the model does not record it.
                else if (test is { HasGaps: true } && HasGap(test, k)) gaps.Add((k, FillOf(name, sums.MeanOf(name)), false));
                continue;
            }
            if (counts[k] == 0 && (test is null || !HasGap(test, k))) continue;
            if (counts[k] == rows)
                throw InputException
                    .At(known[0].Source, $"no value in column {name}", $"at least one; problem.drop: {name} removes the column").In(name);
            double centre = how == MissingValues.Median ? Median(ValuesOf(known, k)) : totals[k] / (rows - counts[k]);
            gaps.Add((k, fills[name] = FillOf(name, centre), how == MissingValues.Indicator && counts[k] > 0));
        }
        IEnumerable<(string, long)> filled =
            from gap in gaps
            let name = known[0].Columns[gap.Column]
            where truths?.Contains(name) != true
            select (name, sums?.GapsOf(name) ?? counts[gap.Column]);
        notes.AddRange(NoteOfFilled([.. filled], how));
        tables = [.. tables.Select(table => Filled(table, gaps))];
        test = test is null ? null : Filled(test, gaps);
        return fills;

        double FillOf(string name, double fill) => truths?.Contains(name) == true ? Math.Clamp(fill, 1 - Math.BitDecrement(1.0), Math.BitDecrement(1.0)) : fill;
    }

    /// <summary>The rows that have targets, and all features where gaps are dropped. None is a mistake, unless the caller admits it.</summary>
    public static Table Usable(Table table, MissingValues how, bool admitsNone) => Whole(table, how == MissingValues.Drop, admitsNone);

    /// <summary>The numbers of the rows that have all features.</summary>
    public static int[] RowsWithFeatures(Table table) => [.. Enumerable.Range(0, table.Rows).Where(r => !HasNaN(table.EntriesOf(r)))];

    /// <summary>The features that a row lacks.</summary>
    public static IEnumerable<int> Lacking(Table table, int row) =>
        (table.Sparse?.ColumnsOf(row).ToArray() ?? Enumerable.Range(0, table.Width)).Where(k => double.IsNaN(table.At(row, k)));

    /// <summary>The rows that have targets.</summary>
    public static Table WithTargets(Table table) => Whole(table, isFeatureNeeded: false, admitsNone: false);

    /// <summary>The numbers of the rows that have targets, and all features if these are needed.</summary>
    public static int[] WholeRows(Table table, bool isFeatureNeeded) =>
        [.. Enumerable.Range(0, table.Rows).Where(r => !HasNaN(table.Target(r)) && table.Keys.Lacking?[r] is null && !(isFeatureNeeded && HasNaN(table.EntriesOf(r))))];

    /// <summary>The note on factors with gaps, which no mean can fill.</summary>
    public static IEnumerable<string> NoteOfLevels(IReadOnlyDictionary<string, IReadOnlyList<string>> categories, IEnumerable<string> truthsWithGaps) =>
        categories.Where(column => column.Value.Contains(FeatureMap.Gap)).Select(column => column.Key).Concat(truthsWithGaps).ToArray() is [_, ..] names
            ? [$"gaps are a level of their own, {FeatureMap.Gap}, in {WordList.Of(names)}; problem.missing: drop leaves their rows out"] : [];

    private static IEnumerable<string> NoteOfFilled((string Column, long Gaps)[] columns, MissingValues how)
    {
        string[] each = [.. columns.Where(column => column.Gaps > 0).Select(column => $"{column.Column} ({column.Gaps})")];
        string fill = how == MissingValues.Median ? "median" : "mean";
        string effect = how == MissingValues.Indicator ? "marked by an indicator" : "count as data";
        if (each.Length > 0) yield return string.Create(CultureInfo.InvariantCulture,
            $"{columns.Sum(column => column.Gaps):N0} missing values are filled with the {fill}, and {effect}: {WordList.Of(each)}; "
            + $"problem.missing: drop leaves their rows out");
    }

    /// <summary>The gaps of each column, and the sum of its values. Compressed rows count only in their full columns.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static (long[] Gaps, double[] Sums) Tally(IReadOnlyList<Table> tables)
    {
        long[] gaps = new long[tables[0].Width];
        double[] sums = new double[gaps.Length];
        int[] columns = [.. tables[0].Sparse?.FullColumns ?? Enumerable.Range(0, gaps.Length)];
        foreach (Table table in tables)
        {
            for (int r = 0; r < table.Rows; r++)
            {
                ReadOnlySpan<double> row = table.Sparse is null ? table.EntriesOf(r) : [];
                foreach (int k in columns)
                {
                    double value = row.IsEmpty ? table.At(r, k) : row[k];
                    if (double.IsNaN(value)) gaps[k]++;
                    else sums[k] += value;
                }
            }
        }
        return (gaps, sums);
    }

    private static double[] ValuesOf(IReadOnlyList<Table> tables, int column) =>
        [.. tables.SelectMany(table => Enumerable.Range(0, table.Rows).Select(r => table.At(r, column))).Where(x => !double.IsNaN(x))];

    private static int CountGaps(Table table, int column) => Enumerable.Range(0, table.Rows).Count(r => double.IsNaN(table.At(r, column)));

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static Table Filled(Table table, List<(int Column, double Value, bool IsTold)> gaps)
    {
        int first = table.Width;
        string[] more = [.. gaps.Where(gap => gap.IsTold).Select(gap => $"{table.Columns[gap.Column]}={FeatureMap.Gap}")];
        if (table.Sparse is { } sparse) return gaps.Count == 0 ? table : table.With([.. table.Columns, .. more], Filled(sparse, gaps));
        if (more.Length > 0) table = table.Extended([.. table.Columns, .. more], 0);
        for (int r = 0; r < table.Rows && gaps.Count > 0; r++)
        {
            Span<double> row = table.Row(r);
            int at = first;
            foreach ((int column, double value, bool isTold) in gaps)
            {
                bool isGap = double.IsNaN(row[column]);
                if (isGap) row[column] = value;
                if (isGap && isTold) row[at] = 1;
                if (isTold) at++;
            }
        }
        return table;
    }

    private static SparseRows Filled(SparseRows rows, List<(int Column, double Value, bool IsTold)> gaps)
    {
        int[] told = [.. gaps.Where(gap => gap.IsTold).Select(gap => gap.Column)];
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
    private static InputException NoRowLeft(Table table, bool isFeatureNeeded, bool isOfFormula)
    {
        string place = table.Owner is { } owner ? $"{table.Source}, client {owner}" : table.Source;
        IEnumerable<int> rows = Enumerable.Range(0, table.Rows);
        if (!isFeatureNeeded || rows.All(r => HasNaN(table.Target(r))))
        {
            string? target = table.TargetNames is [var first, ..] ? first : null;
            return InputException.At(place, $"a missing value in every row of the target {target}".TrimEnd(), "rows with a target").In(target);
        }
        string name = MostGaps(table);
        string cure = isOfFormula && table.Keys.Lacking?.Contains(name) != true ? $"a formula without {name} does not need it" : $"problem.drop: {name} removes the column";
        return InputException.At(place, $"a missing value in every row, most often in column {name}", $"complete rows; problem.missing: mean, median or indicator fills them, and {cure}").In(name);
    }

    private static string MostGaps(Table table) =>
        (table.Sparse?.FullColumns ?? Enumerable.Range(0, table.Width)).Select(k => KeyValuePair.Create(table.Columns[k], CountGaps(table, k)))
            .Concat((table.Keys.Lacking ?? []).OfType<string>().CountBy(column => column)).MaxBy(column => column.Value).Key;

    private static bool HasGap(Table table, int column)
    {
        for (int r = 0; r < table.Rows; r++)
            if (double.IsNaN(table.At(r, column))) return true;
        return false;
    }

    private static bool HasNaN(ReadOnlySpan<double> values)
    {
        foreach (double value in values)
            if (double.IsNaN(value)) return true;
        return false;
    }

    private static double Median(double[] values)
    {
        Array.Sort(values);
        return (values[(values.Length - 1) / 2] + values[values.Length / 2]) / 2;
    }
}
