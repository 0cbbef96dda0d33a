using System.IO.Enumeration;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>What the columns of a file are, by their places.</summary>
/// <param name="Features">What is learnt from.</param>
/// <param name="Targets">What is to be predicted; none where the targets stand apart.</param>
/// <param name="Client">Whose a row is; −1 where no column says it.</param>
internal sealed record ColumnRoles(int[] Features, int[] Targets, int Client)
{
    /// <summary>Names that programs give to the numbers of rows when they save a table.</summary>
    private static readonly string[] s_index = ["", "Unnamed: 0", "__index_level_0__"];

    /// <summary>The column of <see cref="ColumnOptions.Cluster"/>; −1 for none.</summary>
    public int Cluster { get; init; } = -1;

    /// <summary>The columns of a formula's strata.</summary>
    public int[] Strata { get; init; } = [];

    /// <summary>The columns that a formula removes; see <see cref="ModelFrame.Removed"/>.</summary>
    public int[] Removed { get; init; } = [];

    /// <summary>The columns that are left out as <see cref="IdColumns"/>.</summary>
    public int[] Ids { get; init; } = [];

    public bool Uses(int column) => column == Client || Targets.Contains(column) || Features.Contains(column);

    /// <summary>Whether a column is named like the numbers of rows. Its cells then decide whether it is a feature.</summary>
    public static bool MayCountRows(RawData data, int column) => s_index.Contains(data.Names?[column]);

    public static ColumnRoles Of(RawData data, ColumnOptions options, List<string> notes)
    {
        if (data.Rows == 0) throw InputException.At(data.Source, "no rows", "one sample per line");
        int client = options.ClientColumn is { } column ? data.Column(column, "client column") : -1;
        HashSet<int> dropped = Found(data, options.Drop, "drop");
        int cluster = options.Cluster is { } grouping ? data.Column(grouping, "column of method.cluster") : -1;
        int[] strata = options.Formula is null ? [] : ModelFrame.Strata(data, options.Formula, client >= 0);
        if (Array.FindIndex(strata, dropped.Contains) is >= 0 and var stratum) throw InputException.At("problem.drop", $"'{data.NameOf(strata[stratum])}'", "no column of the formula's strata");
        if (cluster >= 0) dropped.Add(cluster);
        if (data.HasRowNames) dropped.Add(0);
        HashSet<int>? chosen = options.Columns is null ? null : Found(data, options.Columns, "columns");
        DropFillers(data, client, areChosen: chosen is not null, dropped, options.ChoosesColumns ? [] : notes);
        int[] targets = data.Labels is null ? TargetsOf(data, options, k => k != client && !dropped.Contains(k), notes)
            : options.Target is null || data.HasNamedTarget ? []
            : throw InputException.At(
                data.Source, "no column names", $"no target '{options.Target}': files of this kind contain their own targets");
        int[] features = [.. Enumerable.Range(0, data.Width).Where(k => k != client && !targets.Contains(k) && !dropped.Contains(k) && chosen?.Contains(k) != false)];
        int[] ids = options.DropsIds && features.Length > 1 ? Array.FindAll(features, k => IdColumns.IsId(data, k)) : [];
        features = ids is [] ? features : [.. features.Except(ids)];
        int[] removed = [];
        if (options.Formula is { } formula) (features, removed) = (ModelFrame.Used(data, features, formula, cluster), ModelFrame.Removed(data, features, formula));
        if (options.Missing == MissingValues.Drop && data.HasGaps)
            foreach (int k in removed.Where(k => !features.Contains(k) && data.CellsOf(k).Any(cell => double.IsNaN(cell) && Cells.TextOf(cell) is null)))
                notes.Add($"rows without {data.NameOf(k)} are left out, as in R, although the formula removes it");
        int[] others = [client, cluster, .. strata, .. targets];
        data.RequireReadable(k => others.Contains(k) || features.Contains(k), features);
        if (features.Length == 0 && !options.AdmitsNoFeatures)
            throw InputException.At(data.Source, data.Width == 1 ? "one column" : "no column left", "features and a target");
        return new(features, targets, client) { Cluster = cluster, Strata = strata, Removed = removed, Ids = ids };
    }

