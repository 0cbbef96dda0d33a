using Gossip.Core;

namespace Gossip.Runs.Results;

/// <summary>
/// Keeps other writers out of a folder until it is disposed of. The operating system holds the lock, on a hidden file, and frees it
/// when the process ends in whatever way. Readers need none.
/// </summary>
internal sealed class FolderLock : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private readonly IReadOnlyList<string> _made;
    private readonly LockFile _file;

    private FolderLock(LockFile file, IReadOnlyList<string> made) => (_file, _made) = (file, made);

    /// <summary>Whether another job has taken the folder over, because this process was stopped for long.</summary>
    internal bool IsLost => _file.IsLost;

    /// <summary>Makes the folder where it is missing, and locks it.
    /// A folder that is in use, is a pool's, or cannot be written to is an <see cref="InputException"/>.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="writer">The writer's name, where writers of different names share the folder.</param>
    /// <param name="patience">How long to wait for an earlier writer to end.</param>
    /// <param name="stop">Ends the waiting.</param>
    public static FolderLock Take(string folder, string? writer = null, TimeSpan patience = default, CancellationToken stop = default) =>
        Take(folder, writer, LockKind.Plain, patience, stop);

    /// <summary>
    /// Waits until no other member of a job reads or changes the folder as a whole. No member has a name with a control character.
    /// </summary>
    internal static FolderLock TakeTurn(string folder, CancellationToken stop = default) =>
        Take(folder, "\tturn", LockKind.Lease, TimeSpan.MaxValue, stop);

    /// <summary>
    /// Takes a lock of some kind. A lease waits beyond its patience, until the holder has shown that it lives or has fallen silent.
    /// </summary>
    internal static FolderLock Take(string folder, string? writer, LockKind kind, TimeSpan patience = default,
        CancellationToken stop = default)
    {
        if (writer is null) RunFiles.KeepPool(folder);
        string path = Path.Combine(Path.GetFullPath(folder), writer is null ? ".lock" : $".{Uri.EscapeDataString(writer)}.lock");
        long deadline = Environment.TickCount64 + (long)patience.TotalMilliseconds;
        LockFile.Holder holder = new(path);
        while (true)
        {
            if (TryTake(path, kind) is { } held) return held;
            bool mayBeDead = kind != LockKind.Plain && holder.MayBeDead();
            if (!mayBeDead && Environment.TickCount64 >= deadline)
                throw new InputException($"{folder}: another process writes to this folder; wait until it ends, or choose another folder");
            stop.WaitHandle.WaitOne(Pause);
            stop.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Lets others write there, and removes folders that were made for nothing.</summary>
    public void Dispose()
    {
        _file.Dispose();
        Remove(_made);
    }

    private static FolderLock? TryTake(string path, LockKind kind)
    {
        string folder = Path.GetDirectoryName(path)!;
        List<string> made = [];
        for (string? missing = folder; missing is not null && !Directory.Exists(missing); missing = Path.GetDirectoryName(missing)) made.Add(missing);
        try
        {
            Directory.CreateDirectory(folder);
            return LockFile.TryOpen(path, kind) is { } file ? new(file, made) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            Remove(made);
            throw InputException.At(folder, $"a folder that cannot be written to ({error.Message.TrimEnd('.')})", "a writable output folder");
        }
    }

    private static void Remove(IReadOnlyList<string> made)
    {
        foreach (string folder in made)
        {
            if (!Directory.Exists(folder) || Directory.EnumerateFileSystemEntries(folder).Any()) return;
            Directory.Delete(folder);
        }
    }
}
