using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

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

    /// <summary>One register of rows.</summary>
    private interface IRegister<TSelf>
        where TSelf : unmanaged, IRegister<TSelf>
    {
        /// <summary>this + features·parameter, rounded once.</summary>
        TSelf Plus(TSelf features, double parameter);
    }

    private static int RowsOfTile => 3 * (Avx512F.IsSupported ? Vector512<double>.Count : Vector<double>.Count);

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
                        if (Avx512F.IsSupported)
                            Tile((Wide*)(panel + r * Depth), four, depth, t + c * Block + r);
                        else
                            Tile((Usual*)(panel + r * Depth), four, depth, t + c * Block + r);
                    }
                }
            }
        }
        GC.KeepAlive(a);
    }

    /// <summary>Adds the products of three registers of rows with four outputs' parameters to t.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Tile<T>(T* panel, double** four, int depth, double* t)
        where T : unmanaged, IRegister<T>
    {
        T* t0 = (T*)t;
        T* t1 = (T*)(t + Block);
        T* t2 = (T*)(t + 2 * Block);
        T* t3 = (T*)(t + 3 * Block);
        (T s00, T s01, T s02) = (t0[0], t0[1], t0[2]);
        (T s10, T s11, T s12) = (t1[0], t1[1], t1[2]);
        (T s20, T s21, T s22) = (t2[0], t2[1], t2[2]);
        (T s30, T s31, T s32) = (t3[0], t3[1], t3[2]);
        double* x0 = four[0];
        double* x1 = four[1];
        double* x2 = four[2];
        double* x3 = four[3];
        for (nint k = 0; k < depth; k++, panel += 3)
        {
            (T a0, T a1, T a2) = (panel[0], panel[1], panel[2]);
            (s00, s01, s02) = (s00.Plus(a0, x0[k]), s01.Plus(a1, x0[k]), s02.Plus(a2, x0[k]));
            (s10, s11, s12) = (s10.Plus(a0, x1[k]), s11.Plus(a1, x1[k]), s12.Plus(a2, x1[k]));
            (s20, s21, s22) = (s20.Plus(a0, x2[k]), s21.Plus(a1, x2[k]), s22.Plus(a2, x2[k]));
            (s30, s31, s32) = (s30.Plus(a0, x3[k]), s31.Plus(a1, x3[k]), s32.Plus(a2, x3[k]));
        }
        (t0[0], t0[1], t0[2]) = (s00, s01, s02);
        (t1[0], t1[1], t1[2]) = (s10, s11, s12);
        (t2[0], t2[1], t2[2]) = (s20, s21, s22);
        (t3[0], t3[1], t3[2]) = (s30, s31, s32);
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

    private readonly struct Wide(Vector512<double> rows) : IRegister<Wide>
    {
        private readonly Vector512<double> _rows = rows;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Wide Plus(Wide features, double parameter) =>
            new(Avx512F.FusedMultiplyAdd(features._rows, Vector512.Create(parameter), _rows));
    }

    private readonly struct Usual(Vector<double> rows) : IRegister<Usual>
    {
        private readonly Vector<double> _rows = rows;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Usual Plus(Usual features, double parameter) =>
            new(Vector.FusedMultiplyAdd(features._rows, Vector.Create(parameter), _rows));
    }
}
