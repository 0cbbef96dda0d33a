using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text.Json;
using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// Files of named arrays that PyTorch and others read: eight bytes with the header's length, little-endian; the header, a JSON
/// object from names to type, shape and place; then the numbers, row-major and little-endian
/// (github.com/huggingface/safetensors).
/// </summary>
internal static class Safetensors
{
    /// <summary>How such files are called.</summary>
    public const string Ending = ".safetensors";

    internal const int MostHeader = 100_000_000;

    /// <summary>Writes the arrays that a vector is made of, as 32-bit or 64-bit floats.</summary>
    public static void Write(Stream to, IReadOnlyList<NamedArray> arrays, ReadOnlySpan<double> vector, bool isSingle)
    {
        byte[] header = Header(arrays, isSingle);
        Span<byte> length = stackalloc byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(length, header.Length);
        to.Write(length);
        to.Write(header);
        long size = arrays.Sum(array => array.Size);
        if (size > vector.Length) throw new ArgumentException($"arrays of {size} numbers are not in a vector of {vector.Length}", nameof(vector));
        ReadOnlySpan<double> values = vector[..(int)size];
        if (isSingle) WriteSingles(to, values);
        else to.Write(MemoryMarshal.AsBytes(values));
    }

    /// <summary>Reads the arrays of the given names and shapes into one vector. Others in the file are passed over.</summary>
    public static double[] Read(string path, IReadOnlyList<NamedArray> arrays)
    {
        byte[] bytes = InputFile.Bytes(path, "parameters of a model");
        (JsonElement header, int begin) = Header(path, bytes);
        var vector = new double[arrays.Sum(array => array.Size)];
        long at = 0;
        foreach (NamedArray array in arrays)
        {
            if (!header.TryGetProperty(array.Name, out JsonElement entry))
                throw InputException.At(path, $"no '{array.Name}'", $"every parameter of the model{Nearest.Hint(array.Name, header.EnumerateObject().Select(p => p.Name))}");
            Fill(vector.AsSpan((int)at, (int)array.Size), array, entry, bytes.AsSpan(begin), path);
            at += array.Size;
        }
        return vector;
    }

    /// <summary>The names of the arrays in a file.</summary>
    internal static IReadOnlySet<string> NamesIn(string path) =>
        Header(path, InputFile.Bytes(path, "parameters of a model")).Header.EnumerateObject().Select(entry => entry.Name).ToHashSet();

    /// <summary>What the header says of one array.</summary>
    internal static (string Type, long[] Shape, long[] Offsets) Entry(JsonElement entry, string place)
    {
        try
        {
            string type = entry.GetProperty("dtype").GetString() ?? "";
            long[] shape = entry.GetProperty("shape").Deserialize<long[]>() ?? [];
            return (type, shape, entry.GetProperty("data_offsets").Deserialize<long[]>() ?? []);
        }
        catch (Exception error) when (error is KeyNotFoundException or JsonException or InvalidOperationException)
        {
            throw InputException.At(place, "an incomplete entry", "dtype, shape and data_offsets");
        }
    }

    private static void Fill(Span<double> to, NamedArray array, JsonElement entry, ReadOnlySpan<byte> data, string path)
    {
        string place = $"{path}, {array.Name}";
        (string type, long[] shape, long[] offsets) = Entry(entry, place);
        if (!shape.SequenceEqual(array.Shape)) throw InputException.At(place, $"shape [{string.Join(", ", shape)}]", $"[{string.Join(", ", array.Shape)}] as in the model");
        int each = type switch { "F64" => 8, "F32" => 4, "F16" or "BF16" => 2, _ => throw InputException.At(place, $"numbers of type {type}", "F64, F32, F16 or BF16") };
        if (offsets is not [var from, var end] || from < 0 || end > data.Length || end - from != each * array.Size)
            throw InputException.At(place, $"data_offsets [{string.Join(", ", offsets)}]", $"{each * array.Size} of the file's {data.Length} bytes");
        ReadOnlySpan<byte> bytes = data[(int)from..(int)end];
        for (int k = 0; k < to.Length; k++)
        {
            ReadOnlySpan<byte> one = bytes.Slice(k * each, each);
            to[k] = type switch
            {
                "F64" => BinaryPrimitives.ReadDoubleLittleEndian(one),
                "F32" => BinaryPrimitives.ReadSingleLittleEndian(one),
                "F16" => (double)BinaryPrimitives.ReadHalfLittleEndian(one),
                _ => (double)BinaryPrimitives.ReadBFloat16LittleEndian(one),
            };
            if (!double.IsFinite(to[k])) throw InputException.At(place, $"{to[k]}", "finite numbers");
        }
    }

    internal static (JsonElement Header, int Begin) Header(string path, byte[] bytes)
    {
        const string Expected = "a valid safetensors file";
        if (bytes.Length < 8) throw InputException.At(path, $"{bytes.Length} bytes", Expected);
        long length = BinaryPrimitives.ReadInt64LittleEndian(bytes);
        if (length is < 2 or > MostHeader || length > bytes.Length - 8) throw InputException.At(path, "a header longer than the file", Expected);
        try
        {
            JsonElement header = JsonSerializer.Deserialize<JsonElement>(bytes.AsSpan(8, (int)length));
            return header.ValueKind == JsonValueKind.Object ? (header, 8 + (int)length) : throw InputException.At(path, "a header that is not an object", Expected);
        }
        catch (JsonException)
        {
            throw InputException.At(path, "a header that is not JSON", Expected);
        }
    }

    private static byte[] Header(IReadOnlyList<NamedArray> arrays, bool isSingle)
    {
        using MemoryStream stream = new();
        using (Utf8JsonWriter json = new(stream))
        {
            json.WriteStartObject();
            json.WriteStartObject("__metadata__");
            json.WriteString("format", "pt");
            json.WriteEndObject();
            long at = 0;
            foreach (NamedArray array in arrays)
            {
                json.WriteStartObject(array.Name);
                json.WriteString("dtype", isSingle ? "F32" : "F64");
                json.WriteStartArray("shape");
                foreach (long size in array.Shape) json.WriteNumberValue(size);
                json.WriteEndArray();
                json.WriteStartArray("data_offsets");
                json.WriteNumberValue(at);
                json.WriteNumberValue(at += array.Size * (isSingle ? 4 : 8));
                json.WriteEndArray();
                json.WriteEndObject();
            }
            json.WriteEndObject();
        }
        // blanks after the header align the numbers
        while (stream.Length % 8 != 0) stream.WriteByte((byte)' ');
        return stream.ToArray();
    }

    private static void WriteSingles(Stream to, ReadOnlySpan<double> values)
    {
        float[] some = new float[4096];
        for (int k = 0; k < values.Length;)
        {
            int count = Math.Min(some.Length, values.Length - k);
            for (int i = 0; i < count; i++) some[i] = (float)values[k + i];
            to.Write(MemoryMarshal.AsBytes(some.AsSpan(0, count)));
            k += count;
        }
    }
}
