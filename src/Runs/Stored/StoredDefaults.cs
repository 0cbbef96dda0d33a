using Gossip.Experiments;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;

namespace Gossip.Runs.Stored;

/// <summary>What releases up to 0.8.0 did with the keys of an experiment, as far as their stored files do not say it.</summary>
internal static class StoredDefaults
{
    private const string OfFiles = "streams of a file's rows";
    private const string Quadratic = "with loss: quadratic";

    /// <summary>A default that changes needs its row here, or the experiments of these releases would change with it.</summary>
    private static readonly Dictionary<string, string> s_defaults = new()
    {
        ["clients.weights"] = "uniform",
        ["method.combine"] = "differences",
        ["method.constants"] = "paper",
        ["method.name"] = "dadao",
        ["privacy.generator"] = "seed",
        ["privacy.levels-from-rows"] = "true",
        ["problem.bias"] = "false",
        ["problem.categories"] = "auto",
        ["problem.dates"] = "text",
        ["problem.free-intercept"] = "false",
        ["problem.l2"] = "0",
        ["problem.missing"] = "refuse",
        ["problem.standardise"] = "false",
        ["problem.whiten"] = "false",
        ["purpose"] = "paper",
    };

    /// <summary>The keys that they ignored where these had no effect, each with a part of the text that refuses it today.</summary>
    private static readonly (string Keys, string Refusal)[] s_ignored =
    [
        ("problem.split", "a single learner"),
        ("problem.split", "with client-column"),
        ("problem.split problem.target", OfFiles),
        ("problem.scale problem.standardise problem.bias", "streams of rows"),
        ("problem.split problem.target problem.classes problem.l2 problem.scale problem.standardise problem.bias", Quadratic),
        ("problem.split.alpha", " as well"),
        ("problem.classes", "belongs to softmax"),
        ("problem.batch", "method.local.batch replaces it"),
        ("problem.batch problem.mu problem.l", "averages vectors"),
        ("problem.stream.classes", "loss: softmax as well"),
        ("method.curvature", "a constant step"),
        ("method.diameter method.gradient-bound method.smoothness", "does not use it here"),
        ("method.deviation", "does not use prediction errors"),
        ("method.server-step-size", "the diameter determines"),
        ("nodes.speed nodes.gradient-times nodes.downtime", "computes no gradients"),
        ("nodes.gradient-times", "method: one of"),
        ("nodes.downtime.mean-duration", "fraction as well"),
        ("record.optimum", "an online learner"),
        ("start.kind problem.split record.events record.predictions record.comparators method.optimism", IdleKeys.NoEffect),
    ];

    /// <summary>Keys that mean nothing once another key is ignored.</summary>
    private static readonly Dictionary<string, string> s_dependents = new()
    {
        ["method.curvature"] = "method.strong-convexity",
        ["nodes.gradient-times"] = "nodes.sigma",
    };

    /// <summary>
    /// The defaults of an experiment's keys. Networks chose their method otherwise, and fits their weights. Noise in real time was secret.
    /// </summary>
    public static Dictionary<string, string> Of(Experiment experiment) =>
        s_defaults
            .Where(each => each.Key != "method.name" || experiment.Problem.Network is null)
            .Where(each => each.Key != "clients.weights" || experiment is not { Profile.IsFit: true, Problem.Program: null })
            .Concat(StoredEncodings.Of(experiment))
            .ToDictionary(each => each.Key, each => each.Key == "privacy.generator" && experiment.Runtime.IsReal ? "system" : each.Value);

    /// <summary>
    /// The purpose that is stored for a document; null for none. It decides all other defaults, so it is known before them.
    /// </summary>
    public static string? PurposeOf(Document document) =>
        document.Kept.GetValueOrDefault(Purposes.Key) ?? (document.Stored.Edition is null ? null : Purposes.Paper);

    /// <summary>All stored defaults of a document, with these if an earlier release has stored it.</summary>
    public static Dictionary<string, string> Of(Document document, Experiment experiment)
    {
        if (document.Stored.Edition is null)
            return document.Kept;
        // That release has never read a table that a site or an option brings.
        bool hasStoredTable = document.IsFromFile("problem.data") || document.IsFromFile("problem.stream.file");
        IEnumerable<KeyValuePair<string, string>> earlier = Of(experiment).Where(each => hasStoredTable || each.Key != "problem.encoding");
        return document.Kept.UnionBy(earlier, each => each.Key).ToDictionary();
    }

    /// <summary>The document of an earlier release without a key that this release ignored; null where it has none.</summary>
    public static Document? WithoutIgnoredKey(Document document)
    {
        if (document.Stored.Edition is null)
            return null;
        if (document.IsFromFile("problem.stream.par"))
            return document.Edited(fresh => fresh.Remove("problem.stream.par"));
        IEnumerable<string> idle =
            from each in document.Refusals
            where document.IsFromFile(each.Path) && (IsIgnored(each.Path, each.Expected) || HasEarlierDefault(each.Path))
            select each.Path;
        return idle.FirstOrDefault() is { } key ? document.Edited(fresh => Ignore(fresh, key)) : null;

        // They wrote some defaults down where these did not apply.
        bool HasEarlierDefault(string path) => s_defaults.TryGetValue(path, out string? usual) && document.Given.WordAt(path) == usual;
    }

    /// <summary>Whether an earlier release ignored a setting in an experiment that lacks it today.</summary>
    public static bool WasIgnored(Experiment experiment, string key, string value)
    {
        string[] outer =
        [
            .. s_ignored.SelectMany(row => row.Keys.Split(' ')).Where(path => $"{key}.".StartsWith($"{path}.", StringComparison.Ordinal)),
        ];
        if (outer is [])
            return false;
        try
        {
            experiment.With(new Change(key, value, Document.StoredPlace));
            return false;
        }
        catch (Core.InputException refusal)
        {
            return outer.Any(path => IsIgnored(path, refusal.Message));
        }
    }

    private static bool IsIgnored(string key, string refusal) =>
        s_ignored.Any(row => row.Keys.Split(' ').Contains(key) && refusal.Contains(row.Refusal, StringComparison.Ordinal));

    private static void Ignore(Document document, string key)
    {
        document.Remove(key);
        if (s_dependents.TryGetValue(key, out string? dependent))
            document.Remove(dependent);
        // A learner without hints expected nothing.
        if (key == "method.optimism")
            ((YamlDotNet.RepresentationModel.YamlMappingNode)document.Given["method"]).Add("optimism", "none");
    }
}
