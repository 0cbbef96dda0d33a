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

    /// <summary>All as 64-bit numbers: the array itself where they are such, so that they can be changed in place.</summary>
    public abstract double[] Wide();

    /// <summary>Some rows of so many numbers each, in the given order.</summary>
    public abstract Numbers Take(ReadOnlySpan<int> rows, int width);

    /// <summary>The same as <see cref="Take"/>, without a copy where that is possible: a change of these rows may then change both.</summary>
    public virtual Numbers Share(int[] rows, int width) => Take(rows, width);

    /// <summary>All of them, divided by a number: 64-bit ones in place.</summary>
    public abstract Numbers DividedBy(double divisor);

    /// <summary>Copies those from <paramref name="start"/> on, as many as there is room for.</summary>
    public abstract void CopyTo(int start, Span<double> to);

    /// <summary>Copies a row, which is as long as <paramref name="to"/>.</summary>
    public virtual void CopyRow(int row, Span<double> to) => CopyTo(row * to.Length, to);

    /// <summary>Copies those from <paramref name="start"/> on, rounded to 32 bits.</summary>
    public abstract void CopyTo(int start, Span<float> to);
}
