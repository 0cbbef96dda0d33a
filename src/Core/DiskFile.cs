using System.Diagnostics;

namespace Gossip.Core;

/// <summary>
/// Opens, moves and deletes files beside other programs. On Windows, a file that Excel or a run has open can be read only by those who
/// allow writers, and cannot be replaced at all. Virus scanners hold each new file for a moment, so a refused step is tried again.
/// </summary>
internal static class DiskFile
{
    private const int SharingViolation = 32;
    private const int LockViolation = 33;

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(20);

    /// <summary>Whether an error says that another program has the file: a sharing violation on Windows, EWOULDBLOCK elsewhere.</summary>
    public static bool IsHeld(Exception error) =>
        error is IOException
        && (
            OperatingSystem.IsWindows()
                ? (error.HResult & 0xFFFF) is SharingViolation or LockViolation
                : error.HResult == (OperatingSystem.IsLinux() ? 11 : 35)
        );

    /// <summary>Opens a file that others may read, write and delete meanwhile.</summary>
    public static FileStream Open(string path, FileMode mode, FileAccess access)
    {
        FileStream? file = null;
        Retry(() => file = new(path, mode, access, FileShare.ReadWrite | FileShare.Delete), IsHeld);
        return file!;
    }

    public static FileStream OpenRead(string path) => Open(AtomicFile.Newest(path), FileMode.Open, FileAccess.Read);

    public static string ReadText(string path)
    {
        using StreamReader text = new(OpenRead(path));
        return text.ReadToEnd();
    }

    public static IEnumerable<string> ReadLines(string path)
    {
        using StreamReader text = new(OpenRead(path));
        while (text.ReadLine() is { } line)
            yield return line;
    }

    public static byte[] ReadBytes(string path)
    {
        using FileStream file = OpenRead(path);
        byte[] bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Adds lines to a file, and finishes it.</summary>
    public static void Append(string path, params IEnumerable<string> lines)
    {
        using GrowingFile file = new(Open(path, FileMode.Append, FileAccess.Write));
        foreach (string line in lines)
            file.WriteLine(line);
    }

    public static void Move(string from, string to, bool overwrite = false) => Change(() => File.Move(from, to, overwrite), to, from);

    public static void MoveFolder(string from, string to) => Retry(() => Directory.Move(from, to), error => error is IOException);

    public static void Delete(string path) => Change(() => File.Delete(path), path);

    /// <summary>Deletes all of some files, or none if one is held open.</summary>
    public static void DeleteAll(string[] paths)
    {
        RequireClosed(paths);
        Array.ForEach(paths, Delete);
    }

    /// <summary>Throws an error that <see cref="IsHeld"/>, and that names the file, where one of some files could not be replaced.</summary>
    public static void RequireClosed(IEnumerable<string> paths)
    {
        foreach (string path in OperatingSystem.IsWindows() ? paths : [])
            Retry(() => ThrowIfOpen(path), IsHeld);
    }

    /// <summary>Windows says "access denied" of a target that is open, so the files are asked which cause it is.</summary>
    private static void Change(Action change, params string[] paths)
    {
        try
        {
            Retry(change, MayBeHeld);
        }
        catch (Exception error) when (OperatingSystem.IsWindows() && MayBeHeld(error))
        {
            Array.ForEach(paths, ThrowIfOpen);
            throw;
        }

        static bool MayBeHeld(Exception error) => IsHeld(error) || error is UnauthorizedAccessException;
    }

    private static void ThrowIfOpen(string path)
    {
        try
        {
            if (File.Exists(path))
                File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.None).Dispose();
        }
        catch (IOException error) when (IsHeld(error))
        {
            throw new IOException($"{path} is open in another program", error.HResult);
        }
    }

    private static void Retry(Action step, Func<Exception, bool> mayPass)
    {
        long began = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                step();
                return;
            }
            catch (Exception error) when (OperatingSystem.IsWindows() && mayPass(error) && Stopwatch.GetElapsedTime(began) < s_patience)
            {
                Thread.Sleep(s_pause);
            }
        }
    }
}
