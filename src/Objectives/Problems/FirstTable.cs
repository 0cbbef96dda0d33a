using System.Globalization;
using Gossip.Core.Kernels;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

/// <summary>
/// The sums behind a paper's first table: counts, means and squares of each column, over all training rows and for each class. They are
/// one flat list, so that sites add them as they add the sums of their columns, also behind masks. Row weights apply to all columns
/// but their own.
/// </summary>
/// <param name="Sums">The sums, each under its group and its column.</param>
internal sealed record FirstTable(IReadOnlyDictionary<string, ColumnSums> Sums)
{
    /// <summary>A table with more columns is not described, and one with more classes is not split.</summary>
    public const int MostColumns = 200,
        MostClasses = 10;

    /// <summary>The groups. That of a class is its label after <see cref="OfClass"/>.</summary>
    private const string All = "all",
        Gaps = "gaps",
        Unused = "unused",
        OfClass = "=";

    private const char Separator = '\0';

    /// <summary>The rows that were left out for a missing value.</summary>
    public long DroppedRows => Sums[Unused].Count;

    /// <summary>The sums of each column over all rows. The outcome comes first.</summary>
    public Dictionary<string, ColumnSums> Columns => Group(All);

    /// <summary>The labels of the classes; none for a regression.</summary>
    public string[] Classes =>
        field ??= [.. Sums.Keys.Where(IsOfClass).Select(key => key[OfClass.Length..key.IndexOf(Separator)]).Distinct()];

    /// <summary>The rows without a value in a column, whether they were then dropped or not.</summary>
    public long GapsOf(string column) => Sums.GetValueOrDefault(KeyOf(Gaps, column))?.Count ?? 0;

    /// <summary>The sums of a column in a class; null where some site has kept them back.</summary>
    public ColumnSums? Of(string column, string label) =>
        Classes.Sum(each => InClass(column, each).Count) == Sums[KeyOf(All, column)].Count ? InClass(column, label) : null;

    /// <summary>Describes the rows of one node.</summary>
    /// <param name="table">Its training rows, before gaps are dropped or filled.</param>
    /// <param name="categories">The texts of the columns that became indicators.</param>
    /// <param name="options">How the rows are used, and the site's guards. Only the rows of a fit are described; others are counted.</param>
    public static FirstTable Of(Table table, IReadOnlyDictionary<string, IReadOnlyList<string>> categories, ProblemOptions options)
    {
        Table kept = Data.Preparation.Gaps.Usable(table, options.Table.Missing, options.Table.AdmitsNoRows);
        Dictionary<string, ColumnSums> sums = new() { [Unused] = Counted(table.Rows - kept.Rows) };
        int width = table.Width - categories.Values.Sum(texts => texts.Count - 1);
        if (!options.Table.IsOfFit || table.Columns is NumberedNames || options.Table.Shape is not null || width > MostColumns)
            return new(sums);

        FeatureMap features = FeatureMap.Of(table, categories);
        int weights = table.Columns.ToList().IndexOf(options.Table.RowWeights!);
        Dictionary<string, Table>? classes = options.HasLabels && kept.Rows > 0 ? ByClass(kept) : null;
        Dictionary<string, Dictionary<string, ColumnSums>> groups = SumsOf(classes ?? new() { [""] = kept }, features, weights);
        Dictionary<string, ColumnSums> all = ColumnSums.Together([OfTargets(kept, classes, options, weights), .. groups.Values]);
        Put(All, all);

        // A text that no training row has is not told.
        foreach ((string key, ColumnSums each) in sums.Where(each => each.Value.Texts is not null).ToArray())
            sums[key] = WithTexts(each, [.. each.Texts!.Where(text => text.Value > 0).Select(text => text.Key)]);
        Dictionary<string, ColumnSums> before = kept == table ? all : SumsOf(table, features, weights: -1);
        foreach ((string column, ColumnSums each) in all)
            sums[KeyOf(Gaps, column)] = Counted(
                table.Rows - (before.GetValueOrDefault(column) ?? TargetsOf(table, column, weights: -1)).Count
            );

        HashSet<string> withheld = [.. (classes ?? []).Values.SelectMany(rows => Withheld(rows, categories, options))];
        foreach ((string label, Dictionary<string, ColumnSums> group) in classes is null ? [] : groups)
            Put(OfClass + label, group.Where(each => !withheld.Contains(each.Key)).Select(WithToldTexts));
        return new(sums);

        void Put(string group, IEnumerable<KeyValuePair<string, ColumnSums>> columns)
        {
            foreach ((string column, ColumnSums each) in columns)
                sums[KeyOf(group, column)] = each;
        }

        KeyValuePair<string, ColumnSums> WithToldTexts(KeyValuePair<string, ColumnSums> column) =>
            sums[KeyOf(All, column.Key)].Texts is { } told ? new(column.Key, WithTexts(column.Value, [.. told.Keys])) : column;
    }

    /// <summary>The table of the rows of several nodes.</summary>
    public static FirstTable Together(IEnumerable<FirstTable> nodes) => new(ColumnSums.Together(nodes.Select(node => node.Sums)));

    /// <summary>The same without the classes of a column that one of some sites keeps back: a total of the rest could be one site's own.</summary>
    public FirstTable AsFarAsAllTell(IEnumerable<FirstTable> sites)
    {
        HashSet<string> withheld =
        [
            .. sites.SelectMany(site => site.Columns.Keys.Except(site.Sums.Keys.Where(IsOfClass).Select(ColumnOf))),
        ];
        return new(Sums.Where(each => !IsOfClass(each.Key) || !withheld.Contains(ColumnOf(each.Key))).ToDictionary());
    }

