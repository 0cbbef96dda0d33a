using System.Buffers;
using System.Text.Json.Nodes;
using Apache.Arrow;
using Apache.Arrow.Types;
using Gossip.Data.Formats;

namespace Gossip.Cli.Library;

/// <summary>
/// Makes Arrow's columns of NumPy's arrays, without a copy of their numbers. A column has <c>texts</c>, or <c>values</c> of a NumPy
/// <c>type</c>, which are lists if it has a <c>width</c>. With <c>places</c>, each row has the place of its value, or −1 for a gap.
/// </summary>
internal static class LentColumns
{
    public static RecordBatch Of(Request request, JsonArray columns)
    {
        IArrowArray[] arrays = [.. columns.Select(column => ArrayOf(request, column!))];
        return new(new(columns.Zip(arrays, FieldOf), metadata: null), arrays, arrays[0].Length);
    }

    private static Field FieldOf(JsonNode? column, IArrowArray array)
    {
        bool isOnlyCoded = array is DictionaryArray && (bool?)column!["is_category"] != true;
        Dictionary<string, string>? metadata = isOnlyCoded ? new() { [ArrowColumns.OnlyCoded] = "" } : null;
        return new((string)column!["name"]!, array.Data.DataType, nullable: true, metadata);
    }

    private static IArrowArray ArrayOf(Request request, JsonNode column)
    {
        IArrowArray values = ValuesOf(request, column);
        if ((int?)column["width"] is { } width)
        {
            FixedSizeListType type = new(values.Data.DataType, width);
            return new FixedSizeListArray(type, values.Length / width, values, ArrowBuffer.Empty);
        }
        if (column["places"] is null)
            return values;
        LentBuffer places = request[column["places"]];
        ReadOnlySpan<int> codes = places.As<int>().Span;
        ArrowBuffer hasValue = codes.Contains(-1) ? Bits(codes, code => code >= 0) : ArrowBuffer.Empty;
        Int32Array indices = new(BufferOf(places), hasValue, codes.Length, codes.Count(-1), offset: 0);
        return new DictionaryArray(new(Int32Type.Default, values.Data.DataType, ordered: false), indices, values);
    }

    private static IArrowArray ValuesOf(Request request, JsonNode column)
    {
        string type = (string)column["type"]!;
        if (type == "text")
            return new StringArray.Builder().AppendRange(Request.TextsOf(column["texts"])).Build();
        // Bytes are words that declare no type.
        if (type == "bytes")
            return new BinaryArray.Builder()
                .AppendRange(Request.TextsOf(column["texts"]).Select(System.Text.Encoding.UTF8.GetBytes))
                .Build();
        LentBuffer values = request[column["values"]];
        if (type == "b1")
            return new BooleanArray(Bits(values.As<byte>().Span, each => each != 0), ArrowBuffer.Empty, (int)values.Bytes, 0, 0);
        FixedWidthType numbers = type switch
        {
            "f8" => DoubleType.Default,
            "f4" => FloatType.Default,
            "i8" => Int64Type.Default,
            "u8" => UInt64Type.Default,
            _ => new TimestampType(TimeUnit.Microsecond, timezone: (string?)null),
        };
        int length = checked((int)(8 * values.Bytes / numbers.BitWidth));
        return ArrowArrayFactory.BuildArray(new(numbers, length, buffers: [ArrowBuffer.Empty, BufferOf(values)]));
    }

    private static ArrowBuffer Bits<T>(ReadOnlySpan<T> values, Func<T, bool> isSet)
    {
        byte[] bits = new byte[(values.Length + 7) / 8];
        for (int k = 0; k < values.Length; k++)
            bits[k / 8] |= (byte)(isSet(values[k]) ? 1 << k % 8 : 0);
        return new(bits);
    }

    private static ArrowBuffer BufferOf(LentBuffer buffer) => new(new LentMemory(buffer).Memory);

    private sealed unsafe class LentMemory(LentBuffer buffer) : MemoryManager<byte>
    {
        public override Span<byte> GetSpan() => new((void*)buffer.Address, checked((int)buffer.Bytes));

        public override MemoryHandle Pin(int elementIndex = 0) => new((byte*)buffer.Address + elementIndex);

        public override void Unpin() { }

        protected override void Dispose(bool disposing) { }
    }
}
