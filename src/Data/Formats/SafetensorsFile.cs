using System.Buffers.Binary;
using System.Text.Json;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Samples in a <see cref="Safetensors"/> file. The first dimension of an array counts the rows.</summary>
internal static class SafetensorsFile
{
    private sealed record Tensor(string Type, long[] Shape, long Begin, long End);

    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream file = DataFile.OpenSeekable(path, reading);
        (JsonElement header, int begin) = Safetensors.Header(path, HeaderBytes(file));
        Dictionary<string, Tensor> tensors = TensorsOf(header, path);
        RequireWhole(tensors.Values, file.Length - begin, path);
        if (tensors.Count != 1)
            return NamedArrays.Read(path, tensors.Keys, options, Array);
        // Rows to be predicted need no targets. For training, no number of an embedding may silently become the target.
        string only = tensors.Keys.Single();
        RawData rows = Array(only);
        return rows with { Lists = [new(only, 0, rows.Width)] };

        RawData Array(string name)
        {
            file.Position = begin + tensors[name].Begin;
            return Read(file, tensors[name], $"{path}, {name}");
        }
    }

    private static RawData Read(Stream file, Tensor tensor, string place)
    {
        NumberType type = NumberType.All.FirstOrDefault(each => each.Safetensors == tensor.Type)
            ?? throw InputException.At(
                place,
                $"numbers of type {tensor.Type}",
                string.Join(", ", NumberType.All.Select(each => each.Safetensors))
            );
        if (tensor.Shape.Length == 0 || tensor.Shape.Any(size => size <= 0))
            throw InputException.At(place, $"shape [{string.Join(", ", tensor.Shape)}]", "rows of numbers");
        long rows = tensor.Shape[0];
        long width = tensor.Shape.Skip(1).Aggregate(1L, (product, size) => long.CreateSaturating((Int128)product * size));
        Capacity.Require(rows, width, place);
        long bytes = rows * width * type.Size;
        if (tensor.End - tensor.Begin != bytes)
            throw InputException.At(
                place,
                $"{tensor.End - tensor.Begin} bytes",
                $"{bytes} for the shape [{string.Join(", ", tensor.Shape)}]"
            );
        Numbers values = type.Read(file, place, (int)rows, (int)width, null);
        return new(place, null, (int)width, values, null) { HasGaps = values.HasGaps };
    }

    /// <summary>The start of the file, as far as it claims to be the header.</summary>
    private static byte[] HeaderBytes(Stream file)
    {
        Span<byte> start = stackalloc byte[sizeof(long)];
        file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        long length = Math.Clamp(BinaryPrimitives.ReadInt64LittleEndian(start), 0, Safetensors.MostHeader);
        byte[] bytes = new byte[Math.Min(file.Length, start.Length + length)];
        file.Position = 0;
        file.ReadExactly(bytes);
        return bytes;
    }

    private static Dictionary<string, Tensor> TensorsOf(JsonElement header, string path)
    {
        Dictionary<string, Tensor> tensors = [];
        foreach (JsonProperty entry in header.EnumerateObject())
        {
            string name = NameOf(entry, path);
            if (name == "__metadata__")
                continue;
            (string type, long[] shape, long[] offsets) = Safetensors.Entry(entry.Value, $"{path}, {name}");
            if (offsets is not [var begin, var end] || begin < 0 || end < begin)
                throw InputException.At($"{path}, {name}", $"data_offsets [{string.Join(", ", offsets)}]", "a begin and an end");
            if (!tensors.TryAdd(name, new(type, shape, begin, end)))
                throw InputException.At(path, $"'{name}' twice", "unique names");
        }
        return tensors;
    }

    private static string NameOf(JsonProperty entry, string path)
    {
        try
        {
            return entry.Name;
        }
        catch (InvalidOperationException)
        {
            throw InputException.At(path, "a name that is no text in UTF-8", "a valid safetensors file");
        }
    }

    /// <summary>The format demands that the arrays fill the rest of the file, without holes and overlaps.</summary>
    private static void RequireWhole(IEnumerable<Tensor> tensors, long bytes, string path)
    {
        long end = 0;
        foreach (Tensor tensor in tensors.OrderBy(each => each.Begin).ThenBy(each => each.End))
            end =
                tensor.Begin == end
                    ? tensor.End
                    : throw InputException.At(path, "arrays that overlap or leave a hole", "a valid safetensors file");
        if (end != bytes)
            throw InputException.At(path, $"{bytes} bytes of numbers", $"{end} as its header states");
    }
}
