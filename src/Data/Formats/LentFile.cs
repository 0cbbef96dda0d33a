using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Text;
using Apache.Arrow.Ipc;
using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>Stores a lent table for a run that has a folder: columns as an Arrow stream, and sparse rows as SciPy's archive.</summary>
internal static class LentFile
{
    private const int BatchNumbers = 1 << 16;

    /// <summary>Writes a file that only its owner can read, and returns its path.</summary>
    /// <param name="table">A table of columns, or of sparse rows.</param>
    /// <param name="stem">The path without its ending.</param>
    public static string Write(LentTable table, string stem)
    {
        string path = stem + (table.Sparse is null ? FileKind.Arrow : FileKind.Zipped);
        string unfinished = $"{path}.{Guid.NewGuid():N}.part";
        try
        {
            DiskWrite.To(OwnerOnly.CreateFile(unfinished), file => Write(table, file));
            DiskFile.Move(unfinished, path, overwrite: true);
            return path;
        }
        finally
        {
            DiskFile.Delete(unfinished);
        }
    }

    private static void Write(LentTable table, Stream file)
    {
        if (table.Sparse is not { } rows)
        {
            using ArrowStreamWriter writer = new(file, table.Columns!.Schema, leaveOpen: true);
            (int count, int step) = (table.Columns.Length, Math.Max(1024, BatchNumbers / table.Columns.ColumnCount) & -8);
            for (int first = 0; first < count; first += step)
                writer.WriteRecordBatch(table.Columns.Slice(first, Math.Min(step, count - first)));
            writer.WriteEnd();
            return;
        }
        RawData targets = table.Read(new()).Labels!;
        using ZipArchive archive = new(file, ZipArchiveMode.Create, leaveOpen: true);
        Add(archive, "format", "|S3", "", "csr"u8);
        Add<int>(archive, "shape", "<i4", "2,", [rows.Rows, rows.Width]);
        Add(archive, "indptr", "<i4", $"{rows.Starts.Length},", rows.Starts);
        Add(archive, "indices", "<i4", $"{rows.Count},", rows.Columns);
        Add(archive, "data", "<f8", $"{rows.Count},", rows.Values);
        Add<double>(archive, "y", "<f8", $"{targets.Rows}, {targets.Width}", targets.Values);
    }

    /// <summary>Adds an array in version 1 of NumPy's format.</summary>
    private static void Add<T>(ZipArchive archive, string name, string type, string shape, ReadOnlySpan<T> numbers)
        where T : unmanaged
    {
        const byte HeaderLength = 118;
        const int Step = 1 << 24;
        string header = $"{{'descr': '{type}', 'fortran_order': False, 'shape': ({shape})}}".PadRight(HeaderLength - 1) + "\n";
        ZipArchiveEntry entry = archive.CreateEntry($"{name}.npy", CompressionLevel.NoCompression);
        // Equal rows give equal files.
        entry.LastWriteTime = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);
        using Stream to = entry.Open();
        to.Write([0x93, .. "NUMPY"u8, 1, 0, HeaderLength, 0, .. Encoding.ASCII.GetBytes(header)]);
        for (; !numbers.IsEmpty; numbers = numbers[Math.Min(Step, numbers.Length)..])
            to.Write(MemoryMarshal.AsBytes(numbers[..Math.Min(Step, numbers.Length)]));
    }
}
