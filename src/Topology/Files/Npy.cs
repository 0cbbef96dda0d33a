using System.Buffers.Binary;
using System.Text;
using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>An adjacency matrix that NumPy's <c>save</c> wrote, or the matrices W of r rounds, of shape (r, n, n).</summary>
[Choice("npy", "an adjacency matrix, or the mixing matrices of rounds, as NumPy's .npy")]
internal sealed partial class Npy : GraphFormat
{
    private const int Fixed = 10;

    public override bool Knows(GraphText file) => file.Bytes is [0x93, (byte)'N', (byte)'U', (byte)'M', (byte)'P', (byte)'Y', _, _, _, _, ..];

    public override void Read(GraphText file, GraphDraft to)
    {
        byte[] bytes = file.Bytes;
        int begin = Fixed + BinaryPrimitives.ReadUInt16LittleEndian(bytes.AsSpan(8));
        string head = begin <= bytes.Length ? Encoding.ASCII.GetString(bytes, Fixed, begin - Fixed) : "";
        if (Head().Match(head) is not { Success: true } says || says.Groups[3].Value != says.Groups[4].Value)
            throw InputException.At(file.Name, $"'{head.Trim()}'", "a square matrix of floats, whole numbers or booleans, little-endian");
        int size = file.Whole32(1, says.Groups[3].Value, "the number of rows"), width = says.Groups[1].Value[^1] - '0';
        Func<int, double> number = says.Groups[1].Value switch
        {
            "f8" => at => BinaryPrimitives.ReadDoubleLittleEndian(bytes.AsSpan(at)),
            "f4" => at => BinaryPrimitives.ReadSingleLittleEndian(bytes.AsSpan(at)),
            "i8" => at => BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(at)),
            "i4" => at => BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(at)),
            _ => at => bytes[at],
        };
        bool hasRounds = says.Groups["rounds"].Success;
        int rounds = hasRounds ? file.Whole32(1, says.Groups["rounds"].Value, "the number of rounds") : 1;
        if ((Int128)rounds * size * size * width != bytes.Length - begin) throw InputException.At(file.Name, $"{bytes.Length - begin} bytes", $"{(hasRounds ? $"{rounds} by " : "")}{size} by {size} numbers of {width} bytes");
        bool isByColumns = says.Groups[2].Value == "True";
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

    [GeneratedRegex(@"'descr': '[<|]?(f8|f4|i8|i4|i1|u1|b1)', 'fortran_order': (True|False), 'shape': \((?:(?<rounds>\d+), )?(\d+), (\d+)\)")]
    private static partial Regex Head();
}
