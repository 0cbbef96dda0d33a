using System.Buffers;
using System.Runtime.CompilerServices;
using Gossip.Core.Kernels;

namespace Gossip.Objectives.Kernels;

/// <summary>
/// The products of a model of many outputs with a block of dense rows. The model is read once for the whole block. Each prediction
/// adds its products from the first feature to the last, so it has the bits of a plain loop.
/// </summary>
internal static unsafe class BlockedProducts
{
    private const int Block = RowTiles.Block;
    private const int Depth = RowTiles.Depth;
    private const int Lines = ProductTile.Lines;
    private const int Columns = ProductTile.Columns;

    /// <summary>t[c·Block + r] = aᵣᵀx_c for the block that begins with a row. The last tile may write beyond the outputs.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Predict(AlignedMatrix a, int first, int outputs, ReadOnlySpan<double> x, Span<double> t)
    {
        (int count, int p) = (Math.Min(Block, a.Rows - first), a.Columns);
        int padded = (count + Columns - 1) & -Columns;
        t[..((outputs + Lines) * Block)].Clear();
        // Most runs begin at the origin, where all predictions are zero.
        if (!x[..(outputs * p)].ContainsAnyExcept(0))
            return;
        double[] rented = ArrayPool<double>.Shared.Rent(Depth * Block + 8);
        double** left = stackalloc double*[Lines];
        double** to = stackalloc double*[Lines];
        fixed (
            double* model = x,
                room = rented,
                sums = t
        )
        {
            // Some features of the block's rows, [tile, feature, row].
            double* panel = (double*)(((nint)room + 63) & -64);
            for (int k = 0; k < p; k += Depth)
            {
                int depth = Math.Min(Depth, p - k);
                for (int r = 0; r < padded; r++)
                {
                    double* row = a.Row(Math.Min(first + r, a.Rows)) + k;
                    for (int j = 0; j < depth; j++)
                        panel[(r & -Columns) * Depth + j * Columns + r % Columns] = row[j];
                }
                for (int c = 0; c < outputs; c += Lines)
                for (int r = 0; r < padded; r += Columns)
                {
                    for (int i = 0; i < Lines; i++)
                    {
                        left[i] = model + Math.Min(c + i, outputs - 1) * p + k;
                        to[i] = sums + (c + i) * Block + r;
                    }
                    ProductTile.Add(left, 1, new(panel + r * Depth, Columns), depth, Columns, to);
                }
            }
        }
        ArrayPool<double>.Shared.Return(rented);
        GC.KeepAlive(a);
    }

    /// <summary>sum_c ← sum_c + Σᵣ slopes[c·Block + r]·aᵣ for the block that begins with a row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(AlignedMatrix a, int first, int outputs, ReadOnlySpan<double> slopes, Span<double> sum)
    {
        (int count, int p) = (Math.Min(Block, a.Rows - first), a.Columns);
        int whole = p & -8;
        double** rows = stackalloc double*[Block];
        // Beyond the last row, the features are zero.
        for (int r = 0; r < Block; r++)
            rows[r] = a.Row(Math.Min(first + r, a.Rows));
        fixed (
            double* to = sum[..(outputs * p)],
                from = slopes
        )
        {
            RowTiles.Add(rows, Core.Padding.Of(count), outputs, whole, new(from, Block), new(to, p));
            for (int c = 0; c < outputs; c++)
            for (int r = 0; r < count; r++)
            for (int k = whole; k < p; k++)
                to[c * p + k] += from[c * Block + r] * rows[r][k];
        }
        GC.KeepAlive(a);
    }
}
