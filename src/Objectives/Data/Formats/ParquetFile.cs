using System.Globalization;
using System.Numerics;
using Gossip.Core;
using Parquet;
using Parquet.Schema;

namespace Gossip.Objectives;

/// <summary>Apache Parquet: flat columns of whole or real numbers, of true and false (1 and 0), of texts or dates, in any number of row groups.</summary>
internal static class ParquetFile
{
    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream file = DataFile.OpenSeekable(path, reading);
        try
        {
            ParquetFooter.Check(file, path);
            return ReadAsync(path, file, options).GetAwaiter().GetResult();
        }
        catch (Exception error) when (error is not (InputException or OperationCanceledException or OverflowException or OutOfMemoryException))
        {
            // what a broken file makes the library throw is not told anywhere
            throw InputException.At(path, "a broken file", "a Parquet file");
        }
    }

    private static async Task<RawData> ReadAsync(string path, Stream file, ColumnOptions options)
    {
        await using ParquetReader reader = await ParquetReader.CreateAsync(file, leaveStreamOpen: true).ConfigureAwait(false);
        DataField[] columns = [.. reader.Schema.Fields.Select(field => Flat(field, path))];
        Cells cells = new(path, [.. columns.Select(column => column.Name)], options, Cells.Record);
        cells.AddRows(reader.RowGroups.Sum(group => group.RowCount));
        for (int g = 0, first = 0; g < reader.RowGroupCount; g++)
        {
            using ParquetRowGroupReader group = reader.OpenRowGroupReader(g);
            int rows = (int)group.RowCount;
            for (int c = 0; c < columns.Length; c++)
            {
                Array read = IsText(columns[c].ClrType) ? await Texts(group, columns[c], rows).ConfigureAwait(false)
                    : c == cells.Client && columns[c].ClrType == typeof(long) ? await Ids<long>(group, columns[c], rows).ConfigureAwait(false)
                    : c == cells.Client && columns[c].ClrType == typeof(ulong) ? await Ids<ulong>(group, columns[c], rows).ConfigureAwait(false)
                    : columns[c].ClrType == typeof(DateTime) ? await Times(group, columns[c], rows).ConfigureAwait(false) : await Values(group, columns[c], rows).ConfigureAwait(false);
                if (read is double[] numbers) cells.SetNumbers(first, c, numbers);
                else for (int r = 0; r < rows; r++) cells.SetText(first + r, c, ((string?[])read)[r]);
            }
            first += rows;
        }
        return cells.Done();
    }

    private static DataField Flat(Field field, string path)
    {
        if (field is not DataField column || column.IsArray) throw InputException.At(path, $"a nested column {field.Name}", Cells.Expected);
        return IsNumber(column.ClrType) || IsText(column.ClrType) || column.ClrType == typeof(DateTime) ? column
            : throw InputException.At(path, $"{Told(column.ClrType)} in column {column.Name}", Cells.Expected).In(column.Name);
    }

    private static bool IsText(Type type) => type == typeof(string) || type == typeof(ReadOnlyMemory<char>);

    private static async Task<string?[]> Texts(ParquetRowGroupReader group, DataField column, int rows)
    {
        string?[] texts = new string?[rows];
        await group.ReadAsync(column, texts.AsMemory()!).ConfigureAwait(false);
        return texts;
    }

    private static async Task<string?[]> Times(ParquetRowGroupReader group, DataField column, int rows)
    {
        DateTime?[] times = new DateTime?[rows];
        if (column.IsNullable) await group.ReadAsync<DateTime>(column, times.AsMemory()).ConfigureAwait(false);
        else
        {
            DateTime[] all = new DateTime[rows];
            await group.ReadAsync<DateTime>(column, all.AsMemory()).ConfigureAwait(false);
            times = [.. all.Select(time => (DateTime?)time)];
        }
        return [.. times.Select(time => time is { } known ? Cells.Text(known) : null)];
    }

    /// <summary>Whole numbers as texts: beyond 2⁵³, different ids would become one real number.</summary>
    private static async Task<string?[]> Ids<T>(ParquetRowGroupReader group, DataField column, int rows) where T : struct, IFormattable
    {
        List<string> ids = [];
        double[] places = await Values<T>(group, column, rows, id =>
        {
            ids.Add(id.ToString(null, CultureInfo.InvariantCulture));
            return ids.Count - 1;
        }).ConfigureAwait(false);
        return [.. places.Select(place => double.IsNaN(place) ? null : ids[(int)place])];
    }

    private static string Told(Type type) => type.IsGenericType || type.IsArray ? "bytes" : $"values of type {type.Name}";

    private static bool IsNumber(Type type) => Type.GetTypeCode(type) is TypeCode.Boolean or >= TypeCode.SByte and <= TypeCode.Decimal;

    /// <summary>A column of a row group; null where there is nothing.</summary>
    private static Task<double[]> Values(ParquetRowGroupReader group, DataField column, int rows) => Type.GetTypeCode(column.ClrType) switch
    {
        TypeCode.Boolean => Values<bool>(group, column, rows, x => x ? 1 : 0),
        TypeCode.SByte => Numbers<sbyte>(group, column, rows),
        TypeCode.Byte => Numbers<byte>(group, column, rows),
        TypeCode.Int16 => Numbers<short>(group, column, rows),
        TypeCode.UInt16 => Numbers<ushort>(group, column, rows),
        TypeCode.Int32 => Numbers<int>(group, column, rows),
        TypeCode.UInt32 => Numbers<uint>(group, column, rows),
        TypeCode.Int64 => Numbers<long>(group, column, rows),
        TypeCode.UInt64 => Numbers<ulong>(group, column, rows),
        TypeCode.Single => Numbers<float>(group, column, rows),
        TypeCode.Decimal => Numbers<decimal>(group, column, rows),
        _ => Numbers<double>(group, column, rows),
    };

    private static Task<double[]> Numbers<T>(ParquetRowGroupReader group, DataField column, int rows) where T : struct, INumberBase<T> =>
        Values<T>(group, column, rows, double.CreateChecked);

    private static async Task<double[]> Values<T>(ParquetRowGroupReader group, DataField column, int rows, Func<T, double> value) where T : struct
    {
        if (column.IsNullable)
        {
            T?[] found = new T?[rows];
            await group.ReadAsync<T>(column, found.AsMemory()).ConfigureAwait(false);
            return [.. found.Select(x => x is { } some ? value(some) : double.NaN)];
        }
        T[] all = new T[rows];
        await group.ReadAsync<T>(column, all.AsMemory()).ConfigureAwait(false);
        return [.. all.Select(x => value(x))];
    }
}