    private static string KeyOf(string group, string column) => $"{group}{Separator}{column}";

    private static string ColumnOf(string key) => key[(key.IndexOf(Separator) + 1)..];

    private static bool IsOfClass(string key) => key.StartsWith(OfClass, StringComparison.Ordinal);

    private static ColumnSums Counted(long rows) => new(rows, 0, 0, null);

    private static ColumnSums WithTexts(ColumnSums sums, string[] texts) =>
        sums with
        {
            Texts = texts.ToDictionary(text => text, text => sums.Texts![text]),
            TextWeights = sums.Weight is null ? null : texts.ToDictionary(text => text, sums.SizeOf),
        };

    private Dictionary<string, ColumnSums> Group(string group) =>
        Sums.Where(each => each.Key.StartsWith(KeyOf(group, ""), StringComparison.Ordinal))
            .ToDictionary(each => ColumnOf(each.Key), each => each.Value);

    private ColumnSums InClass(string column, string label) => Sums.GetValueOrDefault(KeyOf(OfClass + label, column)) ?? Counted(0);

    /// <summary>The rows of each class; null for too many classes, and for proportions.</summary>
    private static Dictionary<string, Table>? ByClass(Table table)
    {
        List<double> labels = [];
        List<List<int>> rows = [];
        for (int row = 0; row < table.Rows; row++)
        {
            int k = labels.IndexOf(table.Targets[row]);
            if (k < 0 && (labels.Count == MostClasses || !double.IsInteger(table.Targets[row])))
                return null;
            if (k < 0)
            {
                labels.Add(table.Targets[row]);
                rows.Add([]);
            }
            rows[k < 0 ? ^1 : k].Add(row);
        }
        Dictionary<string, Table> classes = [];
        for (int k = 0; k < labels.Count; k++)
            classes[table.Texts?[(int)labels[k]] ?? labels[k].ToString(CultureInfo.InvariantCulture)] = table.Part([.. rows[k]]);
        return classes;
    }

    private static Dictionary<string, ColumnSums> OfTargets(
        Table table,
        Dictionary<string, Table>? classes,
        ProblemOptions options,
        int weights
    )
    {
        IEnumerable<string> names = table.TargetNames.Distinct();
        if (classes is null || (options.Table.AdmitsProportions && table.Texts is null))
            return options.HasLabels && table is { Texts: not null, Rows: > 0 }
                ? []
                : names.ToDictionary(name => name, name => TargetsOf(table, name, weights));
        Dictionary<string, double>? sizes =
            weights < 0 ? null : classes.ToDictionary(each => each.Key, each => WeightsOf(each.Value, weights).Sum());
        ColumnSums labels = new(table.Rows, 0, 0, classes.ToDictionary(each => each.Key, each => (long)each.Value.Rows));
        return names.ToDictionary(name => name, _ => labels with { Weight = sizes?.Values.Sum(), TextWeights = sizes });
    }

    private static ColumnSums TargetsOf(Table table, string name, int weights)
    {
        int output = table.TargetNames.ToList().IndexOf(name);
        return weights < 0
            ? TargetSums.SumsOf(table, output)
            : ColumnSums.Weighted(row => table.Target(row)[output], WeightsOf(table, weights));
    }

    /// <summary>The weight of each row. The fit will refuse one that is missing or negative.</summary>
    private static double[] WeightsOf(Table table, int feature) =>
        [.. Enumerable.Range(0, table.Rows).Select(row => double.MaxNumber(0, table.At(row, feature)))];

    /// <summary>The columns whose sums in these rows would rest on fewer rows than the site's <c>--min-count</c>.</summary>
    private static IEnumerable<string> Withheld(
        Table rows,
        IReadOnlyDictionary<string, IReadOnlyList<string>> categories,
        ProblemOptions options
    ) =>
        options.Guards is { } guards
            ? ColumnTally.Of(rows, categories, options).Where(column => guards.SmallCells([column]).Any()).Select(column => column.Name)
            : [];

    /// <summary>The sums of several groups of rows, each on a core.</summary>
    private static Dictionary<string, Dictionary<string, ColumnSums>> SumsOf(
        Dictionary<string, Table> groups,
        FeatureMap features,
        int weights
    )
    {
        Table[] tables = [.. groups.Values];
        var sums = new Dictionary<string, ColumnSums>[tables.Length];
        Cores.For(tables.Length, tables.Sum(rows => (long)rows.Rows * rows.Width), k => sums[k] = SumsOf(tables[k], features, weights));
        return groups.Keys.Zip(sums).ToDictionary();
    }

    /// <summary>The sums of the file's columns, from those of their features. The feature <paramref name="weights"/> weighs the rows; −1 for none.</summary>
    private static Dictionary<string, ColumnSums> SumsOf(Table rows, FeatureMap features, int weights)
    {
        FeatureSums moments = FeatureSums.Of(rows);
        IReadOnlyList<(string Column, string? Text)> origins = features.Origins;
        if (weights < 0)
            return NamedSums.OfColumns(origins.Index(), k => moments[k]);
        double[] w = WeightsOf(rows, weights);
        return NamedSums.OfColumns(
            origins.Index(),
            k => k == weights || origins[k].Text is not null ? moments[k] : ColumnSums.Weighted(row => rows.At(row, k), w),
            indicator => w.Where((_, row) => rows.At(row, indicator) == 1).Sum()
        );
    }
}
