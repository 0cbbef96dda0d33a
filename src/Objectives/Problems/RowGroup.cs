using System.Numerics;

namespace Gossip.Objectives.Problems;

/// <summary>Some rows of a site's file whose sums leave it, as a bit for each row. A cell of two groups has no bits of its own.</summary>
internal sealed class RowGroup
{
    private readonly ulong[] _bits,
        _within;

    private RowGroup(string name, ulong[] bits, ulong[] within)
    {
        (Name, _bits, _within) = (name, bits, within);
        (int size, ulong hash) = (0, 0);
        for (int k = 0; k < bits.Length; k++)
        {
            size += BitOperations.PopCount(this[k]);
            hash = (BitOperations.RotateLeft(hash, 29) ^ this[k]) * 0x9E37_79B9_7F4A_7C15;
        }
        (Size, Hash) = (size, hash);
    }

    /// <summary>What the rows have in common, such as <c>sex=F</c>; empty for all training rows.</summary>
    public string Name { get; }

    /// <summary>The number of rows.</summary>
    public int Size { get; }

    /// <summary>For a cell, the rows of the smaller of its two groups.</summary>
    public int SmallerPart { get; private init; }

    /// <summary>The same for groups of the same rows.</summary>
    public ulong Hash { get; }

    /// <summary>The rows, ascending.</summary>
    public IEnumerable<int> Rows
    {
        get
        {
            for (int k = 0; k < _bits.Length; k++)
            for (ulong word = this[k]; word != 0; word &= word - 1)
                yield return 64 * k + BitOperations.TrailingZeroCount(word);
        }
    }

    private ulong this[int word] => _bits[word] & _within[word];

    /// <summary>The group of some rows, whose numbers are all below a bound.</summary>
    public static RowGroup Of(string name, IEnumerable<int> rows, int bound)
    {
        ulong[] bits = new ulong[bound / 64 + 1];
        foreach (int row in rows)
            bits[row / 64] |= 1UL << row;
        return new(name, bits, bits);
    }

    public bool Has(int row) => (this[row / 64] & (1UL << row)) != 0;

    /// <summary>The rows that are also in another group. Neither may be a cell itself.</summary>
    public RowGroup And(RowGroup other) =>
        new(Name == "" ? other.Name : $"{Name} and {other.Name}", _bits, other._bits) { SmallerPart = Math.Min(Size, other.Size) };

    /// <summary>The rows that are not in another group.</summary>
    public RowGroup Without(RowGroup other, string name)
    {
        ulong[] bits = new ulong[_bits.Length];
        for (int k = 0; k < bits.Length; k++)
            bits[k] = this[k] & ~other[k];
        return new(name, bits, bits);
    }

    /// <summary>The number of rows that are in only one of two groups. The count stops once it has reached <paramref name="most"/>.</summary>
    public int Apart(RowGroup other, int most)
    {
        int rows = 0;
        for (int k = 0; k < _bits.Length && rows < most; k++)
            rows += BitOperations.PopCount(this[k] ^ other[k]);
        return rows;
    }
}
