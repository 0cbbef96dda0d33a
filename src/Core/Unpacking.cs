using System.IO.Compression;
using SharpCompress.Compressors.BZip2;
using SharpCompress.Compressors.Xz;

namespace Gossip.Core;

/// <summary>Compressed files, known by the end of their names.</summary>
internal static class Unpacking
{
    /// <summary>The ends of names, for messages.</summary>
    public const string Endings = ".gz, .zst, .bz2, .xz or .zip";

    /// <summary>The most that <c>zstd --long</c> writes, as a power of 2.</summary>
    private const int LongestWindow = 31;

    private static readonly string[] s_endings = [".gz", ".zst", ".bz2", ".xz", ".zip"];

    /// <summary>The name that the unpacked file has.</summary>
    public static string NameOf(string path) => Ending(path) is { } ending ? path[..^ending.Length] : path;

    /// <summary>The names that a file may have, unpacked or not.</summary>
    public static IEnumerable<string> NamesOf(string path) => s_endings.Select(ending => NameOf(path) + ending).Prepend(NameOf(path));

    /// <summary>What a file contains; the file itself where its name does not say that it is compressed.</summary>
    internal static Stream Of(Stream file, string path) => Ending(path) switch
    {
        ".gz" => new BufferedStream(new GZipStream(file, CompressionMode.Decompress), 1 << 16),
        ".zst" => new ZstandardStream(file, new ZstandardDecompressionOptions { MaxWindowLog2 = LongestWindow }, leaveOpen: false),
        ".bz2" => BZip2Stream.Create(file, SharpCompress.Compressors.CompressionMode.Decompress, decompressConcatenated: true, leaveOpen: true),
        ".xz" => new XZStream(file),
        ".zip" => Only(new ZipArchive(file), path),
        _ => file,
    };

    private static Stream Only(ZipArchive archive, string path)
    {
        // macOS adds a file of its own to each
        ZipArchiveEntry[] files = [.. archive.Entries.Where(entry => entry.Name.Length > 0 && !entry.FullName.StartsWith("__MACOSX", StringComparison.Ordinal))];
        return files.Length == 1 ? files[0].Open() : throw InputException.At(path, $"{files.Length} files", "an archive with one file");
    }

    private static string? Ending(string path) => Array.Find(s_endings, ending => path.EndsWith(ending, StringComparison.OrdinalIgnoreCase));
}
