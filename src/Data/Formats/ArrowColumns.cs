using System.Globalization;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;
using Apache.Arrow;
using Apache.Arrow.Types;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>Copies Arrow's columns, which Parquet files are decoded to as well, into the cells of a table.</summary>
internal static class ArrowColumns
{
    /// <summary>So many rows of all columns stay in the processor's cache while columns turn into rows.</summary>
    private const int TileRows = 256;

    /// <summary>The key of a field's metadata which says that its dictionary only saves room, and declares no category.</summary>
    public const string OnlyCoded = "gossip.only_coded";

    /// <summary>Copies a batch to the rows from <paramref name="first"/> on. Its k-th column is field <c>fields[k]</c>.</summary>
    public static void Copy(RecordBatch batch, int[] fields, ArrowTable table, int first)
    {
        Cells cells = table.Cells;
        List<Tiled> tiled = [];
        for (int k = 0; k < fields.Length; k++)
        {
            IArrowArray values = batch.Column(k);
            if (table.ListOf(fields[k]) is { } list)
            {
                table.Copy(values, list, first);
                continue;
            }
            int column = table.ColumnOf(fields[k]);
            if (values is BooleanArray or DictionaryArray { Dictionary: BooleanArray })
                cells.MarkTruths(column);
            bool isOnlyCoded = batch.Schema.GetFieldByIndex(k).Metadata?.ContainsKey(OnlyCoded) == true;
            cells.Mark(column, TypeOf(values.Data.DataType) & ~(isOnlyCoded ? ColumnType.Category : 0));
            if (!cells.IsVerbatim(column) && NumbersOf(values) is { } numbers)
                tiled.Add(new(numbers, (row, tile) => cells.SetNumbers(row, column, tile)));
            else if (values is DictionaryArray coded && Codes(coded, cells, column) is { } codes)
                tiled.Add(codes);
            else if (SetterOf(values, cells, column) is { } set)
                SetEach(set, batch.Length, first);
            else
                cells.GiveUp(column, $"values of type {values.Data.DataType.Name}");
        }
        CopyTiles(tiled, batch.Length, first);
    }

    /// <summary>Fills a span with the values from a row on; NaN is a gap.</summary>
    public delegate void Numbers(int row, Span<double> to);

    /// <summary>Sets the cell of a row of the table to the value at an index of a column.</summary>
    private delegate void Setter(int row, int index);

    /// <summary>A column that is read as numbers, and written to the cells from a row on.</summary>
    private sealed record Tiled(Numbers Read, Numbers Write);

    private static ColumnType TypeOf(IArrowType type) =>
        type switch
        {
            DictionaryType levels => ColumnType.Category | TypeOf(levels.ValueType),
            FloatingPointType => ColumnType.Real,
            StringType or LargeStringType or StringViewType => ColumnType.Text,
            DateType or TimestampType => ColumnType.Date,
            _ => ColumnType.None,
        };

    private static void CopyTiles(List<Tiled> columns, int rows, int first)
    {
        double[] buffer = new double[TileRows];
        for (int row = 0; row < rows; row += TileRows)
        {
            Span<double> tile = buffer.AsSpan(0, Math.Min(TileRows, rows - row));
            foreach (Tiled column in columns)
            {
                column.Read(row, tile);
                column.Write(first + row, tile);
            }
        }
    }

    private static void SetEach(Setter set, int rows, int first)
    {
        for (int index = 0; index < rows; index++)
            set(first + index, index);
    }

    /// <summary>Reads a column of numbers; null for another column.</summary>
    public static Numbers? NumbersOf(IArrowArray column) =>
        column switch
        {
            DoubleArray all => Widened(all),
            FloatArray all => Widened(all),
            HalfFloatArray all => Widened(all),
            Int8Array all => Widened(all),
            Int16Array all => Widened(all),
            Int32Array all => Widened(all),
            Int64Array all => Widened(all),
            UInt8Array all => Widened(all),
            UInt16Array all => Widened(all),
            UInt32Array all => Widened(all),
            UInt64Array all => Widened(all),
            BooleanArray all => Each(all, index => all.GetValue(index) == true ? 1 : 0),
            Decimal32Array all => Each(all, index => Real(all.GetString(index)!)),
            Decimal64Array all => Each(all, index => Real(all.GetString(index)!)),
            Decimal128Array all => Each(all, index => Real(all.GetString(index)!)),
            Decimal256Array all => Each(all, index => Real(all.GetString(index)!)),
            DurationArray all => Each(all, index => all.Values[index] / UnitsOfDay(all.DataType.Unit)),
            NullArray => (_, to) => to.Fill(double.NaN),
            _ => null,
        };

