using System.Globalization;
using System.Numerics;
using Apache.Arrow;
using Apache.Arrow.Compression;
using Apache.Arrow.Ipc;
using Gossip.Core;

namespace Gossip.Objectives;

/// <summary>Apache Arrow's files and streams, and Feather, which are the same since its version 2: columns of numbers, texts, dates, or true and false.</summary>
internal static class ArrowFile
{
    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream file = DataFile.OpenSeekable(path, reading);
        try
        {
            int first = file.ReadByte();
            file.Position = 0;
            if (first == 'F') throw InputException.At(path, "version 1 of Feather", "version 2, an Arrow file");
            using ArrowStreamReader reader = first == 'A' ? new ArrowFileReader(file, new CompressionCodecFactory()) : new ArrowStreamReader(file, new CompressionCodecFactory());
            return Read(path, reader, options);
        }
        catch (Exception error) when (error is not (InputException or OperationCanceledException or OverflowException or OutOfMemoryException))
        {
            // what a broken file makes the library throw is not told anywhere
            throw InputException.At(path, "a broken file", "an Arrow file");
        }
    }

    private static RawData Read(string path, ArrowStreamReader reader, ColumnOptions options)
    {
        Cells? cells = null;
        while (reader.ReadNextRecordBatch() is { } batch)
        {
            using (batch)
            {
                cells ??= new(path, [.. batch.Schema.FieldsList.Select(field => field.Name)], options, Cells.Record);
                Action<int>[] columns = [.. Enumerable.Range(0, batch.ColumnCount).Select(k => Adder(batch.Column(k), cells, path, batch.Schema.GetFieldByIndex(k).Name))];
                for (int row = 0; row < batch.Length; row++)
                {
                    cells.Begin(cells.Rows + 1);
                    foreach (Action<int> add in columns) add(row);
                }
            }
        }
        return cells?.Done() ?? throw InputException.At(path, "no rows", "one sample per row");
    }

    /// <summary>What adds the cell of a row.</summary>
    private static Action<int> Adder(IArrowArray column, Cells cells, string path, string name) => column switch
    {
        DoubleArray all => Numbers(all, cells),
        FloatArray all => Numbers(all, cells),
        HalfFloatArray all => Numbers(all, cells),
        Int8Array all => Numbers(all, cells),
        Int16Array all => Numbers(all, cells),
        Int32Array all => Numbers(all, cells),
        Int64Array all => Numbers(all, cells),
        UInt8Array all => Numbers(all, cells),
        UInt16Array all => Numbers(all, cells),
        UInt32Array all => Numbers(all, cells),
        UInt64Array all => Numbers(all, cells),
        BooleanArray all => row => cells.Add(all.GetValue(row) is { } flag ? flag ? 1 : 0 : double.NaN),
        Decimal128Array all => row => cells.Add(all.GetValue(row) is { } value ? (double)value : double.NaN),
        StringArray all => row => cells.AddText(all.GetString(row)),
        LargeStringArray all => row => cells.AddText(all.GetString(row)),
        StringViewArray all => row => cells.AddText(all.GetString(row)),
        Date32Array all => row => cells.AddTime(all.GetDateTime(row)),
        Date64Array all => row => cells.AddTime(all.GetDateTime(row)),
        TimestampArray all => row => cells.AddTime(all.GetTimestamp(row)?.UtcDateTime),
        DictionaryArray all => Categories(all, Adder(all.Dictionary, cells, path, name), cells),
        NullArray => _ => cells.AddGap(),
        _ => throw InputException.At(path, $"values of type {column.Data.DataType.Name} in column {name}", Cells.Expected).In(name),
    };

    private static Action<int> Numbers<T>(PrimitiveArray<T> all, Cells cells) where T : struct, INumberBase<T> => row =>
    {
        if (all.GetValue(row) is not { } value) cells.AddGap();
        else if (cells.IsAtClient) cells.AddText(value.ToString(null, CultureInfo.InvariantCulture));
        else cells.Add(double.CreateChecked(value));
    };

    private static Action<int> Categories(DictionaryArray all, Action<int> add, Cells cells)
    {
        Func<int, long?> place = all.Indices switch
        {
            Int8Array places => row => places.GetValue(row),
            Int16Array places => row => places.GetValue(row),
            Int32Array places => row => places.GetValue(row),
            Int64Array places => row => places.GetValue(row),
            UInt8Array places => row => places.GetValue(row),
            UInt16Array places => row => places.GetValue(row),
            UInt32Array places => row => places.GetValue(row),
            _ => throw new InvalidDataException(),
        };
        return row =>
        {
            if (place(row) is { } at) add((int)at);
            else cells.AddGap();
        };
    }
}
