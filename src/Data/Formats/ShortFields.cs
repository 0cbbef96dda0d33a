using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Gossip.Data.Formats;

/// <summary>Cuts lines at every separator, and reads those of their fields that are <see cref="ShortNumbers"/>.</summary>
/// <param name="format">What the lines look like.</param>
internal sealed unsafe class ShortFields(RowFormat format)
{
    private const int Letters = ShortNumbers.Letters;

    /// <summary>So many letters are searched at once.</summary>
    private const int Window = 64;

    private readonly int[] _starts = new int[format.Width + 1];
    private readonly ulong[] _early = new ulong[format.Width + Vector<ulong>.Count];
    private readonly ulong[] _late = new ulong[format.Width + Vector<ulong>.Count];
    private readonly ulong[] _lengths = new ulong[format.Width + Vector<ulong>.Count];
    private readonly double[] _numbers = new double[format.Width + Vector<ulong>.Count];

    /// <summary>Where a field begins in the line that was read last. The one after its last field begins beyond its end.</summary>
    public int StartOf(int column) => _starts[column] - _starts[0];

    /// <summary>Reads the line between two places of a text, with NaN for other fields. False for a line that it does not suit.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public bool TryRead(char[] text, int start, int end, Span<double> row)
    {
        bool hasMargins = start >= Letters && end + Window <= text.Length;
        if (!hasMargins || end - start > (Letters + 1L) * format.Width)
            return false;
        fixed (char* letters = text)
        {
            if (!TryCut((ushort*)letters, start, end))
                return false;
            Gather((ushort*)letters);
        }
        char mark = format.Dialect.HasComma ? ',' : '.';
        for (int k = 0; k < row.Length; k += Vector<double>.Count)
            ShortNumbers.Read(new(_early, k), new(_late, k), new(_lengths, k), mark).CopyTo(_numbers, k);
        _numbers.AsSpan(0, row.Length).CopyTo(row);
        return true;
    }

    /// <summary>Finds where the fields begin. False for another number of fields than the format has.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private bool TryCut(ushort* text, int start, int end)
    {
        Vector256<ushort> separator = Vector256.Create((ushort)format.Dialect.Separator);
        int[] starts = _starts;
        int count = 1;
        for (int window = start; window < end; window += Window)
        {
            ulong found = 0;
            for (int k = 0; k < Window; k += Vector256<ushort>.Count)
                found |= (ulong)Vector256.Equals(Vector256.Load(text + window + k), separator).ExtractMostSignificantBits() << k;
            found &= ulong.MaxValue >> Math.Max(0, window + Window - end);
            if (count + BitOperations.PopCount(found) >= starts.Length)
                return false;
            for (; found != 0; found &= found - 1)
                starts[count++] = window + BitOperations.TrailingZeroCount(found) + 1;
        }
        (starts[0], starts[count]) = (start, end + 1);
        return count == format.Width;
    }

    /// <summary>Copies the last letters of each field. A letter beyond a byte becomes 255, which is no digit.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private void Gather(ushort* text)
    {
        fixed (int* starts = _starts)
        fixed (
            ulong* early = _early,
                late = _late,
                lengths = _lengths
        )
        {
            for (nint k = 0, width = format.Width; k < width; k++)
            {
                ushort* first = text + (starts[k + 1] - 1 - Letters);
                Vector128<ulong> words = Vector128.NarrowWithSaturation(Vector128.Load(first), Vector128.Load(first + 8)).AsUInt64();
                early[k] = words[0];
                late[k] = words[1];
                lengths[k] = ShortNumbers.EachByte * (uint)Math.Min(starts[k + 1] - 1 - starts[k], byte.MaxValue);
            }
        }
    }
}
