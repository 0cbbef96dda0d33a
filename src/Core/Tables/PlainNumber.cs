using System.Globalization;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Gossip.Core.Tables;

/// <summary>Numbers as programs write them: −12, 3.25 or 6.1e−05. They are rounded correctly, so they get the bits of <see cref="double.Parse(string)"/>.</summary>
internal static class PlainNumber
{
    /// <summary>So many digits fit into 64 bits.</summary>
    private const int MostDigits = 19;

    /// <summary><see cref="TextNumbers"/> reads no longer number with a decimal comma.</summary>
    private const int Longest = 40;

    /// <summary>⌊2^Shift / 10^k⌋ for k = 0 … 27, with the shift that sets the highest of 64 bits.</summary>
    private static readonly (ulong Bits, int Shift)[] s_tenths = Tenths();

    /// <summary>The powers of ten that a double holds exactly.</summary>
    private static ReadOnlySpan<double> Tens =>
        [1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19, 1e20, 1e21, 1e22];

    /// <summary>Reads the finite number that begins at a place of a text, and returns where it ends; −1 if none begins there.</summary>
    /// <param name="text">The text.</param>
    /// <param name="start">The place.</param>
    /// <param name="mark">The decimal mark.</param>
    /// <param name="value">The number.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int Read(ReadOnlySpan<char> text, int start, char mark, out double value)
    {
        value = 0;
        if ((uint)start >= (uint)text.Length)
            return -1;
        int minus = text[start] == '-' ? 1 : 0;
        ulong digits = 0;
        int at = AddDigits(text, start + minus, ref digits);
        int count = at - start - minus;
        int power = 0;
        if (count == 0)
            return -1;
        if ((uint)at < (uint)text.Length && text[at] == mark)
        {
            int fraction = at + 1;
            at = AddDigits(text, fraction, ref digits);
            power = fraction - at;
            count -= power;
            if (power == 0)
                return -1;
        }
        bool hasExponent = (uint)at < (uint)text.Length && (text[at] | 0x20) == 'e';
        if (hasExponent || count > 15)
        {
            (at, value) = ReadLong(text, start, at, digits, count, power);
            return at;
        }
        // Both numbers are exact, so the division rounds once (Clinger, 1990).
        value = BitConverter.Int64BitsToDouble(BitConverter.DoubleToInt64Bits((long)digits / Tens[-power]) | (long)minus << 63);
        return at;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int AddDigits(ReadOnlySpan<char> text, int at, ref ulong digits)
    {
        for (; (uint)at < (uint)text.Length && (uint)(text[at] - '0') is var digit and <= 9; at++)
            digits = 10 * digits + digit;
        return at;
    }

    /// <summary>Finishes a number with an exponent or many digits. Its <paramref name="count"/> digits end at <paramref name="at"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static (int End, double Value) ReadLong(ReadOnlySpan<char> text, int start, int at, ulong digits, int count, int power)
    {
        if (at < text.Length && text[at] is 'e' or 'E')
        {
            int first = at + (at + 1 < text.Length && text[at + 1] is '-' or '+' ? 2 : 1);
            ulong exponent = 0;
            at = AddDigits(text, first, ref exponent);
            if (at - first is < 1 or > 4)
                return (-1, 0);
            power += text[first - 1] == '-' ? -(int)exponent : (int)exponent;
        }
        ReadOnlySpan<char> number = text[start..at];
        if (number.Length > Longest)
            return (-1, 0);
        // Leading zeros take no bits.
        for (int k = 0; count > MostDigits && number[k] is not (>= '1' and <= '9'); k++)
            count -= number[k] == '0' ? 1 : 0;
        double size = count > MostDigits ? double.NaN : Scale(digits, power);
        double value =
            double.IsNaN(size) ? Parse(number)
            : number[0] == '-' ? -size
            : size;
        return (double.IsFinite(value) ? at : -1, value);
    }

    /// <summary>digits·10^power; NaN where 64 bits of the power do not decide the rounding (Lemire, 2021).</summary>
    private static double Scale(ulong digits, int power)
    {
        if (digits <= 1UL << 53 && Math.Abs(power) < Tens.Length)
            return power < 0 ? digits / Tens[-power] : digits * Tens[power];
        if (digits == 0 || power > 0 || -power >= s_tenths.Length)
            return double.NaN;
        (ulong tenth, int shift) = s_tenths[-power];
        int zeros = BitOperations.LeadingZeroCount(digits);
        // The exact product lies between high and high + 2.
        ulong high = Math.BigMul(digits << zeros, tenth, out _);
        int spare = 11 - BitOperations.LeadingZeroCount(high);
        (ulong rest, ulong half) = (high & (1UL << spare) - 1, 1UL << spare - 1);
        if (rest == half || rest == half - 1)
            return double.NaN;
        return Math.ScaleB((long)(high >> spare) + (rest > half ? 1 : 0), 64 + spare - zeros - shift);
    }

    private static double Parse(ReadOnlySpan<char> number)
    {
        Span<char> withPoint = stackalloc char[number.Length];
        number.Replace(withPoint, ',', '.');
        return double.Parse(withPoint, NumberStyles.Float, CultureInfo.InvariantCulture);
    }

    private static (ulong, int)[] Tenths()
    {
        var tenths = new (ulong, int)[28];
        tenths[0] = (1UL << 63, 63);
        ulong fives = 1;
        for (int k = 1; k < tenths.Length; k++)
        {
            fives *= 5;
            int shift = 64 + BitOperations.Log2(fives);
            tenths[k] = ((ulong)((UInt128.One << shift) / fives), shift + k);
        }
        return tenths;
    }
}
