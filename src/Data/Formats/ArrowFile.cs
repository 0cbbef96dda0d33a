using Apache.Arrow;
using Apache.Arrow.Compression;
using Apache.Arrow.Ipc;
using Apache.Arrow.Types;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Apache Arrow's files and streams, and Feather, which are the same since its version 2.</summary>
internal static class ArrowFile
{
    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream file = DataFile.OpenSeekable(path, reading);
        try
        {
            if (file.ReadByte() == 'F') throw InputException.At(path, "version 1 of Feather", "version 2, an Arrow file");
            return Read(path, file, options);
        }
        catch (Exception error) when (error is not (InputException or OperationCanceledException or OverflowException or OutOfMemoryException))
        {
            // what a broken file makes the library throw is not told anywhere
            throw InputException.At(path, "a broken file", "an Arrow file");
        }
    }

    private static RawData Read(string path, Stream file, ColumnOptions options)
    {
        Field[] fields = Batches(file).Select(batch => batch.Schema.FieldsList.ToArray()).FirstOrDefault()
            ?? throw InputException.At(path, "no rows", "one sample per row");
        ArrowTable table = new(path, [.. fields.Select(field => field.Name)], options, LengthOf);
        foreach (RecordBatch batch in Batches(file))
            ArrowColumns.Copy(batch, [.. Enumerable.Range(0, batch.ColumnCount)], table, table.Cells.AddRows(batch.Length));
        return table.Done();

        int LengthOf(int k) =>
            fields[k].DataType is NestedType ? ArrowTable.FirstLength(Batches(file).Select(batch => batch.Column(k))) : 0;
    }

    /// <summary>The batches from the file's start on. Each lives until the next is read.</summary>
    private static IEnumerable<RecordBatch> Batches(Stream file)
    {
        file.Position = 0;
        bool isStream = file.ReadByte() != 'A';
        file.Position = 0;
        CompressionCodecFactory codecs = new();
        using ArrowStreamReader reader = isStream
            ? new ArrowStreamReader(file, codecs, leaveOpen: true)
            : new ArrowFileReader(file, allocator: null, codecs, leaveOpen: true);
        while (reader.ReadNextRecordBatch() is { } batch)
        {
            // A batch would take its dictionaries with it, which later batches share. So the garbage collector frees such a one.
            using RecordBatch? owned = batch.Arrays.Any(column => HasDictionary(column.Data)) ? null : batch;
            yield return batch;
        }
    }

    private static bool HasDictionary(ArrayData column) => column.Dictionary is not null || column.Children?.Any(HasDictionary) == true;
}
