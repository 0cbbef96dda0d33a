using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace Gossip.Core;

/// <summary>The SHA-256 of files. Each file is read once, for as long as its length and its date stay the same.</summary>
internal sealed class FileHashes
{
    private readonly ConcurrentDictionary<string, string> _known = new(StringComparer.Ordinal);

    /// <summary>The hash in hexadecimal digits; null for a pipe, a folder, and a file that is empty, missing or unreadable.</summary>
    public string? Of(string path)
    {
        try
        {
            FileSystemInfo? file = File.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path) : null;
            return file is FileInfo { Exists: true, Length: > 0 and var length }
                ? _known.GetOrAdd($"{length} {file.LastWriteTimeUtc.Ticks} {file.FullName}", _ => Read(path))
                : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>The hash of the hashes of several files; null where one of them has none.</summary>
    public string? Of(IEnumerable<string> paths)
    {
        string?[] each = [.. paths.Select(Of)];
        return each.Contains(null) ? null : Convert.ToHexStringLower(SHA256.HashData(Convert.FromHexString(string.Concat(each))));
    }

    private static string Read(string path)
    {
        using BufferedStream file = new(DiskFile.Open(path, FileMode.Open, FileAccess.Read), 1 << 16);
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }
}
