using System.Buffers.Binary;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>An adjacency matrix that NumPy's <c>save</c> wrote, or the matrices W of r rounds, of shape (r, n, n).</summary>
[Choice("npy", "an adjacency matrix, or the mixing matrices of rounds, as NumPy's .npy")]
internal sealed class Npy : GraphFormat
{
    private const string Expected = "a square matrix of floats, whole numbers or booleans, little-endian";

    public override bool Knows(GraphText file) => NumpyHeader.IsAt(file.Bytes);

    public override void Read(GraphText file, GraphDraft to)
    {
        byte[] bytes = file.Bytes;
        using MemoryStream stream = new(bytes);
        (string type, bool isByColumns, long[] shape) = NumpyHeader.Read(stream, file.Name);
        if (shape.Length is not (2 or 3) || shape[^1] != shape[^2] || shape.Max() > int.MaxValue)
            throw InputException.At(file.Name, $"the shape ({string.Join(", ", shape)})", Expected);
        Func<int, double> number = type switch
        {
            "<f8" => at => BinaryPrimitives.ReadDoubleLittleEndian(bytes.AsSpan(at)),
            "<f4" => at => BinaryPrimitives.ReadSingleLittleEndian(bytes.AsSpan(at)),
            "<i8" => at => BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(at)),
            "<i4" => at => BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(at)),
            "|i1" or "|u1" or "|b1" => at => bytes[at],
            _ => throw InputException.At(file.Name, $"numbers of type '{type}'", Expected),
        };
        bool hasRounds = shape.Length == 3;
        int rounds = hasRounds ? (int)shape[0] : 1, size = (int)shape[^1], width = type[^1] - '0', begin = (int)stream.Position;
        if ((Int128)rounds * size * size * width != bytes.Length - begin)
            throw InputException.At(file.Name, $"{bytes.Length - begin} bytes", $"{string.Join(" by ", shape)} numbers of {width} bytes");
        to.Nodes(size, from: 0);
        if (!hasRounds) AdjacencyMatrix.Add(to, [.. Enumerable.Range(0, size).Select(i => Enumerable.Range(0, size).Select(j => Entry(0, i, j)).ToArray())]);
        else
            for (int k = 0; k < rounds * size * size; k++)
            {
                (int round, int i, int j) = (k / size / size, k / size % size, k % size);
                if (Entry(round, i, j) is var weight && (weight != 0 || i == j)) to.Rounds.Add(round, new(j, i, weight));
            }

        double Entry(int round, int i, int j) => number(begin + width * (isByColumns ? (j * size + i) * rounds + round : (round * size + i) * size + j));
    }
}
