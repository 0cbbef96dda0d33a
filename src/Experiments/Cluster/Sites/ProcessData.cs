using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Shares;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>The data files of a process that was given its nodes.</summary>
internal static class ProcessData
{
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

    private static IEnumerable<(string Role, string File)> Find(ProblemOptions options)
    {
        if (SiteProblem.OwnFiles(options) is { } mine)
            return options.Sites!.Own.Zip(mine.Files, (node, file) => ($"node {node}", file));
        DataSource all = options.Find();
        IEnumerable<string> tests = options.Test is { } test ? DataSource.Find(UserPath.Combine(options.Folder, test)).Files : [];
        return all
            .Files.Select((file, node) => (all.PerNode ? $"node {node}" : "table", file))
            .Concat(tests.Select((file, number) => ($"test {number}", file)));
    }
}
