using System.Buffers;
using System.Globalization;
using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>How large the table of a file is, found in constant memory before the table is read.</summary>
/// <param name="Rows">Its rows; 0 where the format does not tell them cheaply.</param>
/// <param name="Width">Its columns; 0 where the format does not tell them cheaply.</param>
/// <param name="Bytes">The memory of its cells.</param>
/// <param name="MayBeCopied">Whether preparing it may take a copy, as for columns of text or numbers of another type.</param>
internal sealed record TableSize(long Rows, long Width, long Bytes, bool MayBeCopied)
{
    /// <summary>A sparse entry has a number and an index, in a list that doubles when it is full.</summary>
    private const int EntryBytes = 3 * (sizeof(double) + sizeof(int));

    private static readonly SearchValues<byte> s_ofNumbers = SearchValues.Create("0123456789+-.eE,;|\t\r\n "u8);

    /// <summary>Whether its rows are held without their zeros.</summary>
    public bool IsSparse { get; private init; }

    /// <summary>The size of a file, or of a folder of parts. A pipe can be read only once, and counts as empty.</summary>
    public static TableSize Of(string path)
    {
        if (Directory.Exists(path))
            return OfParts([.. SiteFiles.Below(path).Select(Of)]);
        long length = LengthOf(path);
        if (length == 0)
            return new(0, 0, 0, MayBeCopied: false);
        return FileKind.Of(path) switch
        {
            FileKind.Csv or FileKind.Arff or FileKind.JsonLines => OfText(path),
            FileKind.Libsvm => OfSparseText(path),
            FileKind.Parquet => OfParquet(path),
            _ => new(0, 0, length, MayBeCopied: true),
        };
    }

    /// <summary>The bytes of a file, also behind a link, as in a ConfigMap's folder; 0 for a pipe, or where there is no file.</summary>
    public static long LengthOf(string path) =>
        File.Exists(path) && (File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path)) is FileInfo { Exists: true } file
            ? file.Length
            : 0;

    private static TableSize OfParts(TableSize[] parts) =>
        new(parts.Sum(part => part.Rows), parts.Max(part => (long?)part.Width) ?? 0, parts.Sum(part => part.Bytes), MayBeCopied: true);

    private static TableSize OfParquet(string path)
    {
        (long rows, int columns) = ParquetFile.Shape(path);
        return new(rows, columns, rows * columns * sizeof(double), MayBeCopied: true);
    }

    /// <summary>Counts lines and separators. Blanks separate cells only in a file without other separators.</summary>
    private static TableSize OfText(string path)
    {
        ReadOnlySpan<byte> separators = ",;|\t "u8;
        long[] counts = new long[separators.Length];
        (long lines, bool hasText) = (0, false);
        byte[] buffer = new byte[1 << 16];
        using Stream file = DataFile.Open(path, null);
        while (file.Read(buffer) is > 0 and var length)
        {
            ReadOnlySpan<byte> block = buffer.AsSpan(0, length);
            int belowHeader = lines > 0 ? 0 : block.IndexOf((byte)'\n');
            hasText |= belowHeader >= 0 && block[belowHeader..].ContainsAnyExcept(s_ofNumbers);
            lines += block.Count((byte)'\n');
            for (int k = 0; k < separators.Length; k++)
                counts[k] += block.Count(separators[k]);
        }
        long cells = lines + (counts.SkipLast(1).Max() is > 0 and var most ? most : counts[^1]);
        return new(lines, cells / Math.Max(1, lines), cells * sizeof(double), hasText);
    }

    /// <summary>Counts the entries <c>index:value</c>. The last entry of a line has the line's largest index.</summary>
    private static TableSize OfSparseText(string path)
    {
        (long rows, long width, long entries) = (0, 0, 0);
        using StreamReader text = InputFile.Skim(path, "data");
        while (text.ReadLine() is { } line)
        {
            ReadOnlySpan<char> beforeLastValue = line.AsSpan(0, Math.Max(0, line.LastIndexOf(':')));
            ReadOnlySpan<char> lastIndex = beforeLastValue[(beforeLastValue.LastIndexOfAny(' ', '\t') + 1)..];
            if (int.TryParse(lastIndex, NumberStyles.None, CultureInfo.InvariantCulture, out int index))
                width = Math.Max(width, index);
            entries += line.AsSpan().Count(':');
            rows++;
        }
        return new(rows, width, entries * EntryBytes, MayBeCopied: false) { IsSparse = true };
    }
}
