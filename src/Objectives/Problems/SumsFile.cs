using System.Text.Json;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Problems;

/// <summary>The sums of a node as <c>gossip data --sums</c> writes them beside the data, for processes that lack its rows.</summary>
/// <param name="Settings">What the numbers depend on.</param>
/// <param name="Rows">The number of training rows.</param>
/// <param name="Columns">The sums of the feature columns.</param>
/// <param name="Labels">The classes that occur.</param>
internal sealed record SumsFile(string Settings, long Rows, IReadOnlyDictionary<string, ColumnSums> Columns, IReadOnlyList<string> Labels)
    : TableSums(Rows, Columns, Labels)
{
    private const string Ending = ".sums.json";
    private const string Expected = "a file that 'gossip data --sums' wrote";
    private const string Again = "write them again with 'gossip data --sums'";

    private static readonly JsonSerializerOptions s_json = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
    };

    /// <summary>Sums the rows of a node's file, writes the sums into a folder, and returns the new file's name.</summary>
    public static string Write(ProblemOptions options, string file, int node, string folder, ReadOptions? reading)
    {
        AtomicFile.Write(PathOf(folder, node), Of(options, file, node, reading).ToJson());
        return PathOf(folder, node);
    }

    /// <summary>The total of all nodes' files of sums; null where there are none, and where sums do not suffice.</summary>
    /// <exception cref="InputException">The sums do not belong to these options, or to the own nodes' rows.</exception>
    public static TableSums? TryMerge(ProblemOptions options, DataSource mine, IReadOnlyList<int> own, ReadOptions? reading)
    {
        bool needsRows = options is { Table.Missing: MissingValues.Median } or { Table.Formula: not null, Standardise: true };
        bool areThere = Directory.Exists(mine.Folder) && Directory.EnumerateFiles(mine.Folder, $"*{Ending}").Any();
        if (needsRows || !areThere || mine.Files.Any(DataFile.IsSparse))
            return null;
        SumsFile[] all = [.. Enumerable.Range(0, options.Nodes!.Value).Select(node => Read(PathOf(mine.Folder, node), options))];
        foreach ((string file, int node) in mine.Files.Zip(own))
            if (!Of(options, file, node, reading).Match(all[node], needsTargets: options.FreeIntercept))
                throw InputException.At(file, "other rows than in the sums of this node", $"the same; {Again}");
        // Nodes would otherwise centre their targets by different means.
        int lacking = Array.FindIndex(all, sums => sums is { Rows: > 0, Targets: null });
        if (options is { FreeIntercept: true, SumsTargets: true } && lacking >= 0)
            throw InputException.At(
                PathOf(mine.Folder, lacking),
                "sums without the target",
                $"those that free-intercept needs; let that node {Again}, and copy them here"
            );
        RequireSameKinds(all);
        return Together([.. all.Select((sums, node) => (node, (TableSums)sums))]);
    }

    private static string PathOf(string folder, int node) => Path.Combine(folder, $"node-{node}{Ending}");

    private static string SettingsOf(ProblemOptions options) =>
        WithoutEncoding($"{options.Table}, test {options.TestShare}{(options.TestShare is null ? "" : $" by seed {options.Seed}")}");

    /// <summary>Sums hold texts, and not their bytes. Stored ones may name an encoding or lack it.</summary>
    private static string WithoutEncoding(string settings) => Regex.Replace(settings, ", Encoding = [^, ]+", "");

    private static SumsFile Of(ProblemOptions options, string file, int node, ReadOptions? reading)
    {
        TableSums sums = new NodeRows(options, NodeRows.Read(options, file, reading), node).Sum();
        return new(SettingsOf(options), sums.Rows, sums.Columns, sums.Labels) { Targets = sums.Targets };
    }

    private static SumsFile Read(string path, ProblemOptions options)
    {
        try
        {
            SumsFile sums = JsonSerializer.Deserialize<SumsFile>(InputFile.Text(path, Expected), s_json)!;
            return WithoutEncoding(sums.Settings ?? "") == SettingsOf(options)
                ? sums with
                {
                    Settings = SettingsOf(options),
                }
                : throw InputException.At(path, "sums for other settings of problem", $"those of this experiment; {Again}");
        }
        catch (JsonException)
        {
            throw InputException.At(path, "another file", Expected);
        }
    }

    private static void RequireSameKinds(SumsFile[] all)
    {
        Dictionary<string, string> kinds = [];
        foreach ((int node, SumsFile sums) in all.Index())
        foreach (string column in sums.Columns.Keys)
            if (sums.KindOf(column) is { } kind && !kinds.TryAdd(column, kind) && kinds[column] != kind)
                throw InputException.At($"node {node}", $"{kind} in column {column}", $"{kinds[column]} as at nodes before");
    }

    /// <summary>Whether these are the stored sums. They may lack the targets, which only a free intercept cannot do without.</summary>
    private bool Match(SumsFile stored, bool needsTargets)
    {
        bool comparesTargets = Targets is not null && (needsTargets || stored.Targets is not null);
        return (comparesTargets ? this : this with { Targets = stored.Targets }).ToJson() == stored.ToJson();
    }

    private string ToJson() => JsonSerializer.Serialize(this, s_json) + "\n";
}
