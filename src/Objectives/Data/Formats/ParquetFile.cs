using Apache.Arrow;
using Apache.Arrow.Ipc;
using Gossip.Core;
using Gossip.Objectives.Data.Formats;
using Gossip.Objectives.Kernels;
using ParquetSharp;
using ParquetSharp.Arrow;
using ParquetSharp.IO;
using ParquetSharp.Schema;

namespace Gossip.Objectives;

/// <summary>Apache Parquet, decoded by Apache's own library. A column that cannot be read is refused only where it is used.</summary>
internal static class ParquetFile
{
    /// <summary>So many numbers are decoded at a time. With fewer, a column's dictionary leaves the processor's cache after little use.</summary>
    private const int BatchNumbers = 1 << 19;

    /// <summary>A column holds some megabytes of pages while it is read, so threads take a few columns at a time. Each group reads the footer anew.</summary>
    private const int GroupColumns = 8, MostGroups = 16;

    private delegate FileReader Opener(ReaderProperties? bytes, ArrowReaderProperties? values);

    public static unsafe RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream file = DataFile.OpenSeekable(path, reading);
        ParquetFooter.Check(file, path);
        try
        {
            // the library reads by itself: callbacks into a stream can outlive it
            if (file is not MemoryStream unpacked) return Read(path, (bytes, values) => new(Path.GetFullPath(path), bytes, values), options, reading);
            fixed (byte* start = unpacked.GetBuffer())
            {
                using ParquetSharp.IO.Buffer buffer = new((nint)start, unpacked.Length);
                using BufferReader source = new(buffer);
                return Read(path, (bytes, values) => new(source, bytes, values), options, reading);
            }
        }
        catch (Exception error) when (error is ParquetException or ArgumentException or NotSupportedException)
        {
            throw ParquetFooter.Broken(path);
        }
    }

    /// <summary>The rows and columns that the footer of a file states.</summary>
    public static (long Rows, int Columns) Shape(string path)
    {
        using (Stream file = DataFile.OpenSeekable(path, null)) ParquetFooter.Check(file, path);
        try
        {
            using ParquetFileReader footer = new(Path.GetFullPath(path));
            return (Rows(footer, path), footer.FileMetaData.NumColumns);
        }
        catch (ParquetException)
        {
            // reading the file says what is wrong with it, or unpacks it first
            return (0, 0);
        }
    }

    private static RawData Read(string path, Opener open, ColumnOptions options, ReadOptions? reading)
    {
        using FileReader reader = open(null, null);
        using ParquetFileReader footer = reader.ParquetReader;
        SchemaDescriptor schema = footer.FileMetaData.Schema;
        Node[] fields = schema.GroupNode.Fields;
        Cells cells = new(path, [.. fields.Select(field => field.Name)], options, Cells.Record);
        cells.AddRows(Rows(footer, path));
        List<(int Leaf, int Column)> flat = [];
        int leaf = 0;
        foreach ((int column, Node field) in fields.Index())
        {
            if (field is PrimitiveNode && field.Repetition != Repetition.Repeated) flat.Add((leaf, column));
            else cells.GiveUp(column, "nested values");
            leaf += Leaves(field);
        }
        int count = Math.Min(MostGroups, (flat.Count + GroupColumns - 1) / GroupColumns);
        long numbers = (long)cells.Rows * flat.Count, done = 0;
        Cores.For(count, numbers, k => Decode(flat[(k * flat.Count / count)..((k + 1) * flat.Count / count)]));
        return cells.Done();

        void Decode(List<(int Leaf, int Column)> group)
        {
            if (TryDecode(open, group, cells, Advance) is not { } reason) return;
            // one column spoils the batches of its group
            if (group is [var only]) cells.GiveUp(only.Column, $"data that cannot be decoded ({reason})");
            else group.ForEach(each => Decode([each]));
        }

        void Advance(long more)
        {
            reading?.Stop.ThrowIfCancellationRequested();
            long now = Interlocked.Add(ref done, more), percent = 100 * now / numbers;
            if (percent < 100 && percent > 100 * (now - more) / numbers) reading?.Told?.Invoke($"reading {Path.GetFileName(path)}, {percent} %");
        }
    }

    private static long Rows(ParquetFileReader footer, string path)
    {
        long rows = 0;
        for (int g = 0; g < footer.FileMetaData.NumRowGroups; g++)
        {
            using RowGroupReader group = footer.RowGroup(g);
            rows = group.MetaData.NumRows >= 0 ? checked(rows + group.MetaData.NumRows) : throw ParquetFooter.Broken(path);
        }
        return rows;
    }

    private static int Leaves(Node node) => node is GroupNode group ? group.Fields.Sum(Leaves) : 1;

    /// <summary>Fills some columns. Returns why that failed, or null.</summary>
    private static string? TryDecode(Opener open, List<(int Leaf, int Column)> columns, Cells cells, Action<long> advance)
    {
        using ReaderProperties bytes = ReaderProperties.GetDefaultReaderProperties();
        // page by page: a row group may be the whole table
        bytes.EnableBufferedStream();
        bytes.EnablePageChecksumVerification();
        using ArrowReaderProperties values = ArrowReaderProperties.GetDefault();
        values.PreBuffer = false;
        values.BatchSize = BatchNumbers / columns.Count + 1;
        values.UseThreads = false;
        // nanoseconds end in 2262
        values.CoerceInt96TimestampUnit = Apache.Arrow.Types.TimeUnit.Microsecond;
        try
        {
            using FileReader reader = open(bytes, values);
            using IArrowArrayStream batches = reader.GetRecordBatchReader(columns: [.. columns.Select(each => each.Leaf)]);
            int[] places = [.. columns.Select(each => each.Column)];
            int rows = 0;
            while (batches.ReadNextRecordBatchAsync().AsTask().GetAwaiter().GetResult() is { } batch)
            {
                using RecordBatch held = batch;
                if (batch.Length > cells.Rows - rows) return "more rows than the file states";
                ArrowColumns.Copy(batch, places, cells, rows);
                rows += batch.Length;
                if (batch.Length > 0) advance((long)batch.Length * columns.Count);
            }
            return rows == cells.Rows ? null : "fewer rows than the file states";
        }
        catch (Exception error) when (error is not (InputException or OperationCanceledException or OutOfMemoryException))
        {
            return error.Message.Split('\n')[0].Split("Error: ")[^1].Split("')")[0].Trim();
        }
    }
}