    /// <summary>Drops the columns that only come from the way in which the table was saved.</summary>
    private static void DropFillers(RawData data, int client, bool areChosen, HashSet<int> dropped, List<string> notes)
    {
        // a separator at the end of each line makes a column of nothing
        if (data.HasGaps && data.Width > 1 && data.Names?[^1] is null or "" && IsEmpty(data, data.Width - 1)) dropped.Add(data.Width - 1);
        // a sheet whose table begins in column B has one in front
        if (data.HasGaps)
            foreach (int k in Enumerable.Range(0, data.Width).Where(k => data.Names?[k] is null or "" && !dropped.Contains(k) && IsEmpty(data, k)))
            {
                notes.Add($"column {k + 1} is empty and has no name, so it is skipped");
                dropped.Add(k);
            }
        if (client < 0 && data.Names?[0] == LeafFile.ClientColumn && LeafFile.IsAt(data.Source)) dropped.Add(0);
        if (!areChosen && data.Names is not null)
            foreach (int k in Enumerable.Range(0, data.Width).Where(k => k != client && s_index.Contains(data.Names[k]) && !dropped.Contains(k) && CountsRows(data, k)))
            {
                notes.Add($"column {k + 1} has no name and contains row numbers, so it is not a feature; problem.columns can select it");
                dropped.Add(k);
            }
    }

    private static int[] TargetsOf(RawData data, ColumnOptions options, Func<int, bool> isLeft, List<string> notes)
    {
        int last = data.Width - 1;
        while (last >= 0 && !isLeft(last)) last--;
        if (data.Width < 2 && !(options.AdmitsNoFeatures && options.Target is not null) || last < 0) throw InputException.At(data.Source, "one column", "features and a target");
        if (options.Target is not { } target) return [OutsideLists(data, DefaultTarget.Of(data, last, isLeft, options, notes))];
        int[] columns = [.. target.Names.SelectMany(name => TargetColumns(data, name))];
        if (columns.Length != columns.Distinct().Count()) throw InputException.At(data.Source, $"a duplicate column in the targets {target}", "each once");
        return columns.Length < data.Width || options.AdmitsNoFeatures ? columns : throw InputException.At(data.Source, $"all {data.Width} columns as targets", "at least one feature");
    }

    private static IEnumerable<int> TargetColumns(RawData data, string name) =>
        data.Lists.FirstOrDefault(list => list.Name == name)?.Columns ?? [data.Column(name, "target column")];

    /// <summary>Refuses the last number of an embedding as the target that nobody named.</summary>
    private static int OutsideLists(RawData data, int target) =>
        data.Lists.FirstOrDefault(list => list.Length > 1 && list.Columns.Contains(target)) is not { } last ? target
        : throw InputException.At(data.Source, $"no target beside {last.Name}",
            data.Names is null ? "an array labels or y" : "a column label or y; problem.target names another");

    /// <summary>The columns of names, numbers, ranges and patterns.</summary>
    private static HashSet<int> Found(RawData data, ColumnNames? wanted, string key)
    {
        HashSet<int> found = [];
        foreach (string each in wanted?.Names ?? [])
        {
            ListColumn[] lists = data.Names?.Contains(each) == true ? [] : [.. data.Lists.Where(list => list.Matches(each))];
            found.UnionWith(lists.SelectMany(list => list.Columns));
            if (Array.Exists(lists, list => list.Name == each)) continue;
            if (data.Names?.Contains(each) != true && each.Split('-') is [var first, var last] && data.Number(first) is { } from && data.Number(last) is { } to && from <= to)
                found.UnionWith(Enumerable.Range(from, to - from + 1));
            else if (!each.AsSpan().ContainsAny('*', '?') || data.Names?.Contains(each) == true) found.Add(data.Column(each, $"column of problem.{key}"));
            else
            {
                int[] fitting = [.. Enumerable.Range(0, data.Width).Where(k => data.Names is not null && FileSystemName.MatchesSimpleExpression(each, data.Names[k], ignoreCase: false))];
                if (fitting.Length + lists.Length == 0)
                    throw InputException.At(data.Source, $"no column '{each}'", $"a pattern of problem.{key} that matches a column")
                        .In(each);
                found.UnionWith(fitting);
            }
        }
        return found;
    }

    public static bool IsEmpty(RawData data, int column) =>
        data.CellsOf(column).All(cell => double.IsNaN(cell) && Cells.TextOf(cell) is null);

    /// <summary>Whether a column has a whole number for each row, and none twice.</summary>
    private static bool CountsRows(RawData data, int column)
    {
        if (data.Words.ContainsKey(column) || data.Mixed.ContainsKey(column)) return false;
        double[] values = data.Values;
        HashSet<double> seen = [];
        for (int at = column; at < values.Length; at += data.Width)
            if (!double.IsInteger(values[at]) || values[at] < 0 || !seen.Add(values[at])) return false;
        return true;
    }
}
