using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using Gossip.Core;

namespace Gossip.Methods.Messages;

/// <summary>
/// C(v) = DHc·⟨a, a⟩/⟨a, c⟩, where a = HDv is a random rotation and c its nearest levels (Vargaftik et al., DRIVE, 2021, and EDEN, 2022).
/// A vector is cut into blocks of 2ᵏ numbers. The code of a block is its scale, the upper half of a double, and then for every eight numbers one
/// byte for each bit, or with 8 bits one for each number. Blocks below 1e-290 arrive as zero; those with a number that is not finite arrive as NaN.
/// </summary>
/// <param name="Bits">2, 4 or 8 for each number.</param>
[SkipLocalsInit]
internal sealed record RotatedCoder(int Bits) : Coder
{
    private const int Longest = 4096, Shortest = 128, Lanes = 8;

    /// <summary>Bits for each number.</summary>
    public int Bits { get; } = Bits is 2 or 4 or 8 ? Bits : throw new ArgumentOutOfRangeException(nameof(Bits), Bits, "expected 2, 4 or 8");

    /// <inheritdoc/>
    public override double Omega => Bits switch { 2 => 0.1332, 4 => 0.0096, _ => 0.0001 };

    /// <inheritdoc/>
    public override int Bytes(int d)
    {
        int bytes = 0;
        for (; d > 0; d -= Block(d)) bytes += BytesOf(Block(d));
        return bytes;
    }

    internal override int BlockLength => Longest;

    /// <inheritdoc/>
    public override void Encode(ReadOnlySpan<double> v, Span<byte> code, CounterStream draws) => Encode(v, code, draws, 0, arrives: []);

    /// <inheritdoc/>
    public override void Decode(ReadOnlySpan<byte> code, Span<double> v, CounterStream draws) => Decode(code, v, draws, 0);

    /// <summary>The lengths of the blocks of <paramref name="d"/> numbers.</summary>
    internal static IEnumerable<int> BlocksOf(int d)
    {
        for (; d > 0; d -= Block(d)) yield return Block(d);
    }

    /// <summary>Writes the scale with which a block's code begins.</summary>
    internal static void WriteScale(Span<byte> code, double scale) =>
        BinaryPrimitives.WriteUInt32LittleEndian(code, (uint)((BitConverter.DoubleToUInt64Bits(scale) + (1UL << 31)) >> 32));

    internal static double ReadScale(ReadOnlySpan<byte> code) => BitConverter.UInt64BitsToDouble((ulong)BinaryPrimitives.ReadUInt32LittleEndian(code) << 32);

    /// <summary>The level that each symbol stands for. A symbol is a number's byte, or its bits in the order of their bytes, the highest first.</summary>
    internal float[] LevelsOfSymbols()
    {
        NormalLevels levels = new(Bits);
        return [.. Enumerable.Range(0, 1 << Bits).Select(symbol => Bits == 8 ? At((sbyte)symbol) : At(symbol >> 1) * (1 - 2 * (symbol & 1)))];

        float At(int number) => levels.At(Vector256.Create(number))[0];
    }

    internal override void Decode(ReadOnlySpan<byte> code, Span<double> v, CounterStream draws, int offset)
    {
        Span<Vector256<float>> room = stackalloc Vector256<float>[Block(v.Length) / Lanes];
        for (int first = 0, n; first < v.Length; first += n, code = code[BytesOf(n)..])
        {
            n = Block(v.Length - first);
            Span<Vector256<float>> c = room[..(n / Lanes)];
            Read(code[sizeof(uint)..], c, v[first..]);
            RotateBack(c, code, draws, offset + first, v[first..Math.Min(first + n, v.Length)]);
        }
    }

    internal override void Compress(Span<double> v, Span<byte> code, CounterStream draws, int offset = 0) => Encode(v, code, draws, offset, arrives: v);

