using Gossip.Core;
using Gossip.Runs.Results;

namespace Gossip.Hosting.Members;

/// <summary>
/// Copies of the checkpoints that a member's nodes had when the run gave another node up. The training that follows unlearns that node,
/// so a run that is to get all rows goes on from these copies. Each node has a folder, which is empty if it had no checkpoint yet.
/// </summary>
/// <param name="checkpoints">The folder of checkpoints.</param>
/// <param name="nodes">The member's nodes.</param>
internal sealed class WholeState(string checkpoints, IReadOnlyList<int> nodes)
{
    private const string Name = "before-loss";

    public bool IsKept => nodes.Any(node => Directory.Exists(FolderOf(node)));

    /// <summary>Puts the copies of all members that share a folder in the place of their checkpoints.</summary>
    public static void Restore(string checkpoints)
    {
        string root = Path.Combine(checkpoints, Name);
        if (!Directory.Exists(root))
            return;
        foreach (string folder in Directory.GetDirectories(root))
        {
            DiskFile.DeleteAll(NodeCheckpoints.StatesIn(checkpoints, Path.GetFileName(folder)));
            Copy(NodeCheckpoints.StatesIn(folder), checkpoints);
        }
        Directory.Delete(root, recursive: true);
    }

    /// <summary>Removes the copies of all members that share a folder.</summary>
    public static void Remove(string checkpoints)
    {
        if (Directory.Exists(Path.Combine(checkpoints, Name)))
            Directory.Delete(Path.Combine(checkpoints, Name), recursive: true);
    }

    public void Keep()
    {
        Discard();
        foreach (int node in nodes)
            Copy(NodeCheckpoints.StatesIn(checkpoints, $"{node}"), Directory.CreateDirectory(FolderOf(node)).FullName);
    }

    public void Discard()
    {
        foreach (string folder in nodes.Select(FolderOf).Where(Directory.Exists))
            Directory.Delete(folder, recursive: true);
    }

    private static void Copy(string[] files, string folder)
    {
        foreach (string file in files)
        {
            try
            {
                AtomicFile.Copy(file, Path.Combine(folder, Path.GetFileName(file)));
            }
            catch (FileNotFoundException)
            {
                // Its node is replacing the file, and has a second one for that moment.
            }
        }
    }

    private string FolderOf(int node) => Path.Combine(checkpoints, Name, $"{node}");
}
