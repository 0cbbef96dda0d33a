using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Gossip.Peers;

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

    /// <summary>Below this, 1/h would overflow. Such a block is not mixed.</summary>
    private const float Finest = 1e-30f;

    /// <summary>2³² over the golden ratio. Its multiples spread evenly over the unsigned integers.</summary>
    private const uint Golden = 0x9E3779B9;

    /// <summary>The bytes of the code of so many numbers, a multiple of 8.</summary>
    public static int Bytes(int count) => (Blocks(count) * (sizeof(float) + Block) + 7) & -8;

    public static int Blocks(int count) => (count + Block - 1) / Block;

    /// <summary>Writes the offer of a snapshot s; false if a number of s is not finite.</summary>
    public static bool TryOffer(ReadOnlySpan<float> s, long seed, Span<byte> code) => TryCode(s, seed, code, isAnswer: false);

    /// <summary>Turns an offer into the answer of a snapshot s, in place; false if a number of s is not finite.</summary>
    public static bool TryAnswer(ReadOnlySpan<float> s, long seed, Span<byte> code) => TryCode(s, seed, code, isAnswer: true);

    /// <summary>Whether a code has the length of so many numbers, and grids that are finite.</summary>
    public static bool IsValid(ReadOnlySpan<byte> code, int count) =>
        code.Length == Bytes(count) && IsFinite(MemoryMarshal.Cast<byte, float>(code)[..Blocks(count)]);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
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
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Decode(ReadOnlySpan<byte> answer, int count, int b, Span<float> w)
    {
        float h = MemoryMarshal.Cast<byte, float>(answer)[b];
        ReadOnlySpan<Vector128<sbyte>> e = MemoryMarshal.Cast<byte, Vector128<sbyte>>(answer.Slice(Start(count, b), Block));
        Span<Vector512<float>> differences = MemoryMarshal.Cast<float, Vector512<float>>(w);
        for (int k = 0; k < e.Length; k++)
            differences[k] = h * Levels.Widen(e[k]);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static bool TryCode(ReadOnlySpan<float> snapshot, long seed, Span<byte> code, bool isAnswer)
    {
        Span<float> grids = MemoryMarshal.Cast<byte, float>(code)[..Blocks(snapshot.Length)];
        Span<float> last = stackalloc float[Block];
        for (int b = 0; b < grids.Length; b++)
        {
            ReadOnlySpan<Vector512<float>> s = Whole(snapshot, b, last);
            float h = Largest(s) / Levels.Most;
            if (!float.IsFinite(h))
                return false;
            if (!isAnswer)
                grids[b] = h < Finest ? 0 : h;
            Vector512<float> inverse = Vector512.Create(grids[b] > 0 ? 1 / grids[b] : 0);
            Span<Vector128<sbyte>> levels = MemoryMarshal.Cast<byte, Vector128<sbyte>>(code.Slice(Start(snapshot.Length, b), Block));
            // The dither starts at random, and advances by the golden ratio. Each u is therefore uniform.
            Vector512<uint> dither = Vector512.Create(Hash(seed, b)) + Vector512<uint>.Indices * Golden;
            for (int k = 0; k < levels.Length; k++)
            {
                Vector512<float> u = Vector512.ConvertToSingle((dither >>> 16).AsInt32()) * (1f / 65536);
                Vector512<float> own = Vector512.Floor(s[k] * inverse + u);
                levels[k] = Levels.Narrow(isAnswer ? Levels.Widen(levels[k]) - own : own);
                dither += Vector512.Create(unchecked(16 * Golden));
            }
        }
        return true;
    }

    /// <summary>The first byte of the levels of block b.</summary>
    private static int Start(int count, int b) => Blocks(count) * sizeof(float) + b * Block;

    /// <summary>Block b of s. A last block that is not whole is filled up with zeros in <paramref name="last"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ReadOnlySpan<Vector512<float>> Whole(ReadOnlySpan<float> s, int b, Span<float> last)
    {
        if (s.Length - b * Block >= Block)
            return MemoryMarshal.Cast<float, Vector512<float>>(s.Slice(b * Block, Block));
        last.Clear();
        s[(b * Block)..].CopyTo(last);
        return MemoryMarshal.Cast<float, Vector512<float>>(last);
    }

    /// <summary>max |s|, which is not finite if any number is not. The bits of sizes have the order of the sizes, and those of NaN come last.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static float Largest(ReadOnlySpan<Vector512<float>> block)
    {
        Vector512<int> most = default;
        foreach (Vector512<float> s in block)
            most = Vector512.Max(most, Vector512.Abs(s).AsInt32());
        Vector256<int> half = Vector256.Max(most.GetLower(), most.GetUpper());
        Vector128<int> four = Vector128.Max(half.GetLower(), half.GetUpper());
        return BitConverter.Int32BitsToSingle(Math.Max(Math.Max(four[0], four[1]), Math.Max(four[2], four[3])));
    }

    private static uint Hash(long seed, int b)
    {
        uint hash = ((uint)seed + (uint)b) * Golden;
        hash = (hash ^ (hash >>> 15)) * 0x85EBCA6Bu;
        return hash ^ (hash >>> 13);
    }
}
