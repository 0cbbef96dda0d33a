using Gossip.Core;

namespace Gossip.Experiments.Results;

/// <summary>The files that the processes of a cluster in real time keep in a folder of checkpoints.</summary>
internal static class NodeCheckpoints
{
    private static readonly string[] s_states = ["node-*.checkpoint", "node-*.checkpoint.previous", "server-*.checkpoint*"];
    private static readonly string[] s_all = ["node-*.checkpoint*", "server-*.checkpoint*", ".*.lock"];

    /// <summary>Whether a folder has the state of a node or of a server.</summary>
    public static bool AreIn(string folder) => Files(folder, s_states).Length > 0;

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