    /// <summary>Also writes C(v) unless <paramref name="arrives"/> is empty, from the levels that rounding has left.</summary>
    private void Encode(ReadOnlySpan<double> v, Span<byte> code, CounterStream draws, int offset, Span<double> arrives)
    {
        Span<Vector256<float>> room = stackalloc Vector256<float>[Block(v.Length) / Lanes];
        for (int first = 0, n; first < v.Length; first += n, code = code[BytesOf(n)..])
        {
            n = Block(v.Length - first);
            int end = Math.Min(first + n, v.Length);
            Span<Vector256<float>> a = room[..(n / Lanes)];
            double unit = Narrow(v[first..end], a);
            Rotation.Flip(a, draws, offset + first);
            Rotation.Hadamard(a);
            code[..BytesOf(n)].Clear();
            double scale = unit > 0 ? unit / n * Round(a, code[sizeof(uint)..], v[end..]) : unit;
            WriteScale(code, scale);
            if (arrives.IsEmpty) continue;
            if (!(unit > 0)) Read(code[sizeof(uint)..], a, v[end..]);
            RotateBack(a, code, draws, offset + first, arrives[first..end]);
        }
    }

    /// <summary>v = DHc, times the scale with which the block's code begins.</summary>
    private static void RotateBack(Span<Vector256<float>> c, ReadOnlySpan<byte> code, CounterStream draws, int first, Span<double> v)
    {
        Rotation.Hadamard(c);
        Rotation.Flip(c, draws, first);
        Widen(c, ReadScale(code), v);
    }

    /// <summary>The length of the next block, where so many numbers are left. Only the last one is filled up with zeros.</summary>
    private static int Block(int left) => left >= Shortest ? Math.Min(Longest, 1 << BitOperations.Log2((uint)left)) : Math.Max(Lanes, (int)BitOperations.RoundUpToPowerOf2((uint)left));

    private int BytesOf(int block) => sizeof(uint) + block / Lanes * Bits;

    /// <summary>Replaces a by c, writes its bits, the sign last, and returns ⟨a, a⟩/⟨a, c⟩.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private double Round(Span<Vector256<float>> a, Span<byte> code, ReadOnlySpan<double> next) => Bits switch { 2 => Round(a, code, next, 2), 4 => Round(a, code, next, 4), _ => Round(a, code, next, 8) };

