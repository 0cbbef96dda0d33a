using System.Numerics;
using System.Runtime.CompilerServices;

namespace Gossip.Data.Formats;

/// <summary>
/// Reads several plain numbers at once, without a branch. Each has at most 16 letters, no exponent, and no leading zero that it does not
/// need. A field is given as the 16 bytes that end with it, in two words: the early letters and the late ones.
/// </summary>
internal static class ShortNumbers
{
    public const int Letters = 16;

    /// <summary>Multiplying a byte by this repeats it in a word.</summary>
    public const ulong EachByte = 0x0101_0101_0101_0101;

    /// <summary>The distance of each letter from the field's end, in the early and the late word.</summary>
    private const ulong EarlyPlaces = 0x090A_0B0C_0D0E_0F10,
        LatePlaces = 0x0102_0304_0506_0708;

    private const ulong LastByte = 0xFF00_0000_0000_0000;

    private static Vector<ulong> Zero => Vector<ulong>.Zero;

    /// <summary>The numbers with the bits of <see cref="double.Parse(string)"/>; NaN for all other fields.</summary>
    /// <param name="early">The early letters of each field.</param>
    /// <param name="late">Its late letters.</param>
    /// <param name="lengths">Its length, in every byte.</param>
    /// <param name="mark">The decimal mark.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector<double> Read(Vector<ulong> early, Vector<ulong> late, Vector<ulong> lengths, char mark)
    {
        Vector<ulong> minus = (Are(early, '-') & Equal(lengths, EarlyPlaces)) | (Are(late, '-') & Equal(lengths, LatePlaces));
        Vector<ulong> isNegative = ~Vector.Equals(minus, Zero);
        lengths -= isNegative & new Vector<ulong>(EachByte);
        Vector<ulong> earlyFirst = Equal(lengths, EarlyPlaces);
        Vector<ulong> lateFirst = Equal(lengths, LatePlaces);
        Vector<ulong> earlyOutside = Above(new(EarlyPlaces), lengths);
        Vector<ulong> lateOutside = Above(new(LatePlaces), lengths);
        Vector<ulong> earlyMarks = Vector.AndNot(Are(early, mark), earlyOutside);
        Vector<ulong> lateMarks = Vector.AndNot(Are(late, mark), lateOutside);

        // A field needs a first letter. It must not begin or end with the mark, and only the mark may follow on a first zero.
        Vector<ulong> faults = Vector.Equals(earlyFirst | lateFirst, Zero);
        faults |= (earlyMarks & earlyFirst) | (lateMarks & (lateFirst | new Vector<ulong>(LastByte)));
        faults |= Vector.AndNot(Are(early, '0') & earlyFirst, earlyMarks >> 8 | lateMarks << 56);
        faults |= Vector.AndNot(Are(late, '0') & lateFirst, lateMarks >> 8 | new Vector<ulong>(LastByte));

        // The digits before the mark move one place on, over it. A second mark stays, and is no digit.
        early = Vector.AndNot(early ^ new Vector<ulong>(EachByte * '0'), earlyOutside);
        late = Vector.AndNot(late ^ new Vector<ulong>(EachByte * '0'), lateOutside);
        Vector<ulong> hasNoLateMark = Vector.Equals(lateMarks, Zero);
        Vector<ulong> hasNoMark = Vector.Equals(earlyMarks | lateMarks, Zero);
        late = Vector.ConditionalSelect(Vector.AndNot(UpTo(lateMarks), hasNoLateMark), late << 8 | early >> 56, late);
        early = Vector.ConditionalSelect(Vector.AndNot(UpTo(earlyMarks & hasNoLateMark), hasNoMark), early << 8, early);
        faults |= Above(early, new(9 * EachByte)) | Above(late, new(9 * EachByte));

        // A 1 in the place of the mark is the divisor. It is exact, and beside a mark so are the digits: only one step rounds.
        Vector<ulong> ones = new(EachByte);
        Vector<double> divisor = WholeOf(earlyMarks & ones, (lateMarks | (hasNoMark & new Vector<ulong>(LastByte))) & ones);
        Vector<double> numbers = (WholeOf(early, late) / divisor) | Vector.AsVectorDouble(isNegative << 63);
        return numbers | Vector.AsVectorDouble(~Vector.Equals(faults, Zero));
    }

    /// <summary>Sets all bits of the bytes that are a letter.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<ulong> Are(Vector<ulong> letters, char letter) => Equal(letters, EachByte * letter);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<ulong> Equal(Vector<ulong> bytes, ulong others) =>
        Vector.AsVectorUInt64(Vector.Equals(Vector.AsVectorByte(bytes), Vector.AsVectorByte(new Vector<ulong>(others))));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<ulong> Above(Vector<ulong> bytes, Vector<ulong> others) =>
        Vector.AsVectorUInt64(Vector.GreaterThan(Vector.AsVectorByte(bytes), Vector.AsVectorByte(others)));

    /// <summary>Sets all bits up to the first byte that is marked, and with it; all bits where none is.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<ulong> UpTo(Vector<ulong> marks)
    {
        Vector<ulong> tops = marks & new Vector<ulong>(0x80 * EachByte);
        return tops ^ (tops - Vector<ulong>.One);
    }

    /// <summary>The numbers of 16 digits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<double> WholeOf(Vector<ulong> early, Vector<ulong> late) => WholeOf(early) * 1e8 + WholeOf(late);

    /// <summary>The numbers of eight digits. Products join neighbours to groups of two, four and eight (Lemire, 2021).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<double> WholeOf(Vector<ulong> digits)
    {
        Vector<ushort> twos = (Vector.AsVectorUInt16(digits) * (ushort)(10 << 8 | 1)) >> 8;
        Vector<uint> fours = (Vector.AsVectorUInt32(twos) * (uint)(100 << 16 | 1)) >> 16;
        Vector<ulong> eights = ((Vector.AsVectorUInt64(fours * 10_000u) << 32) + Vector.AsVectorUInt64(fours)) >> 32;
        // The last bit of 2⁵² is 1.
        Vector<double> large = new(1L << 52);
        return (Vector.AsVectorDouble(eights) | large) - large;
    }
}
