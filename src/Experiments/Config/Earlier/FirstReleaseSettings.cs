using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Yaml;

namespace Gossip.Experiments.Config.Earlier;

/// <summary>
/// The settings of an experiment as the first release listed them, for the digest of its cluster checkpoints.
/// That release listed some defaults always, and the others only if the user wrote them. A resolved file no longer shows which
/// ones the user wrote, so there are several possible lists.
/// </summary>
internal static class FirstReleaseSettings
{
    private static readonly Dictionary<string, string> s_keys = new(StringComparer.Ordinal)
    {
        ["clients.distribution"] = "clients.law",
        ["clients.lost-updates"] = "clients.drop-out",
        ["clients.round-times"] = "clients.times",
        ["clients.weights"] = "clients.importance",
        ["edge-rates.gap"] = "rates.gap",
        ["edge-rates.objective"] = "rates.objective",
        ["edge-rates.total"] = "rates.total",
        ["method.aggregation-weights"] = "method.weights",
        ["method.clients"] = "method.variant",
        ["method.local.step-size"] = "method.local.rate",
        ["method.schedule"] = "method.pace",
        ["method.server-step-size"] = "method.server-rate",
        ["method.step-size"] = "method.rate",
        ["problem.stream.amplitude"] = "problem.stream.par",
        ["problem.stream.corrupted-rounds"] = "problem.stream.par",
        ["problem.stream.feature-rotation"] = "problem.stream.turns",
        ["problem.stream.label-shift-periods"] = "problem.stream.label-shift",
        ["problem.stream.periods"] = "problem.stream.par",
        ["problem.stream.segments"] = "problem.stream.par",
        ["record.average-from"] = "record.mean-from",
    };

    /// <summary>Defaults that the first release always listed, and that some experiments no longer have.</summary>
    private static readonly Dictionary<string, string> s_defaults = new(StringComparer.Ordinal)
    {
        ["problem.batch"] = "full",
        ["problem.bias"] = "false",
        ["problem.split.alpha"] = "0.5",
        ["problem.split.kind"] = "iid",
        ["problem.standardise"] = "false",
    };

    /// <summary>Further keys that the first release always listed where they applied.</summary>
    private static readonly string[] s_listed =
    [
        "seed",
        "start.kind",
        "problem.device",
        "problem.dtype",
        "problem.stream.kind",
        "problem.stream.loss",
        "method.name",
        "method.curvature",
        "method.map",
        "method.optimism",
        "method.aggregation-weights",
        "method.local.batch",
        "method.local.correction",
        "method.local.optimizer",
        "method.local.steps",
        "method.server.kind",
        "method.server-step-size",
        "clients.round-times",
    ];

    /// <summary>Keys that the first release did not have.</summary>
    private static readonly string[] s_later = ["problem.categories", "problem.dates", "problem.decimal", "problem.missing"];

    /// <summary>Sections that are listed as one word when they have no other key.</summary>
    private static readonly string[] s_words = ["method.server.kind", "method.domain.kind", "problem.split.kind", "method.name"];

    /// <summary>Every list that the first release may have made of these settings, sorted by key.</summary>
    public static IEnumerable<SortedDictionary<string, string>> Of(IEnumerable<KeyValuePair<string, string>> settings)
    {
        Dictionary<string, string> present = settings.ToDictionary(pair => Expanded(pair.Key), pair => pair.Value);
        if (present.ContainsKey("method.server.diameter"))
            present.TryAdd("method.server-step-size", "1");
        List<KeyValuePair<string, string>?[]> choices = [.. present.Select(pair => Spellings(pair.Key, pair.Value))];
        foreach (IEnumerable<KeyValuePair<string, string>> chosen in Combinations(choices))
        {
            SortedDictionary<string, string> list = new(s_defaults, StringComparer.Ordinal);
            foreach ((string key, string value) in chosen)
                list[key] = value;
            Collapse(list);
            yield return list;
        }
    }

    /// <summary>How the first release may have listed one setting; null stands for not at all.</summary>
    private static KeyValuePair<string, string>?[] Spellings(string key, string value)
    {
        bool isUsual = KnownKey.IsUsual(key, value) || key == "method.domain.kind" || (key, value) is ("clients.weights", "uniform");
        if (isUsual && s_later.Contains(key))
            return [null];
        KeyValuePair<string, string> old = new(s_keys.GetValueOrDefault(key, key), OldValue(key, value));
        if (key == "problem.target")
            return [old, new("problem.label-column", old.Value)];
        return isUsual && !s_listed.Contains(key) && !s_defaults.ContainsKey(key) ? [null, old] : [old];
    }

    private static string OldValue(string key, string value)
    {
        IEnumerable<(string Then, string Now)> words = KnownKey
            .All.Where(known => known.Path == key)
            .SelectMany(known => known.Key.Renamed);
        if (words.FirstOrDefault(word => word.Now == value).Then is { } then)
            return then;
        // An ignored key is kept as the user spelt it.
        return key == "problem.split.alpha" && double.TryParse(value, CultureInfo.InvariantCulture, out double alpha)
            ? Key.Text(alpha)
            : value;
    }

    private static IEnumerable<IEnumerable<KeyValuePair<string, string>>> Combinations(List<KeyValuePair<string, string>?[]> choices)
    {
        IEnumerable<IEnumerable<KeyValuePair<string, string>>> all =
        [
            [],
        ];
        foreach (KeyValuePair<string, string>?[] spellings in choices)
            all = all.SelectMany(chosen => spellings.Select(spelling => spelling is { } pair ? chosen.Append(pair) : chosen));
        return all;
    }

    private static string Expanded(string key) => s_words.FirstOrDefault(word => SectionOf(word) == key) ?? key;

    private static void Collapse(SortedDictionary<string, string> list)
    {
        foreach (string word in s_words)
        {
            string section = SectionOf(word);
            bool isAlone = list.Keys.Count(key => key.StartsWith($"{section}.", StringComparison.Ordinal)) == 1;
            if (isAlone && list.Remove(word, out string? value))
                list[section] = value;
        }
    }

    private static string SectionOf(string key) => key[..key.LastIndexOf('.')];
}
