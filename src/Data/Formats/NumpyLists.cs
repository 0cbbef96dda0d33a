using System.IO.Compression;
using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>The rows of a NumPy array of float16 or float32 in C order, in its own file or in an archive.</summary>
/// <param name="Path">The file.</param>
/// <param name="Name">The array's name in its archive, or <see cref="OfOwnFile"/>.</param>
/// <param name="Layout">What its header states.</param>
internal sealed record NumpyLists(string Path, string Name, ArrayLayout Layout) : IListColumn
{
    /// <summary>The name of an array that has its own file.</summary>
    public const string OfOwnFile = "";

    /// <summary>So many numbers are read at a time.</summary>
    private const int BatchNumbers = 1 << 16;

    public int Rows => (int)Layout.Rows;

    public int Width => (int)Layout.Columns;

    /// <summary>The array of a <c>.npy</c> file; null where it has no such rows.</summary>
    public static NumpyLists? InFile(string path)
    {
        using Stream file = DataFile.Open(path, null);
        return Of(path, OfOwnFile, NumpyFile.LayoutOf(file, path));
    }

    /// <summary>The only matrix of a <c>.npz</c> archive; null where it has no such rows, or several matrices.</summary>
    public static NumpyLists? InArchive(string path)
    {
        using Stream file = DataFile.Open(path, null);
        using ZipArchive archive = new(file);
        IEnumerable<ZipArchiveEntry> arrays = archive.Entries.Where(entry => entry.Name.EndsWith(".npy", StringComparison.Ordinal));
        (string Name, ArrayLayout Layout)[] matrices = [.. arrays.Select(Describe).Where(array => array.Layout.Columns > 1)];
        return matrices is [var only] ? Of(path, only.Name, only.Layout) : null;

        (string Name, ArrayLayout Layout) Describe(ZipArchiveEntry entry)
        {
            using Stream array = entry.Open();
            return (entry.Name[..^4], NumpyFile.LayoutOf(array, path));
        }
    }

    /// <summary>The short stand-in for the rows of an array; see <see cref="EmbeddingFiles"/>.</summary>
    public static RawData StandIn(Stream array, string path, ColumnOptions options)
    {
        IEnumerable<int> rows = Enumerable.Range(0, (int)NumpyFile.LayoutOf(array, path).Rows);
        double[] numbers = [.. rows.SelectMany(row => EmbeddingFiles.StandInOf(row, options))];
        return new(path, null, EmbeddingFiles.StandInLength, new Numbers<double>(numbers), null);
    }

    public bool TryVisit(RowVisitor visit, ReadOptions? reading)
    {
        try
        {
            using Stream file = DataFile.Open(Path, reading);
            using ZipArchive? archive = Name == OfOwnFile ? null : new(file);
            using Stream? entry = archive?.Entries.FirstOrDefault(each => each.Name == $"{Name}.npy")?.Open();
            Stream? array = archive is null ? file : entry;
            if (array is null || NumpyFile.LayoutOf(array, Path) != Layout)
                return false;
            VisitRows(array, visit);
            return array.ReadByte() < 0;
        }
        catch (Exception error) when (error is InvalidDataException or EndOfStreamException)
        {
            return false;
        }
    }

    /// <summary>The header's sizes are believed only as far as the file could hold so many numbers, even if they are compressed.</summary>
    private static NumpyLists? Of(string path, string name, ArrayLayout layout) =>
        layout is { Type.Numpy: "<f2" or "<f4", IsFortran: false, Rows: > 0 and <= int.MaxValue }
        && layout.Columns is > EmbeddingFiles.StandInLength and <= BatchNumbers
        && layout.Rows * layout.Columns <= 4 * TableSize.LengthOf(path)
            ? new(path, name, layout)
            : null;

    private void VisitRows(Stream array, RowVisitor visit)
    {
        int most = BatchNumbers / Width;
        float[] numbers = new float[most * Width];
        Half[]? halves = Layout.Type.Size == sizeof(float) ? null : new Half[numbers.Length];
        for (int first = 0; first < Rows; first += most)
        {
            int count = Math.Min(most, Rows - first);
            if (halves is null)
                array.ReadExactly(MemoryMarshal.AsBytes(numbers.AsSpan(0, count * Width)));
            else
            {
                array.ReadExactly(MemoryMarshal.AsBytes(halves.AsSpan(0, count * Width)));
                Halves.Widen(halves.AsSpan(0, count * Width), numbers);
            }
            for (int r = 0; r < count; r++)
                visit(first + r, numbers.AsSpan(r * Width, Width));
        }
    }
}
