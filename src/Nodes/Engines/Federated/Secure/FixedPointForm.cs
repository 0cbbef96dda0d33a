using System.Numerics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Gossip.Nodes.Engines.Federated.Secure;

/// <summary>
/// Numbers as integers in two's complement, whose sums are exact, so that masks cancel. Numbers are rounded toward zero, which never
/// lengthens a clipped update. A number that does not fit is never cut: its total is NaN.
/// </summary>
internal abstract class FixedPointForm
{
    /// <summary>A smaller number keeps fewer than 13 digits in the <see cref="Narrow"/> form.</summary>
    public const double LeastNarrow = 1e-6;

    /// <summary>Multiples of 2⁻⁶⁴ in 128 bits, with totals below 2⁶². If one number does not fit, all totals are NaN.</summary>
    public static FixedPointForm Narrow { get; } = new Bits128();

    /// <summary>Multiples of 2⁻²⁵⁶ below 2²⁰⁰, in 512 bits: any size from 1e-60 to 1e60.</summary>
    public static FixedPointForm Wide { get; } = new Bits512();

    public abstract int BytesPerNumber { get; }

    /// <summary>The bytes of a summand of so many numbers.</summary>
    public virtual int BytesOf(int numbers) => checked(numbers * BytesPerNumber);

    /// <summary>One of so many summands.</summary>
    public abstract byte[] Encode(double[] numbers, int summands);

    /// <summary>The numbers in a sum.</summary>
    public abstract double[] Decode(byte[] sum);

    /// <summary>The sum of two summands.</summary>
    public byte[] Sum(byte[] a, byte[] b)
    {
        byte[] sum = [.. a];
        Add(1, b, sum);
        return sum;
    }

    /// <summary>Adds integers to others, or subtracts them for the sign −1. Each wraps around within its own bytes.</summary>
    public void Add(int sign, ReadOnlySpan<byte> integers, Span<byte> to)
    {
        ReadOnlySpan<ulong> digits = MemoryMarshal.Cast<byte, ulong>(integers);
        Span<ulong> sum = MemoryMarshal.Cast<byte, ulong>(to);
        int each = BytesPerNumber / sizeof(ulong);
        for (int first = 0; first < sum.Length; first += each)
        {
            Int128 carry = 0;
            for (int k = first; k < first + each; k++)
            {
                carry += sum[k];
                carry = sign > 0 ? carry + digits[k] : carry - digits[k];
                sum[k] = (ulong)carry;
                carry >>= 64;
            }
        }
    }

    /// <summary>
    /// A summand ends with one more integer, which is 0. A summand that does not fit is random throughout. Zeros in its place would show
    /// the total of the others, and so its own numbers, once the sum is repeated in the wide form.
    /// </summary>
    private sealed class Bits128 : FixedPointForm
    {
        private const int Fraction = 64;

        public override int BytesPerNumber => 16;

        public override int BytesOf(int numbers) => base.BytesOf(numbers + 1);

        public override byte[] Encode(double[] numbers, int summands)
        {
            double largest = Math.ScaleB(1.0 / summands, 126 - Fraction);
            if (!Array.TrueForAll(numbers, number => Math.Abs(number) < largest))
                return RandomNumberGenerator.GetBytes(BytesOf(numbers.Length));
            byte[] summand = new byte[BytesOf(numbers.Length)];
            Span<Int128> integers = MemoryMarshal.Cast<byte, Int128>(summand.AsSpan());
            for (int k = 0; k < numbers.Length; k++)
                integers[k] = (Int128)Math.ScaleB(numbers[k], Fraction);
            return summand;
        }

        public override double[] Decode(byte[] sum)
        {
            ReadOnlySpan<Int128> integers = MemoryMarshal.Cast<byte, Int128>(sum.AsSpan());
            double[] numbers = new double[integers.Length - 1];
            for (int k = 0; k < numbers.Length; k++)
                numbers[k] = integers[^1] == 0 ? Math.ScaleB((double)integers[k], -Fraction) : double.NaN;
            return numbers;
        }
    }

    /// <summary>A number that does not fit sets a bit far above all totals.</summary>
    private sealed class Bits512 : FixedPointForm
    {
        private const int Fraction = 256,
            Largest = 200,
            NaN = 480;

        private static readonly BigInteger s_allBits = (BigInteger.One << 512) - 1;

        public override int BytesPerNumber => 64;

        public override byte[] Encode(double[] numbers, int summands)
        {
            byte[] summand = new byte[BytesOf(numbers.Length)];
            for (int k = 0; k < numbers.Length; k++)
            {
                bool fits = Math.Abs(numbers[k]) < Math.ScaleB(1, Largest);
                BigInteger integer = fits ? new(Math.ScaleB(numbers[k], Fraction)) : BigInteger.One << (NaN + 1);
                (integer & s_allBits).TryWriteBytes(summand.AsSpan(k * BytesPerNumber, BytesPerNumber), out _, isUnsigned: true);
            }
            return summand;
        }

        public override double[] Decode(byte[] sum) =>
            [
                .. from bytes in sum.Chunk(BytesPerNumber)
                let integer = new BigInteger(bytes)
                select integer.GetBitLength() < NaN ? Math.ScaleB((double)integer, -Fraction) : double.NaN,
            ];
    }
}
