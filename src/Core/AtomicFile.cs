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
        using StreamWriter text = new(to, new UTF8Encoding(false), bufferSize: 1 << 14, leaveOpen: true) { NewLine = "\n" };
        write(text);
    }, stop);

    /// <summary>The same for lines.</summary>
    public static void WriteLines(string path, IEnumerable<string> lines) => Write(path, text =>
    {
        foreach (string line in lines) text.WriteLine(line);
    });

    /// <summary>Copies a file in the same way. A file for its owner alone stays so.</summary>
    public static void Copy(string from, string to)
    {
        using FileStream source = DiskFile.OpenRead(from);
        WriteBytes(to, copy =>
        {
            if (!OperatingSystem.IsWindows() && File.GetUnixFileMode(source.SafeFileHandle) == OwnerOnly.ReadWrite)
                File.SetUnixFileMode(((FileStream)copy).SafeFileHandle, OwnerOnly.ReadWrite);
            source.CopyTo(copy);
        });
    }

    /// <summary>The same for bytes.</summary>
    public static void WriteBytes(string path, Action<Stream> write, CancellationToken stop = default)
    {
        string full = Path.GetFullPath(path);
        string folder = Path.GetDirectoryName(full) ?? throw new ArgumentException($"{path} names no file");
        Directory.CreateDirectory(folder);
        string unfinished = UnfinishedOf(full);
        try
        {
            DiskWrite.To(new StoppableFile(unfinished, stop), write);
            if (TryMove(unfinished, full)) return;
        }
        catch
        {
            DiskFile.Delete(unfinished);
            throw;
        }
        CopyInPlace(unfinished, full);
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

    /// <summary>False on a mounted bucket, which cannot rename.</summary>
    private static bool TryMove(string unfinished, string path)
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
            return false;
        }
        return true;
    }

    /// <summary>A bucket shows a file only when that is whole. If the copy fails, the hidden file stays as the only one.</summary>
    private static void CopyInPlace(string unfinished, string path)
    {
        DiskFile.Delete(path);
        using (FileStream from = DiskFile.OpenRead(unfinished))
            DiskWrite.To(DiskFile.Open(path, FileMode.Create, FileAccess.Write), from.CopyTo);
        DiskFile.Delete(unfinished);
    }

    private static string FreeNameBeside(string path) =>
        Enumerable.Range(1, int.MaxValue)
            .Select(number => Path.ChangeExtension(path, $"new{(number == 1 ? "" : $"-{number}")}{Path.GetExtension(path)}"))
            .First(name => !Path.Exists(name));
}
