using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Core.Tables;

namespace Gossip.Runs.Stored;

/// <summary>
/// Gives the columns of stored tables, and the keys and stop reasons of stored summaries, today's names. Releases up to 0.8.0 wrote
/// these numbers under an earlier name, or under both.
/// </summary>
internal static class StoredColumns
{
    private static readonly Dictionary<string, string> s_measures = new()
    {
        ["error"] = "relative_squared_distance",
        ["error_of_all"] = "relative_squared_distance_of_all",
        ["communications"] = "exchanges",
        ["communications_to_target"] = "exchanges_to_target",
        ["wall_time"] = "simulated_time",
        ["wall_time_to_target"] = "simulated_time_to_target",
        ["predicted_rate"] = "proven_rate",
        ["expected_rate"] = "forecast_rate",
        ["measured_rate"] = "convergence_rate",
        ["sigma2"] = "gradient_variance",
        ["Sigma2"] = "gradient_variation",
        ["regret_alone"] = "regret_without_gossip",
        ["dynamic_regret_alone"] = "dynamic_regret_without_gossip",
        ["regret_least"] = "regret_min",
        ["regret_most"] = "regret_max",
        ["held_back"] = "slowdown_causes",
        ["surrogate_weights"] = "effective_client_weights",
        ["mean_iterate"] = "averaged_model",
    };

    /// <summary>Only cluster.csv and a summary's section <c>cluster</c> had these. Elsewhere a user's program measures them.</summary>
    private static readonly Dictionary<string, string> s_ofClusters = new() { ["epoch"] = "membership", ["margin"] = "stability_margin" };

    private static readonly Dictionary<string, string> s_stopReasons = new()
    {
        ["clocks"] = "events_exhausted",
        ["stopped"] = "stopped_by_operator",
    };

    /// <summary>Today's name of a measure; the name itself unless it is an earlier one.</summary>
    public static string Now(string name) => s_measures.GetValueOrDefault(name, name);

    /// <summary>Today's names for the header of a table, cell by cell. A column that stood under both names has one name twice.</summary>
    public static string[] Header(string[] cells) => [.. cells.Select(cell => Now(cell, cells is ["time", "seconds", "processes", ..]))];

    /// <summary>The place of each column in such a header, without the repetitions.</summary>
    public static int[] Places(string[] header) => [.. header.Distinct().Select(name => Array.IndexOf(header, name))];

    /// <summary>Rewrites a table with earlier names, so that today's rows can be appended. A line that a crash has cut is lost.</summary>
    public static void Rewrite(string path)
    {
        if (PlainCsv.ReadWhole(path).FirstOrDefault()?.Cells is not { } stored)
            return;
        string[] header = Header(stored);
        if (header.SequenceEqual(stored))
            return;
        int[] places = Places(header);
        string[][] rows = [.. PlainCsv.ReadWhole(path).Skip(1).Select(row => row.Cells).Where(row => row.Length == header.Length)];
        AtomicFile.WriteLines(path, rows.Prepend(header).Select(row => PlainCsv.Line(places.Select(place => row[place]))));
    }

    /// <summary>A copy of a summary, or of a tree that holds summaries, with today's keys and stop reasons only.</summary>
    public static JsonNode? Migrate(JsonNode? tree) => Migrate(tree, section: "");

    private static JsonNode? Migrate(JsonNode? tree, string section)
    {
        if (tree is JsonArray list)
            return new JsonArray([.. list.Select(item => Migrate(item, section))]);
        if (section == "stop_reason" && tree is JsonValue reason && s_stopReasons.TryGetValue(reason.ToString(), out string? now))
            return now;
        if (tree is not JsonObject keys)
            return tree?.DeepClone();
        JsonObject migrated = [];
        foreach ((string key, JsonNode? value) in keys)
            migrated[Now(key, section == "cluster")] = Migrate(value, key);
        return migrated;
    }

    private static string Now(string name, bool isOfCluster) => isOfCluster ? s_ofClusters.GetValueOrDefault(name, Now(name)) : Now(name);
}
