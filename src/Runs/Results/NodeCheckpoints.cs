using Gossip.Core;

namespace Gossip.Runs.Results;

/// <summary>The files that the processes of a cluster in real time keep in a folder of checkpoints.</summary>
internal static class NodeCheckpoints
{
    /// <summary>The ending of the file with the identity that a member's checkpoints belong to.</summary>
    public const string Identity = ".gossip-identity";

    /// <summary>The name under which all members of a pool of release 0.7.0 have kept their files.</summary>
    public const string EarlierPool = "pool";

    /// <summary>The ending of the file with the seconds for which a member has seen each node away.</summary>
    public const string Absences = ".gossip-absences";

    /// <summary>The ending of a <see cref="RestartPoint"/>.</summary>
    public const string Restart = ".gossip-restart";

    /// <summary>The ending of the folder that a member of <c>gossip cluster</c> has while the command runs.</summary>
    public const string OfMember = ".gossip-member";

    /// <summary>The name under which <c>gossip cluster</c> stores the identity of all its processes.</summary>
    public const string Launcher = "gossip-cluster";

    private static readonly string[] s_all =
    [
        "node-*.checkpoint*",
        "server-*.checkpoint*",
        Launcher + Identity,
        "*" + Absences,
        "*" + Restart,
        ".*.lock",
    ];

    /// <summary>Whether a folder has the state of a node or of a server.</summary>
    public static bool AreIn(string folder) => StatesIn(folder).Length > 0;

    /// <summary>The files with the state of one node or of all, and of their servers.</summary>
    public static string[] StatesIn(string folder, string node = "*") =>
        Files(folder, [$"node-{node}.checkpoint", $"node-{node}.checkpoint.previous", $"server-{node}.checkpoint*"]);

    /// <summary>Whether a folder has a count of spent privacy.</summary>
    public static bool HaveSpending(string folder) => Files(folder, ["node-*.checkpoint.privacy*"]).Length > 0;

    /// <summary>Removes them, and the folder if nothing else is in it.</summary>
    public static void Remove(string folder)
    {
        foreach (string file in Files(folder, s_all))
            DiskFile.Delete(file);
        if (Directory.Exists(folder) && !Directory.EnumerateFileSystemEntries(folder).Any())
            Directory.Delete(folder);
    }

    private static string[] Files(string folder, string[] patterns) =>
        Directory.Exists(folder) ? [.. patterns.SelectMany(pattern => Directory.EnumerateFiles(folder, pattern))] : [];
}
