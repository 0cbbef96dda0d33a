using System.Text.Json.Nodes;

namespace Gossip.Core;

/// <summary>
/// Columns, keys of JSON and metrics that have a better name now. The old name stands next to the new one with the same content, and files
/// with either are read. This is the only place that knows the old names. They stay for good.
/// </summary>
public static class Renamed
{
    private static readonly (string Was, string Now)[] s_all =
    [
        ("error", "relative_squared_distance"),
        ("error_of_all", "relative_squared_distance_of_all"),
        ("communications", "exchanges"),
        ("communications_to_target", "exchanges_to_target"),
        ("wall_time", "simulated_time"),
        ("wall_time_to_target", "simulated_time_to_target"),
        ("predicted_rate", "proven_rate"),
        ("expected_rate", "forecast_rate"),
        ("measured_rate", "convergence_rate"),
        ("sigma2", "gradient_variance"),
        ("Sigma2", "gradient_variation"),
        ("regret_alone", "regret_without_gossip"),
        ("dynamic_regret_alone", "dynamic_regret_without_gossip"),
        ("regret_least", "regret_min"),
        ("regret_most", "regret_max"),
        ("held_back", "slowdown_causes"),
        ("surrogate_weights", "effective_client_weights"),
        ("mean_iterate", "averaged_model"),
        ("epoch", "membership"),
        ("margin", "stability_margin"),
        ("stable_batch_rate", "stable_step_size"),
        ("gossip.epoch", "gossip.membership"),
        ("gossip.epochs", "gossip.memberships"),
        ("gossip.margin", "gossip.stability_margin"),
        // what a key said: only read
        ("stop_reason: clocks", "events_exhausted"),
        ("stop_reason: stopped", "stopped_by_operator"),
    ];

    private static readonly Dictionary<string, string> s_now = s_all.ToDictionary(pair => pair.Was, pair => pair.Now, StringComparer.Ordinal);
    private static readonly Dictionary<string, string> s_was = s_all.ToDictionary(pair => pair.Now, pair => pair.Was, StringComparer.Ordinal);

    /// <summary>What a name is called now.</summary>
    public static string Now(string name) => s_now.GetValueOrDefault(name, name);

    /// <summary>What it was called; null where it has always had its name.</summary>
    public static string? Was(string name) => s_was.GetValueOrDefault(name);

    /// <summary>The old names that a table has as further columns at its end, each with the place of its column.</summary>
    public static IEnumerable<(string Was, int Place)> Further(IEnumerable<string> columns) =>
        columns.Index().Select(column => (Was(column.Item)!, column.Index)).Where(column => column.Item1 is not null);

    /// <summary>Gives all objects of a tree their old keys too, right after the new ones.</summary>
    public static JsonNode Twice(JsonNode tree) => Changed(tree, (key, value) => Was(key) is { } was ? [(key, value), (was, value)] : [(key, value)]);

    /// <summary>Gives all objects of a tree their present keys only.</summary>
    public static JsonNode Once(JsonNode tree) => Changed(tree, (key, value) => [(Now(key), value is JsonValue said && s_now.TryGetValue($"{key}: {said}", out string? now) ? now : value)]);

    private static JsonNode Changed(JsonNode tree, Func<string, JsonNode?, IEnumerable<(string Key, JsonNode? Value)>> change)
    {
        if (tree is JsonArray list) return new JsonArray([.. list.Select(item => item is null ? null : Changed(item, change))]);
        if (tree is not JsonObject keys) return tree.DeepClone();
        JsonObject changed = [];
        foreach ((string key, JsonNode? value) in keys)
            foreach ((string now, JsonNode? content) in change(key, value)) changed[now] = content is null ? null : Changed(content, change);
        return changed;
    }
}