    /// <summary>With constant bits, the loop has no branches.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static double Round(Span<Vector256<float>> a, Span<byte> code, ReadOnlySpan<double> next, int bits)
    {
        NormalLevels levels = new(bits);
        Span<long> eights = MemoryMarshal.Cast<byte, long>(code);
        Vector256<float> squares = default, products = default;
        foreach (Vector256<float> each in a) squares += each * each;
        Vector256<float> overMean = Vector256.Create((float)Math.Sqrt(Lanes * a.Length / Sum(squares)));
        for (int k = 0; k < a.Length; k++)
        {
            Vector256<float> each = a[k], sizes = Vector256.Abs(each);
            Vector256<int> numbers = levels.Nearest(sizes * overMean);
            Vector256<float> level = levels.At(numbers);
            products += sizes * level;
            a[k] = level ^ (each ^ sizes);
            Fetch(next, k);
            if (bits == 8)
            {
                // negative levels are the complements of their numbers
                numbers ^= each.AsInt32() >> 31;
                Vector128<short> halves = Vector128.Narrow(numbers.GetLower(), numbers.GetUpper());
                eights[k] = Vector128.Narrow(halves, halves).AsInt64().ToScalar();
                continue;
            }
            Span<byte> own = code.Slice(k * bits, bits);
            if (bits == 4) (own[0], own[1]) = ((byte)(numbers << 29).ExtractMostSignificantBits(), (byte)(numbers << 30).ExtractMostSignificantBits());
            (own[bits - 2], own[bits - 1]) = ((byte)(numbers << 31).ExtractMostSignificantBits(), (byte)each.ExtractMostSignificantBits());
        }
        return Sum(squares) / Sum(products);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Read(ReadOnlySpan<byte> code, Span<Vector256<float>> c, ReadOnlySpan<double> next)
    {
        NormalLevels levels = new(Bits);
        ReadOnlySpan<long> eights = MemoryMarshal.Cast<byte, long>(code);
        for (int k = 0, at = 0, bits = Bits; k < c.Length; k++)
        {
            Fetch(next, k);
            if (bits == 8)
            {
                c[k] = levels.At(Vector256.WidenLower(Vector128.WidenLower(Vector128.CreateScalar(eights[k]).AsSByte()).ToVector256Unsafe()));
                continue;
            }
            Vector256<int> numbers = default;
            for (int bit = 1; bit < bits; bit++) numbers = numbers << 1 | Rotation.Lanes(code[at++]);
            c[k] = levels.At(numbers) ^ (Rotation.Lanes(code[at++]) << 31).AsSingle();
        }
    }

    /// <summary>Asks for the k-th eight of the numbers that come next, so that memory works while the processor does.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static unsafe void Fetch(ReadOnlySpan<double> next, int k)
    {
        if (Sse.IsSupported) Sse.Prefetch1((double*)Unsafe.AsPointer(ref MemoryMarshal.GetReference(next)) + Lanes * k);
    }

    /// <summary>a = v/unit, which fits into floats. Returns the unit: about the largest entry, or 0, or NaN.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static double Narrow(ReadOnlySpan<double> v, Span<Vector256<float>> a)
    {
        const long Exponent = 0x7FFL << 52;
        int whole = v.Length / Lanes;
        ReadOnlySpan<Vector256<double>> from = MemoryMarshal.Cast<double, Vector256<double>>(v[..(whole * Lanes)]);
        Vector256<int> exponents = default;
        foreach (Vector256<double> each in from) exponents = Vector256.Max(exponents, (each.AsInt64() & Vector256.Create(Exponent)).AsInt32());
        long largest = 0;
        for (int k = 0; k < Lanes / 2; k++) largest = Math.Max(largest, exponents.AsInt64()[k]);
        foreach (double each in v[(whole * Lanes)..]) largest = Math.Max(largest, BitConverter.DoubleToInt64Bits(each) & Exponent);
        double unit = BitConverter.Int64BitsToDouble(largest), inverse = 1 / unit;
        Vector256<double> factor = Vector256.Create(inverse);
        ref Vector256<double> next = ref MemoryMarshal.GetReference(from);
        foreach (ref Vector256<float> each in a[..whole])
        {
            each = Vector256.Narrow(next * factor, Unsafe.Add(ref next, 1) * factor);
            next = ref Unsafe.Add(ref next, 2);
        }
        Span<float> rest = MemoryMarshal.Cast<Vector256<float>, float>(a);
        for (int k = whole * Lanes; k < rest.Length; k++) rest[k] = k < v.Length ? (float)(v[k] * inverse) : 0;
        return largest == Exponent ? double.NaN : unit < 1e-290 ? 0 : unit;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Widen(ReadOnlySpan<Vector256<float>> c, double scale, Span<double> v)
    {
        ref Vector256<double> next = ref MemoryMarshal.GetReference(MemoryMarshal.Cast<double, Vector256<double>>(v));
        Vector256<double> factor = Vector256.Create(scale);
        int whole = v.Length / Lanes;
        foreach (Vector256<float> each in c[..whole])
        {
            (next, Unsafe.Add(ref next, 1)) = (Vector256.WidenLower(each) * factor, Vector256.WidenUpper(each) * factor);
            next = ref Unsafe.Add(ref next, 2);
        }
        for (int k = whole * Lanes; k < v.Length; k++) v[k] = c[whole][k % Lanes] * scale;
    }

    /// <summary>In the same order on every machine.</summary>
    private static double Sum(Vector256<float> v) => (double)v[0] + v[1] + v[2] + v[3] + v[4] + v[5] + v[6] + v[7];
}
