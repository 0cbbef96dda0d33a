using System.Runtime.CompilerServices;

namespace Gossip.Objectives.Likelihoods;

/// <summary>A symmetric matrix over all parameters, while it is summed: one weighted Gram matrix for each pair of outputs.</summary>
internal sealed class GramBlocks(Design design, int outputs)
{
    private readonly double[]?[] _blocks = new double[RowTotals.Triangle(outputs)][];

    /// <summary>Adds Σᵣ cᵣ aᵣaᵣᵀ of a block of rows to the part of two outputs, <paramref name="other"/> ≤ <paramref name="output"/>.</summary>
    public void Add(int first, int output, int other, ReadOnlySpan<double> c)
    {
        foreach (double each in c)
        {
            if (each == 0)
                continue;
            design.AddGram(first, c, _blocks[RowTotals.Triangle(output) + other] ??= new double[design.Stride * design.Stride]);
            return;
        }
    }

    /// <summary>Writes the lower triangle of the whole matrix, row after row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void CopyTo(Span<double> triangle)
    {
        (int width, int stride, int at) = (design.Width, design.Stride, 0);
        for (int o = 0; o < outputs; o++)
        for (int i = 0; i < width; i++)
        for (int other = 0; other <= o; other++)
        {
            double[]? block = _blocks[RowTotals.Triangle(o) + other];
            for (int j = 0; j < (other < o ? width : i + 1); j++)
                triangle[at++] = block?[Math.Min(i, j) * stride + Math.Max(i, j)] ?? 0;
        }
    }
}
