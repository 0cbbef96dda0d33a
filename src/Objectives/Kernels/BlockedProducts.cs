using System.Buffers;
using System.Runtime.CompilerServices;

namespace Gossip.Objectives.Kernels;

/// <summary>
/// One pass of a model with C outputs over dense rows, in their order. The model is read once for each block of rows. Each prediction
/// adds its products from the first feature to the last, so it has the bits of a plain loop.
/// </summary>
internal sealed unsafe class BlockedProducts(AlignedMatrix a, int outputs) : IDisposable
{
    private const int Block = RowTiles.Block;
    private const int Depth = RowTiles.Depth;

    /// <summary>The outputs of a tile.</summary>
    private const int Four = 4;

    /// <summary>Some features of the block's rows, [Depth, Block].</summary>
    private readonly double[] _panel = ArrayPool<double>.Shared.Rent(Depth * Block + 8);

    /// <summary>The block's predictions, and then its slopes, [C, Block]. The last tile may write beyond the outputs.</summary>
    private readonly double[] _t = ArrayPool<double>.Shared.Rent((outputs + Four) * Block);

    /// <summary>Most runs begin at the origin, where all predictions are zero.</summary>
    private bool? _isOrigin;

    private const int RowsOfTile = ProductTile.Columns;

    /// <summary>t_c = aᵣᵀx_c. The caller asks for every row in turn, with the same x.</summary>
    public void Predict(int row, ReadOnlySpan<double> x, Span<double> t)
    {
        if (row % Block == 0)
            PredictBlock(row, x[..(outputs * a.Columns)]);
        for (int c = 0, at = row % Block; c < outputs; c++, at += Block)
            t[c] = _t[at];
    }

    /// <summary>sum_c ← sum_c + scale·slopes_c·aᵣ, for the row that was just predicted. The sum is complete after the last row.</summary>
    public void Add(int row, double scale, ReadOnlySpan<double> slopes, Span<double> sum)
    {
        for (int c = 0, at = row % Block; c < outputs; c++, at += Block)
            _t[at] = scale * slopes[c];
        if (row % Block == Block - 1 || row == a.Rows - 1)
            AddBlock(row - row % Block, sum[..(outputs * a.Columns)]);
    }

    public void Dispose()
    {
        ArrayPool<double>.Shared.Return(_panel);
        ArrayPool<double>.Shared.Return(_t);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void PredictBlock(int first, ReadOnlySpan<double> x)
    {
        (int count, int p) = (Math.Min(Block, a.Rows - first), a.Columns);
        int padded = (count + RowsOfTile - 1) / RowsOfTile * RowsOfTile;
        _t.AsSpan(0, (outputs + Four) * Block).Clear();
        if (_isOrigin ??= !x.ContainsAnyExcept(0))
            return;
        double** four = stackalloc double*[Four];
        double** to = stackalloc double*[Four];
        fixed (
            double* model = x,
                room = _panel,
                t = _t
        )
        {
            double* panel = (double*)(((nint)room + 63) & -64);
            for (int k = 0; k < p; k += Depth)
            {
                int depth = Math.Min(Depth, p - k);
                for (int r = 0; r < padded; r++)
                {
                    double* row = a.Row(Math.Min(first + r, a.Rows)) + k;
                    for (int j = 0; j < depth; j++)
                        panel[r / RowsOfTile * RowsOfTile * Depth + j * RowsOfTile + r % RowsOfTile] = row[j];
                }
                for (int c = 0; c < outputs; c += Four)
                {
                    for (int i = 0; i < Four; i++)
                        four[i] = model + Math.Min(c + i, outputs - 1) * p + k;
                    for (int r = 0; r < padded; r += RowsOfTile)
                    {
                        for (int i = 0; i < Four; i++)
                            to[i] = t + (c + i) * Block + r;
                        ProductTile.Add(four, 1, new(panel + r * Depth, RowsOfTile), depth, RowsOfTile, to);
                    }
                }
            }
        }
        GC.KeepAlive(a);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddBlock(int first, Span<double> sum)
    {
        (int count, int p) = (Math.Min(Block, a.Rows - first), a.Columns);
        int whole = p & -8;
        double** rows = stackalloc double*[Block];
        // Beyond the last row, features and slopes are zero.
        for (int r = 0; r < Block; r++)
            rows[r] = a.Row(Math.Min(first + r, a.Rows));
        fixed (
            double* to = sum,
                slopes = _t
        )
        {
            RowTiles.Add(rows, Core.Padding.Of(count), outputs, whole, new(slopes, Block), new(to, p));
            for (int c = 0; c < outputs; c++)
            for (int r = 0; r < count; r++)
            for (int k = whole; k < p; k++)
                to[c * p + k] += slopes[c * Block + r] * rows[r][k];
        }
        GC.KeepAlive(a);
    }
}
