using System.Buffers.Binary;

namespace Gossip.Objectives.Tests;

/// <summary>Images of 8 bits and numbers of 32 bits stay as wide until somebody looks, and are then what 64-bit ones would be.</summary>
public sealed class Narrow_numbers : IDisposable
{
    private readonly Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(8)]
    [InlineData(13)]
    public void All_that_is_done_to_them_gives_the_same_bits(byte type)
    {
        const int rows = 64, width = 5;
        byte[] bytes = new byte[rows * width];
        new Random(1).NextBytes(bytes);
        _folder.Write("labels.idx", [0, 0, 8, 1, 0, 0, 0, rows, .. Enumerable.Range(0, rows).Select(r => (byte)(r % 3))]);
        Table narrow = DataFile.Read(_folder.Write("images.idx", [0, 0, type, 2, 0, 0, 0, rows, 0, 0, 0, width, .. bytes.SelectMany(each => type == 8 ? [each] : Single(each / 3f))]));
        double[] values = [.. bytes.Select(each => type == 8 ? each : (double)(each / 3f))];
        Table wide = new("wide", narrow.Columns, [.. values], [.. narrow.Targets]);
        (narrow, wide) = (narrow.DividedBy(255), wide.DividedBy(255));

        Table[] parts = [.. new[] { narrow, wide }.Select(table => new Split(SplitKind.Dirichlet, 1).Over(table, 4, seed: 3)[2])];
        float[] single = new float[parts[0].Rows * width], same = new float[single.Length];
        parts[0].CopyTo(single);
        parts[1].CopyTo(same);
        single.ShouldBe(same);
        single.ShouldBe([.. parts[1].Features.Select(x => (float)x)]);
        parts[0].Features.ShouldBe(parts[1].Features);
        narrow.Features.ShouldBe([.. values.Select(x => x / 255)]);
        // from now on they can be changed
        narrow[1][2] = 0.1;
        narrow.Features[width + 2].ShouldBe(0.1);
        narrow.DividedBy(2)[1][2].ShouldBe(0.05);
    }

    [Fact]
    public void Pictures_take_a_byte_a_pixel()
    {
        const int rows = 20_000, width = 784;
        _folder.Write("labels.idx", [0, 0, 8, 1, 0, 0, rows >> 8, rows & 255, .. Enumerable.Range(0, rows).Select(r => (byte)(r % 3))]);
        string path = _folder.Write("images.idx", [0, 0, 8, 2, 0, 0, rows >> 8, rows & 255, 0, 0, width >> 8, width & 255, .. new byte[rows * width]]);
        long before = GC.GetAllocatedBytesForCurrentThread();
        new ProblemOptions { Data = path, Loss = ProblemOptions.Network, Scale = 255, Nodes = 10 }.ReadTables().Nodes.Count.ShouldBe(10);
        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(3 * rows * width);
    }

    private static byte[] Single(float value)
    {
        byte[] bytes = new byte[4];
        BinaryPrimitives.WriteSingleBigEndian(bytes, value);
        return bytes;
    }
}
