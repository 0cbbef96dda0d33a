using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Gossip.Nodes.Peers;

/// <summary>
/// The difference of two peers' weights in 8 bits, without any reference that they would have to keep. The initiator i sets a grid h for each block,
/// and both ends round to it with the same dither u. Equal weights therefore have the difference 0, and other differences have no bias:
/// a = ⌊sᵢ/h + u⌋, e = clamp(a − ⌊sⱼ/h + u⌋, ±127), w = h·e ≈ sᵢ − sⱼ.
/// </summary>
/// <remarks>A code has the h of all blocks in float32, then one byte for each number. Offers hold a, and answers hold e.</remarks>
internal static class GridCode
{
    /// <summary>The numbers that share one grid.</summary>
    public const int Block = 256;

    private const float Most = 127;

    /// <summary>Below this, 1/h would overflow. Such a block is not mixed.</summary>
    private const float Finest = 1e-30f;

    /// <summary>The bytes of the code of so many numbers, a multiple of 8.</summary>
    public static int Bytes(int count) => (Blocks(count) * (sizeof(float) + Block) + 7) & -8;

    /// <summary>Writes the offer of a snapshot s; false if a number of s is not finite.</summary>
    public static bool TryOffer(ReadOnlySpan<float> s, long seed, Span<byte> code)
    {
        Span<float> grids = Grids(code, s.Length);
        Span<float> last = stackalloc float[Block],
            a = stackalloc float[Block];
        for (int b = 0; b < grids.Length; b++)
        {
            ReadOnlySpan<float> block = Whole(s, b, last);
            float h = Largest(block) / Most;
            if (!float.IsFinite(h))
                return false;
            grids[b] = h < Finest ? 0 : h;
            Round(block, grids[b], seed, b, a);
            Narrow(a, Levels(code, s.Length, b));
        }
        return true;
    }

    /// <summary>Turns an offer into the answer of a snapshot s, in place; false if a number of s is not finite.</summary>
    public static bool TryAnswer(ReadOnlySpan<float> s, long seed, Span<byte> code)
    {
        Span<float> grids = Grids(code, s.Length);
        Span<float> last = stackalloc float[Block],
            a = stackalloc float[Block],
            own = stackalloc float[Block];
        Span<Vector<float>> e = Vectors(a);
        for (int b = 0; b < grids.Length; b++)
        {
            ReadOnlySpan<float> block = Whole(s, b, last);
            if (!float.IsFinite(Largest(block)))
                return false;
            Widen(Levels(code, s.Length, b), a);
            Round(block, grids[b], seed, b, own);
            for (int k = 0; k < e.Length; k++)
                e[k] -= Vectors(own)[k];
            Narrow(a, Levels(code, s.Length, b));
        }
        return true;
    }

    /// <summary>Whether a code has the length of so many numbers, and grids that are finite.</summary>
    public static bool IsValid(ReadOnlySpan<byte> code, int count) =>
        code.Length == Bytes(count) && IsFinite(MemoryMarshal.Cast<byte, float>(code)[..Blocks(count)]);

    public static bool IsFinite(ReadOnlySpan<float> numbers)
    {
        Span<float> last = stackalloc float[Block];
        for (int b = 0; b < Blocks(numbers.Length); b++)
        {
            if (!float.IsFinite(Largest(Whole(numbers, b, last))))
                return false;
        }
        return true;
    }

    /// <summary>The differences w of block b of an answer, a whole block.</summary>
    public static void Decode(ReadOnlySpan<byte> answer, int count, int b, Span<float> w)
    {
        float h = MemoryMarshal.Cast<byte, float>(answer)[b];
        Widen(MemoryMarshal.Cast<byte, sbyte>(answer.Slice(Blocks(count) * sizeof(float) + b * Block, Block)), w);
        foreach (ref Vector<float> each in Vectors(w))
            each *= h;
    }

    public static int Blocks(int count) => (count + Block - 1) / Block;

    private static Span<float> Grids(Span<byte> code, int count) => MemoryMarshal.Cast<byte, float>(code)[..Blocks(count)];

