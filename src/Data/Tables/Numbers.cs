using System.Numerics;
using System.Runtime.CompilerServices;
using Gossip.Core.Messages;

namespace Gossip.Data.Tables;

/// <summary>
/// Many numbers, as wide as their file has them: images keep their 8 bits until they are a node's. To whoever asks they are what the
/// same file of 64-bit numbers would give, bit by bit.
/// </summary>
internal abstract class Numbers
{
    /// <summary>How many.</summary>
    public abstract long Length { get; }

    /// <summary>Whether some are NaN.</summary>
    public abstract bool HasGaps { get; }

    /// <summary>All as 64-bit numbers: the array itself where they are such.</summary>
    public abstract double[] Wide();

    /// <summary>Some rows of so many numbers each, in the given order.</summary>
    public abstract Numbers Take(ReadOnlySpan<int> rows, int width);

    /// <summary>The same as <see cref="Take"/>, without a copy where that is possible.</summary>
    public virtual Numbers Share(int[] rows, int width) => Take(rows, width);

    /// <summary>All of them divided by a number, in the same storage; null where that takes a view of 64-bit numbers.</summary>
    public virtual Numbers? TryDivide(double divisor) => null;

    /// <summary>Copies whole rows from the number <paramref name="start"/> on, as many as there is room for.</summary>
    public abstract void CopyTo(long start, Span<double> to);

    /// <summary>The same, rounded to 32 bits.</summary>
    public abstract void CopyTo(long start, Span<float> to);

    /// <summary>Copies a row, which is as long as <paramref name="to"/>.</summary>
    public abstract void CopyRow(int row, Span<double> to);

    /// <summary>One number of a row that has so many.</summary>
    public abstract double At(int row, int column, int width);

    /// <summary>Whether one of some numbers is NaN.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static bool HasGap(ReadOnlySpan<double> numbers)
    {
        int k = 0;
        for (; k + Vector<double>.Count <= numbers.Length; k += Vector<double>.Count)
            if (Vector.AnyWhereAllBitsSet(Vector.IsNaN(new Vector<double>(numbers[k..])))) return true;
        for (; k < numbers.Length; k++)
            if (double.IsNaN(numbers[k])) return true;
        return false;
    }
}

/// <summary>Numbers that are not stored as they are asked for, but made a row at a time.</summary>
internal abstract class RowNumbers : Numbers
{
    public abstract int Rows { get; }

    public abstract int Width { get; }

    public override long Length => (long)Rows * Width;

    public override double[] Wide()
    {
        double[] all = LargeArray.Of(checked((int)Length));
        CopyTo(0, all);
        return all;
    }

    public override void CopyTo(long start, Span<double> to)
    {
        for (int at = 0; at < to.Length; at += Width)
            CopyRow((int)((start + at) / Width), to.Slice(at, Width));
    }

    public override void CopyTo(long start, Span<float> to)
    {
        double[] row = new double[Width];
        for (int at = 0; at < to.Length; at += Width)
        {
            CopyRow((int)((start + at) / Width), row);
            Floats.Narrow(row, to.Slice(at, Width));
        }
    }
}
