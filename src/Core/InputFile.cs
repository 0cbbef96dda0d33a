using System.Text;
using Gossip.Core.Texts;

namespace Gossip.Core;

/// <summary>
/// The one place where files that a user names are opened: compressed files are unpacked (<see cref="Unpacking"/>), limits hold, somebody may look on, and
/// every failure is an <see cref="InputException"/>.
/// </summary>
public static class InputFile
{
    private const int LongestLine = 500_000_000, LongestLiveLine = 16_000_000;

    /// <summary>Whether this process runs on Kubernetes. The kubelet sets the variable in every pod.</summary>
    internal static bool IsInPod => Environment.GetEnvironmentVariable("KUBERNETES_SERVICE_HOST") is not null;

    /// <summary>What to do about a file or a folder that this user may not read.</summary>
    internal static string CureOfAccess => !IsInPod
        ? "give this user the right to read it"
        : "give the pods its group in podSecurityContext.supplementalGroups, or its owner in podSecurityContext.runAsUser";

    /// <summary>Whether a path lies in a folder that this user may not enter. It then seems not to exist.</summary>
    internal static bool IsBarred(string path)
    {
        try
        {
            _ = File.GetAttributes(path);
            return false;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return error is UnauthorizedAccessException;
        }
    }

    /// <summary>Opens a file of any size, from which bytes are read one after another.</summary>
    /// <param name="path">The file.</param>
    /// <param name="expected">What it should be, for messages.</param>
    /// <param name="reading">Who looks on.</param>
    public static Stream Open(string path, string expected, ReadOptions? reading = null) => new WatchedStream(Found(path, expected), path, reading ?? new());

    /// <summary>Opens a text in UTF-8 of any size, whose lines are not longer than a string can be.</summary>
    public static StreamReader OpenText(string path, string expected, ReadOptions? reading = null) =>
        OpenText(path, expected, reading, encoding: null, key: null);

    /// <summary>The same in the encoding that the user has named at <paramref name="key"/>; null for UTF-8.</summary>
    internal static StreamReader OpenText(string path, string expected, ReadOptions? reading, string? encoding, string? key) =>
        new StrictReader(new WatchedStream(Found(path, expected), path, reading ?? new(), LongestLine), path, expected, encoding, key);

    /// <summary>Opens a text whose encoding is not known yet, for a look at its ASCII characters. The other letters may be wrong.</summary>
    internal static StreamReader Skim(string path, string expected) =>
        new(new WatchedStream(Found(path, expected), path, new(), LongestLine), bufferSize: 1 << 16);

    /// <summary>Text that somebody else sends, such as over a socket; it cannot fill the memory with one line.</summary>
    public static StreamReader OpenText(Stream from, string name) => new(new WatchedStream(from, name, new(), LongestLiveLine), Encoding.UTF8);

    /// <summary>The lines of a text.</summary>
    public static IEnumerable<string> Lines(string path, string expected, ReadOptions? reading = null)
    {
        using StreamReader text = OpenText(path, expected, reading);
        while (text.ReadLine() is { } line) yield return line;
    }

    /// <summary>A whole text of at most so many bytes.</summary>
    public static string Text(string path, string expected, long most = LongestLine)
    {
        using StrictReader text = new(new WatchedStream(Found(path, expected), path, new(), most: most), path, expected);
        return text.ReadToEnd();
    }

    /// <summary>All bytes of a file that fits in memory.</summary>
    public static byte[] Bytes(string path, string expected)
    {
        using WatchedStream file = new(Found(path, expected), path, new(), most: Math.Min(Capacity.Bytes, Array.MaxLength));
        using MemoryStream bytes = new();
        file.CopyTo(bytes);
        return bytes.ToArray();
    }

    /// <summary>The bytes of a file as they are stored, also of a compressed one; null if they are more than so many.</summary>
    internal static byte[]? StoredBytes(string path, string expected, long most)
    {
        using FileStream file = Found(path, expected);
        if (file.Length > most) return null;
        byte[] bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return bytes;
    }

    private static FileStream Found(string path, string expected)
    {
        if (Directory.Exists(path)) throw InputException.At(path, "a folder", expected);
        try
        {
            return DiskFile.OpenRead(path);
        }
        catch (IOException error) when (DiskFile.IsHeld(error))
        {
            throw InputException.At(path, "a file that another program keeps to itself", $"{expected}; close it there");
        }
        catch (UnauthorizedAccessException)
        {
            throw InputException.At(path, "a file that cannot be read", $"{expected}; {CureOfAccess}");
        }
        catch (IOException)
        {
            throw InputException.At(path, File.Exists(path) ? "a file that cannot be read" : "no such file", expected + UserPath.Hint(path));
        }
    }
}
