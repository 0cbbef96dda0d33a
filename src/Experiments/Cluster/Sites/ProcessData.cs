using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Shares;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>The data files of a process that was given its nodes.</summary>
internal static class ProcessData
{
    private static readonly string[] s_reading = [.. "sheet encoding decimal header drop codes".Split(' ').Select(key => $"problem.{key}")];

    /// <summary>
    /// The files that the process reads, by their roles: <c>node 3</c>, <c>table</c> for a file that all nodes share, and <c>test 0</c>.
    /// A role stays the same when a file is renamed, or goes to another process.
    /// </summary>
    public static IReadOnlyDictionary<string, string> Files(Experiment experiment, ISites? sites)
    {
        try
        {
            return SiteTable.OptionsOf(experiment) is { } options ? Find(options with { Sites = sites }).ToDictionary() : [];
        }
        catch (InputException)
        {
            // A stream may have no files. Any other mistake is reported when the nodes are built.
            return new Dictionary<string, string>();
        }
    }

    /// <summary>The keys that make other rows of the same files, as text. Sites may differ in them, so the study's digest leaves them out.</summary>
    public static string Reading(Experiment experiment) =>
        string.Concat(experiment.HashedSettings().Where(key => s_reading.Contains(key.Key)).Select(key => $"\n{key.Key}={key.Value}"));

    /// <summary>Whether two roles cannot be those of the same data: one table for all nodes, and a file of one node.</summary>
    public static bool Exclude(string role, string other) =>
        (role.Split(' ')[0], other.Split(' ')[0]) is ("table", "node") or ("node", "table");

    private static IEnumerable<(string Role, string File)> Find(ProblemOptions options)
    {
        if (SiteProblem.OwnFiles(options) is { } mine)
            return options.Sites!.Own.Zip(mine.Files, (node, file) => ($"node {node}", file));
        DataSource all = options.Find();
        // The places of some nodes' files do not tell whose they are.
        if (options.Sites is null && all.PerNode && all.Files.Count < options.Nodes)
            return [];
        IEnumerable<string> tests = options.Test is { } test ? DataSource.Find(UserPath.Combine(options.Folder, test)).Files : [];
        return all
            .Files.Select((file, node) => (all.PerNode ? $"node {node}" : "table", file))
            .Concat(tests.Select((file, number) => ($"test {number}", file)));
    }
}