    private static Span<sbyte> Levels(Span<byte> code, int count, int b) =>
        MemoryMarshal.Cast<byte, sbyte>(code.Slice(Blocks(count) * sizeof(float) + b * Block, Block));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Span<Vector<float>> Vectors(Span<float> block) => MemoryMarshal.Cast<float, Vector<float>>(block);

    /// <summary>Block b of s. A last block that is not whole is filled up with zeros in <paramref name="last"/>.</summary>
    private static ReadOnlySpan<float> Whole(ReadOnlySpan<float> s, int b, Span<float> last)
    {
        if (s.Length - b * Block >= Block)
            return s.Slice(b * Block, Block);
        last.Clear();
        s[(b * Block)..].CopyTo(last);
        return last;
    }

    /// <summary>max |s|, which is not finite if any number is not. The bits of sizes have the order of the sizes, and those of NaN come last.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static float Largest(ReadOnlySpan<float> block)
    {
        Vector<int> most = default;
        foreach (Vector<int> bits in MemoryMarshal.Cast<float, Vector<int>>(block))
            most = Vector.Max(most, bits & new Vector<int>(int.MaxValue));
        int largest = 0;
        for (int lane = 0; lane < Vector<int>.Count; lane++)
            largest = Math.Max(largest, most[lane]);
        return BitConverter.Int32BitsToSingle(largest);
    }

    /// <summary>⌊s/h + u⌋, or 0 where h is 0. The dither u of a number is a hash of the seed and of the number's place.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Round(ReadOnlySpan<float> block, float h, long seed, int b, Span<float> levels)
    {
        ReadOnlySpan<Vector<float>> s = MemoryMarshal.Cast<float, Vector<float>>(block);
        float inverse = h > 0 ? 1 / h : 0;
        Vector<uint> place = Vector<uint>.Indices + new Vector<uint>((uint)seed + (uint)(b * Block));
        for (int k = 0; k < s.Length; k++, place += new Vector<uint>((uint)Vector<uint>.Count))
        {
            Vector<uint> hash = place * 0x9E3779B1u;
            hash = (hash ^ (hash >>> 15)) * 0x85EBCA6Bu;
            Vector<float> u = Vector.ConvertToSingle(Vector.AsVectorInt32((hash ^ (hash >>> 13)) >>> 16)) * (1f / 65536);
            Vectors(levels)[k] = Vector.Floor(s[k] * inverse + u);
        }
    }

    /// <summary>Whole numbers as bytes, clamped to ±127.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Narrow(Span<float> levels, Span<sbyte> bytes)
    {
        Span<Vector<float>> from = Vectors(levels);
        Span<Vector<sbyte>> to = MemoryMarshal.Cast<sbyte, Vector<sbyte>>(bytes);
        for (int k = 0; k < to.Length; k++)
        {
            Vector<short> low = Vector.Narrow(Clamped(from[4 * k]), Clamped(from[4 * k + 1]));
            Vector<short> high = Vector.Narrow(Clamped(from[4 * k + 2]), Clamped(from[4 * k + 3]));
            to[k] = Vector.Narrow(low, high);
        }

        static Vector<int> Clamped(Vector<float> level) => Vector.ConvertToInt32Native(Vector.ClampNative(level, new(-Most), new(Most)));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Widen(ReadOnlySpan<sbyte> bytes, Span<float> levels)
    {
        ReadOnlySpan<Vector<sbyte>> from = MemoryMarshal.Cast<sbyte, Vector<sbyte>>(bytes);
        Span<Vector<float>> to = Vectors(levels);
        for (int k = 0; k < from.Length; k++)
        {
            Vector.Widen(from[k], out Vector<short> low, out Vector<short> high);
            to[4 * k] = Vector.ConvertToSingle(Vector.WidenLower(low));
            to[4 * k + 1] = Vector.ConvertToSingle(Vector.WidenUpper(low));
            to[4 * k + 2] = Vector.ConvertToSingle(Vector.WidenLower(high));
            to[4 * k + 3] = Vector.ConvertToSingle(Vector.WidenUpper(high));
        }
    }
}
