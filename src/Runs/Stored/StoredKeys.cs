using Gossip.Runs.Config.Yaml;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Stored;

/// <summary>The keys and words that earlier releases had, and their names of today.</summary>
internal static class StoredKeys
{
    public const string Float32 = "cluster.float32";

    /// <summary>The size to which secure aggregation cut numbers.</summary>
    public const string Range = "exchange.range";

    private const string Parameter = "problem.stream.par";

    /// <summary>The name of today, by the earlier name within the section of today.</summary>
    private static readonly Dictionary<string, string> s_names = new()
    {
        ["actors.nodes-each"] = "nodes-per-actor",
        ["clients.drop-out"] = "lost-updates",
        ["clients.importance"] = "weights",
        ["clients.law"] = "distribution",
        ["clients.times"] = "round-times",
        ["clocks"] = "replay-events",
        ["cluster.least-unit"] = "min-time-scale",
        ["cluster.unit"] = "time-scale",
        ["method.local.rate"] = "step-size",
        ["method.pace"] = "schedule",
        ["method.published"] = "as-published",
        ["method.rate"] = "step-size",
        ["method.server-rate"] = "server-step-size",
        ["method.variant"] = "clients",
        ["method.weights"] = "aggregation-weights",
        ["nodes.away"] = "downtime",
        ["nodes.downtime.for"] = "mean-duration",
        ["nodes.downtime.share"] = "fraction",
        ["nodes.times"] = "gradient-times",
        ["problem.label-column"] = "target",
        ["problem.stream.label-shift"] = "label-shift-periods",
        ["problem.stream.malformed"] = "on-invalid-line",
        ["problem.stream.turns"] = "feature-rotation",
        ["rates"] = "edge-rates",
        ["record.mean-from"] = "average-from",
        ["stop.communications"] = "exchanges",
        ["stop.relative-squared-distance"] = "error",
    };

    /// <summary>The names that <see cref="Parameter"/> now has, by the kind of the stream.</summary>
    private static readonly Dictionary<string, string> s_parameters = new()
    {
        ["alternating"] = "amplitude",
        ["corrupt"] = "corrupted-rounds",
        ["label-shift"] = "periods",
        ["shift"] = "segments",
    };

    private static readonly Dictionary<(string Key, string Word), string> s_words = new()
    {
        [("method.clients", "authors")] = "wait",
        [("method.clients", "nguyen")] = "continue",
        [("method.mixing", "combine-first")] = "combine-then-adapt",
        [("method.mixing", "plain")] = "adapt-then-combine",
        [("method.mixing", "tracked")] = "gradient-tracking",
        [("method.sampling", "md")] = "multinomial",
        [("method.schedule", "in-step")] = "synchronous",
        [("method.schedule", "poisson")] = "asynchronous",
    };

    /// <summary>What a user now writes in the place of an earlier key; null for any other key.</summary>
    public static string? InsteadOf(string path) =>
        path switch
        {
            Float32 => "messages: float32, for true",
            Range => "needless, since masks take numbers of any size",
            Parameter => string.Join(", ", s_parameters.Select(kind => $"{kind.Value} for {kind.Key}")),
            _ => s_names.GetValueOrDefault(path),
        };

    /// <summary>The word of today for an earlier word of a key; null for any other word.</summary>
    public static string? InsteadOf(string path, string? word) => s_words.GetValueOrDefault((path, word ?? ""));

    /// <summary>A flat list of keys and values by the names of today.</summary>
    public static SortedDictionary<string, string> Renamed(IReadOnlyDictionary<string, string> settings)
    {
        SortedDictionary<string, string> renamed = new(StringComparer.Ordinal);
        foreach ((string key, string value) in settings)
        {
            string path = PathOf(key, settings.GetValueOrDefault("problem.stream.kind"));
            renamed[path] = InsteadOf(path, value) ?? value;
        }
        return renamed;
    }

    /// <summary>Gives all keys and words below a node their names of today. A key may be a path, as in a sweep.</summary>
    /// <param name="node">The node.</param>
    /// <param name="path">Where it stands in an experiment.</param>
    /// <param name="kind">The kind of the experiment's stream; null for none.</param>
    /// <param name="edition">The edition of the file.</param>
    public static void Rename(YamlNode node, string path, string? kind, int edition)
    {
        switch (node)
        {
            case YamlScalarNode word when path is "method" or "method.name":
                word.Value = edition < Releases.OfOwnDSgd && Config.Yaml.MethodNames.Usual(word.Value!) == "d-sgd" ? "dgd" : word.Value;
                break;
            case YamlScalarNode word:
                word.Value = InsteadOf(path, word.Value) ?? word.Value;
                break;
            case YamlSequenceNode list:
                foreach (YamlNode item in list)
                    Rename(item, path, kind, edition);
                break;
            case YamlMappingNode section:
                RenameKeys(section, path, section.WordAt(path == "" ? "problem.stream.kind" : "kind") ?? kind, edition);
                break;
        }
    }

    /// <summary>The keys keep their order, since the cells of a sweep are numbered by it.</summary>
    private static void RenameKeys(YamlMappingNode section, string path, string? kind, int edition)
    {
        KeyValuePair<YamlNode, YamlNode>[] entries = [.. section.Children];
        section.Children.Clear();
        foreach ((YamlNode key, YamlNode value) in entries)
        {
            string now = PathOf(KnownKey.Join(path, $"{key}"), kind);
            string name = path == "" ? now : now[(path.Length + 1)..];
            Rename(value, now, kind, edition);
            if (!section.Children.ContainsKey(name) || !Section.IsBlank(value))
                section.Children[name == $"{key}" ? key : name] = value;
        }
    }

    private static string PathOf(string earlier, string? kind)
    {
        string path = "";
        foreach (string key in earlier.Split('.'))
        {
            string then = KnownKey.Join(path, key);
            string? name = then == Parameter ? s_parameters.GetValueOrDefault(kind ?? "") : s_names.GetValueOrDefault(then);
            path = KnownKey.Join(path, name ?? key);
        }
        return path;
    }
}
