using System.Collections.Concurrent;
using System.Text;

namespace Gossip.Core;

/// <summary>Files that are either there as a whole or not at all.</summary>
internal static class AtomicFile
{
    /// <summary>ENOSYS and EOPNOTSUPP of Linux.</summary>
    private const int NotImplemented = 38, NotSupported = 95;

    private static readonly AsyncLocal<ConcurrentDictionary<string, string>?> s_beside = new();

    /// <summary>Writes UTF-8 text beside the path and moves it there; a reader never sees half of it.</summary>
    public static void Write(string path, string text) => Write(path, to => to.Write(text));

    /// <summary>The same for text that is written piece by piece, its lines ended by \n.</summary>
    public static void Write(string path, Action<TextWriter> write, CancellationToken stop = default) => WriteBytes(path, to =>
    {
        using StreamWriter text = new(to, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
        write(text);
    }, stop);

    /// <summary>The same for bytes.</summary>
    public static void WriteBytes(string path, Action<Stream> write, CancellationToken stop = default)
    {
        string full = Path.GetFullPath(path);
        string folder = Path.GetDirectoryName(full) ?? throw new ArgumentException($"{path} names no file");
        Directory.CreateDirectory(folder);
        string unfinished = UnfinishedOf(full);
        try
        {
            using (StoppableFile to = new(unfinished, stop)) write(to);
            Replace(unfinished, full);
        }
        finally
        {
            DiskFile.Delete(unfinished);
        }
    }

    /// <summary>A hidden name beside a file that no other writer takes. Processes in containers often have the same number.</summary>
    private static string UnfinishedOf(string path) =>
        Path.Combine(Path.GetDirectoryName(path)!, $".{Path.GetFileName(path)}.{Guid.NewGuid().ToString()[..8]}.tmp");

    /// <summary>
    /// From now on, a file that another program holds open does not end the caller's work: its new content gets a name beside it.
    /// </summary>
    /// <returns>The files that this happens to, each with that name.</returns>
    internal static IReadOnlyDictionary<string, string> WriteBesideHeldFiles() => s_beside.Value = new();

    /// <summary>The file with the content that was last written for a path: the path itself, unless it was held open.</summary>
    internal static string Newest(string path) => s_beside.Value is { IsEmpty: false } beside ? beside.GetValueOrDefault(Path.GetFullPath(path), path) : path;

    private static void Replace(string unfinished, string path)
    {
        try
        {
            DiskFile.Move(unfinished, path, overwrite: true);
            s_beside.Value?.TryRemove(path, out _);
        }
        catch (IOException error) when (DiskFile.IsHeld(error) && s_beside.Value is { } beside)
        {
            DiskFile.Move(unfinished, beside.GetOrAdd(path, FreeNameBeside), overwrite: true);
        }
        catch (IOException error) when (OperatingSystem.IsLinux() && error.HResult is NotImplemented or NotSupported)
        {
            // A mounted bucket cannot rename, but it shows a file only when that is whole.
            DiskFile.Delete(path);
            using FileStream from = DiskFile.OpenRead(unfinished), to = DiskFile.Open(path, FileMode.Create, FileAccess.Write);
            from.CopyTo(to);
        }
    }

    private static string FreeNameBeside(string path) =>
        Enumerable.Range(1, int.MaxValue)
            .Select(number => Path.ChangeExtension(path, $"new{(number == 1 ? "" : $"-{number}")}{Path.GetExtension(path)}"))
            .First(name => !Path.Exists(name));
}