    private static double UnitsOfDay(TimeUnit unit) =>
        TimeSpan.SecondsPerDay
        * unit switch
        {
            TimeUnit.Second => 1,
            TimeUnit.Millisecond => 1e3,
            TimeUnit.Microsecond => 1e6,
            _ => 1e9,
        };

    private static Numbers Widened<T>(PrimitiveArray<T> all)
        where T : struct, INumberBase<T> =>
        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        (row, to) =>
        {
            ReadOnlySpan<T> values = all.Values.Slice(row, to.Length);
            if (typeof(T) == typeof(double))
                MemoryMarshal.Cast<T, double>(values).CopyTo(to);
            else
                for (int k = 0; k < to.Length; k++)
                    to[k] = double.CreateTruncating(values[k]);
            if (all.NullCount == 0)
                return;
            for (int k = 0; k < to.Length; k++)
                to[k] = all.IsNull(row + k) ? double.NaN : to[k];
        };

    private static Numbers Each(IArrowArray all, Func<int, double> value) =>
        (row, to) =>
        {
            for (int k = 0; k < to.Length; k++)
                to[k] = all.IsNull(row + k) ? double.NaN : value(row + k);
        };

    /// <summary>Rounds as <see cref="decimal"/> does, where that has enough digits.</summary>
    private static double Real(string digits) =>
        digits.Length <= 29
            ? (double)decimal.Parse(digits, CultureInfo.InvariantCulture)
            : double.Parse(digits, CultureInfo.InvariantCulture);

    private static Setter? SetterOf(IArrowArray values, Cells cells, int column)
    {
        bool hasFailed = false;
        return values switch
        {
            // Beyond 2⁵³, different ids would become one real number.
            Int64Array all when cells.IsVerbatim(column) => Texts(index => all.GetValue(index)?.ToString(CultureInfo.InvariantCulture)),
            UInt64Array all when cells.IsVerbatim(column) => Texts(index => all.GetValue(index)?.ToString(CultureInfo.InvariantCulture)),
            BinaryArray all => Texts(index => Decode(all.GetBytes(index))),
            LargeBinaryArray all => Texts(index => Decode(all.GetBytes(index))),
            BinaryViewArray all => Texts(index => Decode(all.GetBytes(index))),
            Date32Array all => Times(all.GetDateTime),
            Date64Array all => Times(all.GetDateTime),
            TimestampArray all => Times(index => Utc(all, index)),
            _ => NumbersOf(values) is { } numbers ? (row, index) => SetNumber(numbers, index, cells, row, column) : null,
        };

        Setter Texts(Func<int, string?> text) => (row, index) => SetText(row, index, text);

        void SetText(int row, int index, Func<int, string?> text)
        {
            try
            {
                if (!hasFailed)
                    cells.SetText(row, column, values.IsNull(index) ? null : text(index));
            }
            catch (ArgumentOutOfRangeException)
            {
                GiveUp("a date outside the years 1 to 9999");
            }
            catch (DecoderFallbackException)
            {
                GiveUp("bytes that are no text in UTF-8");
            }
        }

        void GiveUp(string found)
        {
            hasFailed = true;
            cells.GiveUp(column, found);
        }

        Setter Times(Func<int, DateTime?> time) => Texts(index => Cells.Text(time(index)!.Value));
    }

    private static void SetNumber(Numbers numbers, int index, Cells cells, int row, int column)
    {
        Span<double> one = stackalloc double[1];
        numbers(index, one);
        cells.SetNumbers(row, column, one);
    }

    /// <summary>Each value of a dictionary is read once.</summary>
    private static Tiled? Codes(DictionaryArray all, Cells cells, int column)
    {
        if (SetterOf(all.Dictionary, cells, column) is not { } set || NumbersOf(all.Indices) is not { } read)
            return null;
        double?[] known = new double?[all.Dictionary.Length];
        Action<int, int> setLevel = set.Invoke;
        return new(read, (row, codes) => cells.SetCodes(row, column, codes, known, setLevel));
    }

    private static string Decode(ReadOnlySpan<byte> bytes) =>
        Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes) : throw new DecoderFallbackException();

    private static DateTime Utc(TimestampArray all, int index)
    {
        Int128 value = all.Values[index];
        Int128 ticks = ((TimestampType)all.Data.DataType).Unit switch
        {
            TimeUnit.Second => value * TimeSpan.TicksPerSecond,
            TimeUnit.Millisecond => value * TimeSpan.TicksPerMillisecond,
            TimeUnit.Microsecond => value * TimeSpan.TicksPerMicrosecond,
            _ => value / TimeSpan.NanosecondsPerTick,
        };
        return new(long.CreateSaturating(ticks + DateTime.UnixEpoch.Ticks), DateTimeKind.Utc);
    }
}
