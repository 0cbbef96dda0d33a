using System.Numerics;
using System.Runtime.CompilerServices;

namespace Gossip.Data.Tables;

/// <summary>A step from the cells of a row to its features. Each of its features follows from one of those before it.</summary>
/// <param name="width">The features after the step.</param>
internal abstract class RowStep(int width)
{
    public int Width => width;

    /// <summary>Writes the features of a row. Unless the step is the first of its view, both spans begin at the same address.</summary>
    public abstract void Apply(ReadOnlySpan<double> from, Span<double> to);

    /// <summary>The earlier feature that one follows from; −1 for none.</summary>
    public virtual int SourceOf(int feature) => feature;

    /// <summary>One feature, given the value of its source. It has the bits that <see cref="Apply"/> gives.</summary>
    public abstract double ValueOf(int feature, double source);
}

/// <summary>Divides all features by a number.</summary>
internal sealed class Division(int width, double divisor) : RowStep(width)
{
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Apply(ReadOnlySpan<double> from, Span<double> to)
    {
        int k = 0;
        for (; k + Vector<double>.Count <= from.Length; k += Vector<double>.Count)
            (new Vector<double>(from[k..]) / divisor).CopyTo(to[k..]);
        for (; k < from.Length; k++)
            to[k] = from[k] / divisor;
    }

    public override double ValueOf(int feature, double source) => source / divisor;
}

/// <summary>Appends a feature that is always 1.</summary>
internal sealed class Bias(int before) : RowStep(before + 1)
{
    public override void Apply(ReadOnlySpan<double> from, Span<double> to)
    {
        if (!from.Overlaps(to))
            from.CopyTo(to);
        to[^1] = 1;
    }

    public override int SourceOf(int feature) => feature < Width - 1 ? feature : -1;

    public override double ValueOf(int feature, double source) => feature < Width - 1 ? source : 1;
}
