using System.Collections.Concurrent;

namespace Gossip.Core;

/// <summary>
/// Keeps a process from replacing checkpoints in a folder that it has lost. One that was stopped for long wakes in the middle of its
/// work, while its successor has come further.
/// </summary>
internal sealed class FolderFence : IDisposable
{
    private static readonly ConcurrentDictionary<FolderFence, string> s_folders = new();

    private readonly Func<bool> _isLost;

    /// <summary>Guards the files of a folder until it is disposed of.</summary>
    public FolderFence(string folder, Func<bool> isLost)
    {
        _isLost = isLost;
        s_folders[this] = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
    }

    /// <summary>A program may host several members with one folder, which it has lost only if all of them have.</summary>
    /// <exception cref="IOException">The file's folder has passed to another process.</exception>
    public static void RequireHeld(string file)
    {
        string? folder = Path.GetDirectoryName(Path.GetFullPath(file));
        FolderFence[] fences = [.. s_folders.Where(entry => entry.Value == folder).Select(entry => entry.Key)];
        if (fences.Length > 0 && fences.All(fence => fence._isLost()))
            throw new IOException("another process has taken the folder over");
    }

    public void Dispose() => s_folders.TryRemove(this, out _);
}
