using System.Buffers.Binary;
using System.Text.Json;
using CsCheck;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives;

namespace Gossip.Torch.Tests;

/// <summary>Against the published format, read here byte by byte.</summary>
public sealed class Safetensors_files : IDisposable
{
    private static readonly NamedArray[] Arrays = [new("fc.weight", [2, 3]), new("fc.bias", [2]), new("scale", [])];
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Are_a_length_a_header_and_the_numbers(bool single)
    {
        double[] x = [0.5, -1.25, 3, 4, 5, 6, 7, 8, 9];
        byte[] bytes = Written(x, single);
        int length = (int)BinaryPrimitives.ReadInt64LittleEndian(bytes), each = single ? 4 : 8;
        (length % 8).ShouldBe(0);
        JsonElement header = JsonDocument.Parse(bytes.AsMemory(8, length)).RootElement;
        header.GetProperty("__metadata__").GetProperty("format").GetString().ShouldBe("pt");
        JsonElement bias = header.GetProperty("fc.bias");
        bias.GetProperty("dtype").GetString().ShouldBe(single ? "F32" : "F64");
        bias.GetProperty("shape").Deserialize<int[]>().ShouldBe([2]);
        bias.GetProperty("data_offsets").Deserialize<int[]>().ShouldBe([6 * each, 8 * each]);
        header.GetProperty("scale").GetProperty("shape").GetArrayLength().ShouldBe(0);
        ReadOnlySpan<byte> data = bytes.AsSpan(8 + length);
        data.Length.ShouldBe(9 * each);
        (single ? BinaryPrimitives.ReadSingleLittleEndian(data[(7 * each)..]) : BinaryPrimitives.ReadDoubleLittleEndian(data[(7 * each)..])).ShouldBe(8);
    }

    [Fact]
    public void Are_read_as_they_were_written() =>
        Gen.Double[-1e30, 1e30].Array[9].Sample(x =>
        {
            File.WriteAllBytes(_path, Written(x, single: false));
            Safetensors.Read(_path, Arrays).ShouldBe(x);
            // by name, in whatever order they are asked for
            Safetensors.Read(_path, [Arrays[1], Arrays[0]]).ShouldBe([.. x[6..8], .. x[..6]]);
            File.WriteAllBytes(_path, Written(x, single: true));
            Safetensors.Read(_path, Arrays).ShouldBe(x.Select(v => (double)(float)v));
        }, iter: 30, threads: 1);

    [Fact]
    public void Of_16_bit_floats_are_read_too()
    {
        const string Header = """{"a":{"dtype":"BF16","shape":[2],"data_offsets":[0,4]},"b":{"dtype":"F16","shape":[1],"data_offsets":[4,6]}}""";
        Span<byte> length = stackalloc byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(length, Header.Length);
        File.WriteAllBytes(_path, [.. length, .. System.Text.Encoding.UTF8.GetBytes(Header), 0x80, 0x3f, 0x20, 0xc0, 0x00, 0x3e]);
        Safetensors.Read(_path, [new("a", [2]), new("b", [1])]).ShouldBe([1, -2.5, 1.5]);
    }

    [Fact]
    public void That_are_broken_or_of_another_model_are_refused_in_one_line()
    {
        byte[] whole = Written(new double[9], single: true);
        Message(whole, new NamedArray("fc.weights", [2, 3])).ShouldEndWith("found no 'fc.weights', expected every parameter of the model (did you mean 'fc.weight'?)");
        Message(whole, new NamedArray("fc.weight", [3, 2])).ShouldEndWith(", fc.weight: found shape [2, 3], expected [3, 2] as in the model");
        Message(whole[..^1], Arrays[2]).ShouldContain("found data_offsets [32, 36], expected 4 of the file's 35 bytes");
        Message([1, 2, 3], Arrays[0]).ShouldEndWith("found 3 bytes, expected a valid safetensors file");
        Message([.. new byte[7], 9, .. whole[8..]], Arrays[0]).ShouldContain("a header longer than the file");
        Message([.. whole[..8], .. new byte[whole.Length - 8]], Arrays[0]).ShouldContain("not JSON");
        File.Delete(_path);
        Should.Throw<InputException>(() => Safetensors.Read(_path, Arrays)).Message.ShouldEndWith("found no such file, expected parameters of a model");
    }

    private string Message(byte[] bytes, NamedArray array)
    {
        File.WriteAllBytes(_path, bytes);
        return Should.Throw<InputException>(() => Safetensors.Read(_path, [array])).Message;
    }

    private static byte[] Written(double[] x, bool single)
    {
        using MemoryStream stream = new();
        Safetensors.Write(stream, Arrays, x, single);
        return stream.ToArray();
    }
}
