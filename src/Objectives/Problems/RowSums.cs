using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Core;
using Gossip.Objectives.Data.Formats;
using Gossip.Objectives.Data.Preparation;
using Gossip.Objectives.Data.Tables;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

/// <summary>What a node tells the others of its training rows, so that all can prepare theirs alike while data stay where they are.</summary>
/// <param name="Settings">What the numbers depend on.</param>
/// <param name="Rows">How many rows there are.</param>
/// <param name="Columns">The columns that are features, by name.</param>
/// <param name="Labels">The labels that occur, where there are classes.</param>
internal sealed record RowSums(string Settings, long Rows, IReadOnlyDictionary<string, ColumnSums> Columns, IReadOnlyList<string> Labels)
{
    private const string Ending = ".sums.json", Expected = "a file that 'gossip data --sums' wrote";

    private static readonly JsonSerializerOptions s_json = new() { WriteIndented = true, NewLine = "\n", PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    /// <summary>The <see cref="TargetSums"/>; null where no intercept needs them, and in stored sums that lack them.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyDictionary<string, ColumnSums>? Targets { get; init; }

    /// <summary>What the sums of a problem depend on.</summary>
    public static string SettingsOf(ProblemOptions options) => $"{options.Table}, test {options.TestShare}{(options.TestShare is null ? "" : $" by seed {options.Seed}")}";

    /// <summary>Of the rows in a node's file.</summary>
    public static RowSums Of(ProblemOptions options, string file, int node, ReadOptions? reading) => Of(options, ReadPart(options, file, reading), node);

    /// <summary>A node's file with its own texts alone.</summary>
    internal static TableSet ReadPart(ProblemOptions options, string file, ReadOptions? reading) =>
        TableSet.Read(file, options.Table with { IsPart = true, HasClasses = options.HasLabels, HasAmounts = !options.HasLabels }, reading);

    internal static RowSums Of(ProblemOptions options, TableSet read, int node)
    {
        Table table = Split(options, read.Tables[0], node).Training;
        Dictionary<string, ColumnSums> columns = [];
        Dictionary<string, Dictionary<string, long>> categories = [];
        FeatureMap features = new(table.Columns, [], [], [], false, []) { Categories = read.Categories };
        SparseMoments? sparse = table.Sparse is { } rows ? new([rows]) : null;
        // a site with a sparse file tells only what standardising needs: the columns in which it has entries
        bool isBrief = options.Table.Shape is not null;
        foreach ((int k, (string column, string? text)) in isBrief && !options.Standardise ? [] : features.Origins.Index())
        {
            if (isBrief && sparse?.EntriesOf(k) == 0) continue;
            IEnumerable<double> values = Enumerable.Range(0, table.Rows).Select(row => table[row][k]);
            if (text is null) columns[column] = sparse?[k] ?? ColumnSums.Of(values);
            if (text is null or FeatureMap.Gap) continue;
            if (!categories.TryGetValue(column, out Dictionary<string, long>? counts)) categories[column] = counts = [];
            counts[text] = sparse?.EntriesOf(k) ?? values.LongCount(value => value == 1);
            columns[column] = new((columns.GetValueOrDefault(column)?.Count ?? 0) + counts[text], 0, 0, counts);
        }
        double[] labels = table.Outputs > 1 ? [] : [.. table.Targets.Distinct().Order().Take(ClassLabels.MostClasses + 1)];
        bool areClasses = labels.Length <= ClassLabels.MostClasses && Array.TrueForAll(labels, double.IsInteger);
        return new(SettingsOf(options), table.Rows, columns, !areClasses ? [] : [.. labels.Select(label => table.Texts?[(int)label] ?? FormattableString.Invariant($"{label}"))])
        {
            Targets = options.SumsTargets ? TargetSums.Of(table, options.HasLabels) : null,
        };
    }

    /// <summary>The rows of a node's table that are learnt from, and those that are held out; null for none.</summary>
    internal static (Table Training, Table? Test) Split(ProblemOptions options, Table table, int node)
    {
        (Table kept, Table? test) = HoldOut(options, table, node);
        return (Gaps.Usable(kept, options.Table.Missing, options.Table.AdmitsNoRows), test);
    }

    /// <summary>The same with the rows that have gaps.</summary>
    internal static (Table Kept, Table? Test) HoldOut(ProblemOptions options, Table table, int node) =>
        options.TestShare is { } share && HeldOut.Of([table], share, options.Seed, [node]) is var (kept, test) ? (kept[0], test) : (table, null);

    /// <summary>Writes them into a folder and returns the file's name.</summary>
    public string Write(string folder, int node)
    {
        string path = Path.Combine(folder, $"node-{node}{Ending}");
        AtomicFile.Write(path, ToJson());
        return path;
    }

    /// <summary>The sums of all nodes from a folder; null where there are none.</summary>
    public static IReadOnlyList<RowSums>? TryRead(string folder, int nodes, string settings)
    {
        if (!Directory.Exists(folder) || !Directory.EnumerateFiles(folder, $"*{Ending}").Any()) return null;
        RowSums[] all = new RowSums[nodes];
        for (int node = 0; node < nodes; node++)
        {
            string path = Path.Combine(folder, $"node-{node}{Ending}");
            try
            {
                all[node] = JsonSerializer.Deserialize<RowSums>(InputFile.Text(path, Expected), s_json)!;
            }
            catch (JsonException)
            {
                throw InputException.At(path, "another file", Expected);
            }
            if (all[node].Settings != settings) throw InputException.At(path, "sums for other settings of problem", "those of this experiment; write them again with 'gossip data --sums'");
        }
        return all;
    }

    /// <summary>Refuses the sums of a node that lack the targets, since nodes would otherwise centre them by different means.</summary>
    internal static void RequireTargets(IReadOnlyList<RowSums> all, string folder)
    {
        foreach ((int node, RowSums sums) in all.Index())
            if (sums is { Rows: > 0, Targets: null })
                throw InputException.At(Path.Combine(folder, $"node-{node}{Ending}"), "sums without the target", "those that free-intercept needs; let that node write them again with 'gossip data --sums', and copy them here");
    }

    /// <summary>Whether these are the stored sums. They may lack the targets, which only a free intercept cannot do without.</summary>
    internal bool Match(RowSums stored, bool needsTargets)
    {
        bool comparesTargets = Targets is not null && (needsTargets || stored.Targets is not null);
        return comparesTargets ? ToJson() == stored.ToJson() : (this with { Targets = stored.Targets }).ToJson() == stored.ToJson();
    }

    /// <summary>The same as text; equal for equal rows.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, s_json) + "\n";
}
