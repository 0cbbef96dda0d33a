using System.Security.Cryptography;
using System.Text;
using Gossip.Experiments.Cluster.Node;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>Hashes of an experiment that need no data, so that processes can know each other before they have built their nodes.</summary>
internal static class StudyDigest
{
    private static readonly string[] s_ofEnd = ["stop", "record"];

    /// <summary>Keys that may differ between sites: where their files are, how these are read, and what computes on them.</summary>
    private static readonly string[] s_own =
    [
        .. "data device devices command module sheet encoding decimal header drop codes stream.file stream.command stream.devices"
            .Split(' ')
            .Select(key => $"problem.{key}"),
        "problem.domain.equality",
        "problem.stream.open-ids",
        "problem.stream.id-lifetime",
        "local",
        "graph",
        "start.from",
        "edge-rates.kind",
        "edge-rates.costs",
        "edge-rates.caps",
        "edge-rates.budgets",
    ];

    /// <summary>The hash of all that the set-up depends on; 32 bytes.</summary>
    public static byte[] Of(Experiment experiment) => Of(experiment, experiment.HashedSettings());

    /// <summary>The hashes that earlier releases, with their other defaults, may have had for the same file.</summary>
    public static IEnumerable<byte[]> Earlier(Experiment experiment) =>
        Support.AsynchronousDefaults.Earlier(experiment.HashedSettings()).Select(settings => Of(experiment, settings));

    /// <summary>A short hash of when a run ends and what it measures, and of further texts.</summary>
    public static string OfEnd(Experiment experiment, params IEnumerable<string> further) =>
        Convert.ToHexStringLower(
            Hash($"{Lines(experiment.HashedSettings(), key => IsIn(key, s_ofEnd))}\n{string.Join('\n', further)}"),
            0,
            8
        );

    /// <summary>Whether a key is one of some keys, or lies below one.</summary>
    public static bool IsIn(string key, IEnumerable<string> sections) =>
        sections.Any(section => $"{key}.".StartsWith($"{section}.", StringComparison.Ordinal));

    private static byte[] Of(Experiment experiment, IEnumerable<KeyValuePair<string, string>> settings)
    {
        string edges = string.Join(' ', SiteCount.GraphOf(experiment)?.Edges.Select(edge => $"{edge.I}-{edge.J}") ?? []);
        return Hash($"gossip study 1\n{edges}\n{Lines(settings, key => !IsIn(key, s_own) && !IsIn(key, s_ofEnd))}");
    }

    private static string Lines(IEnumerable<KeyValuePair<string, string>> settings, Func<string, bool> counts) =>
        string.Join('\n', settings.Where(setting => counts(setting.Key)).Select(setting => $"{setting.Key}={setting.Value}"));

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));
}
