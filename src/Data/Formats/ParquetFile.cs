using Apache.Arrow;
using Apache.Arrow.Ipc;
using Apache.Arrow.Types;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;
using Gossip.Objectives;
using ParquetSharp;
using ParquetSharp.Arrow;
using ParquetSharp.IO;
using ParquetSharp.Schema;

namespace Gossip.Data.Formats;

/// <summary>Apache Parquet, decoded by Apache's own library. A column that cannot be read is refused only where it is used.</summary>
internal static class ParquetFile
{
    /// <summary>So many numbers are decoded at a time. With fewer, a column's dictionary leaves the processor's cache after little use.</summary>
    private const int BatchNumbers = 1 << 19;

    /// <summary>A column holds some megabytes of pages while it is read, so threads take a few columns at a time. Each group reads the footer anew.</summary>
    private const int GroupColumns = 8, MostGroups = 16;

    /// <summary>So many rows are decoded at a time to find the length of a column's lists.</summary>
    private const int ProbeRows = 16;

    private delegate FileReader Opener(ReaderProperties? bytes, ArrowReaderProperties? values);

    public static unsafe RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream file = DataFile.OpenSeekable(path, reading);
        ParquetFooter.Check(file, path);
        try
        {
            // the library reads by itself: callbacks into a stream can outlive it
            if (file is not MemoryStream unpacked) return Read(path, OpenerOf(path), options, reading);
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

    /// <summary>The rows and columns that the footer of a file states. A list counts with its mean length.</summary>
    public static (long Rows, int Columns) Shape(string path)
    {
        using (Stream file = DataFile.OpenSeekable(path, null)) ParquetFooter.Check(file, path);
        try
        {
            using ParquetFileReader footer = new(Path.GetFullPath(path));
            long rows = Rows(footer, path);
            double values = 0;
            for (int g = 0; g < footer.FileMetaData.NumRowGroups; g++)
            {
                using RowGroupReader group = footer.RowGroup(g);
                for (int leaf = 0; leaf < group.MetaData.NumColumns; leaf++)
                {
                    using ColumnChunkMetaData chunk = group.MetaData.GetColumnChunkMetaData(leaf);
                    values += chunk.NumValues;
                }
            }
            return (rows, Math.Max(footer.FileMetaData.NumColumns, int.CreateSaturating(values / Math.Max(1, rows))));
        }
        catch (ParquetException)
        {
            // reading the file says what is wrong with it, or unpacks it first
            return (0, 0);
        }
    }

    /// <summary>The column with the longest lists of 16 or 32 bits; null for none, and for a compressed file.</summary>
    public static ParquetLists? LongestLists(string path)
    {
        if (Shape(path) is not { Rows: > 0 and <= int.MaxValue and var rows }) return null;
        using ParquetFileReader footer = new(Path.GetFullPath(path));
        SchemaDescriptor schema = footer.FileMetaData.Schema;
        List<ParquetLists> found = [];
        int leaf = 0;
        foreach (Node field in schema.GroupNode.Fields)
        {
            bool isList = field is GroupNode && Leaves(field) == 1;
            if (isList && schema.Column(leaf).PhysicalType is PhysicalType.Float or PhysicalType.FixedLenByteArray)
                found.Add(new(path, Core.Texts.SameText.Normalise(field.Name), leaf, (int)rows, FirstLength(OpenerOf(path), leaf, out _)));
            leaf += Leaves(field);
        }
        return found.Where(lists => lists.Width > EmbeddingFiles.StandInLength).MaxBy(lists => lists.Width);
    }

    /// <summary>Decodes a column of lists, some rows at a time. Each batch lives until the next is read.</summary>
    public static IEnumerable<IArrowArray> BatchesOf(ParquetLists lists) =>
        Batches(OpenerOf(lists.Path), [lists.Leaf], BatchNumbers / lists.Width + 1).Select(batch => batch.Column(0));

    private static Opener OpenerOf(string path) => (bytes, values) => new(Path.GetFullPath(path), bytes, values);

    private static RawData Read(string path, Opener open, ColumnOptions options, ReadOptions? reading)
    {
        using FileReader reader = open(null, null);
        using ParquetFileReader footer = reader.ParquetReader;
        SchemaDescriptor schema = footer.FileMetaData.Schema;
        Node[] fields = schema.GroupNode.Fields;
        int[] leaves = new int[fields.Length];
        for (int k = 1; k < fields.Length; k++) leaves[k] = leaves[k - 1] + Leaves(fields[k - 1]);
        bool[] isFlat = [.. fields.Select(field => field is PrimitiveNode && field.Repetition != Repetition.Repeated)];
        string?[] faults = new string?[fields.Length];
        ArrowTable table = new(path, [.. fields.Select(field => field.Name)], options, LengthOf);
        Cells cells = table.Cells;
        cells.AddRows(Rows(footer, path));
        foreach (int k in Categories(footer).Where(k => k < fields.Length && isFlat[k])) cells.Mark(table.ColumnOf(k), ColumnType.Category);
        List<(int Leaf, int Field)> flat = [];
        List<List<(int Leaf, int Field)>> groups = [];
        long width = 0;
        for (int k = 0; k < fields.Length; k++)
        {
            if (table.ListOf(k) is { } list && IsLeft(k)) SetStandIn(list);
            else if (table.ListOf(k) is not null) groups.Add([(leaves[k], k)]);
            else if (isFlat[k]) flat.Add((leaves[k], k));
            else cells.GiveUp(table.ColumnOf(k), faults[k] ?? "nested values");
            width += table.ListOf(k)?.Length ?? (isFlat[k] ? 1 : 0);
        }
        int count = Math.Min(MostGroups, (flat.Count + GroupColumns - 1) / GroupColumns);
        groups.AddRange(Enumerable.Range(0, count).Select(k => flat[(k * flat.Count / count)..((k + 1) * flat.Count / count)]));
        long numbers = cells.Rows * width, done = 0;
        Cores.For(groups.Count, numbers, k => Decode(groups[k]));
        return table.Done();

        int LengthOf(int k) => isFlat[k] || Leaves(fields[k]) != 1 ? 0
            : IsLeft(k) ? EmbeddingFiles.StandInLength : FirstLength(open, leaves[k], out faults[k]);

        bool IsLeft(int k) => Core.Texts.SameText.Normalise(fields[k].Name) == options.ListsInFile;

        void SetStandIn(ListColumn list)
        {
            for (int row = 0; row < cells.Rows; row++) cells.SetRow(row, list.First, EmbeddingFiles.StandInOf(row, options));
        }

        void Decode(List<(int Leaf, int Field)> group)
        {
            if (TryDecode(open, group, table, Advance) is not { } found) return;
            // one column spoils the batches of its group
            if (group is not [var only]) group.ForEach(each => Decode([each]));
            else if (table.ListOf(only.Field) is { } list) table.GiveUp(list, found);
            else cells.GiveUp(table.ColumnOf(only.Field), found);
        }

        void Advance(long more)
        {
            reading?.Stop.ThrowIfCancellationRequested();
            long now = Interlocked.Add(ref done, more), percent = 100 * now / numbers;
            if (percent < 100 && percent > 100 * (now - more) / numbers) reading?.Told?.Invoke($"reading {Path.GetFileName(path)}, {percent} %");
        }
    }

    /// <summary>The fields that the writer has declared to be categories. The library restores only those whose levels are texts.</summary>
    private static int[] Categories(ParquetFileReader footer)
    {
        if (!footer.FileMetaData.KeyValueMetadata.TryGetValue("ARROW:schema", out string? stored)) return [];
        try
        {
            using ArrowStreamReader schema = new(Convert.FromBase64String(stored));
            return [.. schema.Schema.FieldsList.Index().Where(field => field.Item.DataType is DictionaryType).Select(field => field.Index)];
        }
        catch (Exception error) when (IsOfLibrary(error))
        {
            // The columns can be read without this description, which may name types that Arrow for .NET lacks.
            return [];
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

    /// <summary>Fills the columns of some fields. Returns what it found instead of their values, or null.</summary>
    private static string? TryDecode(Opener open, List<(int Leaf, int Field)> group, ArrowTable table, Action<long> advance)
    {
        int width = group.Sum(each => table.ListOf(each.Field)?.Length ?? 1);
        try
        {
            int[] fields = [.. group.Select(each => each.Field)];
            int rows = 0;
            foreach (RecordBatch batch in Batches(open, [.. group.Select(each => each.Leaf)], BatchNumbers / width + 1))
            {
                if (batch.Length > table.Cells.Rows - rows) return Undecodable("more rows than the file states");
                ArrowColumns.Copy(batch, fields, table, rows);
                rows += batch.Length;
                if (batch.Length > 0) advance((long)batch.Length * width);
            }
            return rows == table.Cells.Rows ? null : Undecodable("fewer rows than the file states");
        }
        catch (Exception error) when (IsOfLibrary(error))
        {
            return Undecodable(error.Message);
        }
    }

    private static int FirstLength(Opener open, int leaf, out string? fault)
    {
        fault = null;
        try
        {
            return ArrowTable.FirstLength(Batches(open, [leaf], ProbeRows).Select(batch => batch.Column(0)));
        }
        catch (Exception error) when (IsOfLibrary(error))
        {
            fault = Undecodable(error.Message);
            return 0;
        }
    }

    public static bool IsOfLibrary(Exception error) => error is not (InputException or OperationCanceledException or OutOfMemoryException);

    private static string Undecodable(string reason) =>
        $"data that cannot be decoded ({reason.Split('\n')[0].Split("Error: ")[^1].Split("')")[0].Trim()})";

    /// <summary>Decodes some columns, so many rows at a time. Each batch lives until the next is read.</summary>
    private static IEnumerable<RecordBatch> Batches(Opener open, int[] leaves, int rows)
    {
        using ReaderProperties bytes = ReaderProperties.GetDefaultReaderProperties();
        // page by page: a row group may be the whole table
        bytes.EnableBufferedStream();
        bytes.EnablePageChecksumVerification();
        using ArrowReaderProperties values = ArrowReaderProperties.GetDefault();
        values.PreBuffer = false;
        values.BatchSize = rows;
        values.UseThreads = false;
        // nanoseconds end in 2262
        values.CoerceInt96TimestampUnit = Apache.Arrow.Types.TimeUnit.Microsecond;
        using FileReader reader = open(bytes, values);
        using IArrowArrayStream batches = reader.GetRecordBatchReader(columns: leaves);
        while (batches.ReadNextRecordBatchAsync().AsTask().GetAwaiter().GetResult() is { } batch)
            using (batch) yield return batch;
    }
}
