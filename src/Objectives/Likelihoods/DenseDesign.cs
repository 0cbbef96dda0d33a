using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;
using Gossip.Objectives.Losses;
using static System.Runtime.Intrinsics.Vector512;

namespace Gossip.Objectives.Likelihoods;

/// <summary>
/// Rows with all their numbers. They stay in their table, from which one block at a time is fetched into the cache. There, zeros pad them
/// to a whole block and to pairs of registers, so that no kernel has a remainder. One thread uses a design at a time.
/// </summary>
internal sealed unsafe class DenseDesign : Design
{
    private const int Pair = ProductTile.Columns;

    /// <summary>The rows of a node are scattered, so the beginning of each is asked for some rows before its turn.</summary>
    private const int RowsAhead = 8,
        NumbersAhead = 128;

    /// <summary>A table of more numbers does not stay in the cache, so its passes take as long as its rows take to come.</summary>
    private const long LeastForCells = 1 << 17;

    private readonly Table _table;
    private readonly AlignedMatrix _a;

    /// <summary>The products of one output that need no block; null where the table has none.</summary>
    private readonly CellProducts? _cells;

    /// <summary>The rows; null where they stay in their file.</summary>
    private readonly RowView? _view;
    private readonly ColumnRun[] _runs;

    /// <summary>Room for all features of a row; null where the design has them all.</summary>
    private readonly double[]? _room;
    private int _first = -1;

    public DenseDesign(Table table, int[] columns)
    {
        (Rows, Width, Stride) = (table.Rows, columns.Length, (columns.Length + Pair - 1) & -Pair);
        (_table, _runs, _a) = (table, ColumnRun.Of(columns), new(Block, Stride));
        _view = table.InFile is null ? table.View() : null;
        _room = Width < table.Width ? new double[table.Width] : null;
        if (_room is null && (long)Rows * Width >= LeastForCells && _view?.OfPlainCells is { } standard)
            _cells = new(_view, standard);
    }

    public override int Rows { get; }

    public override int Width { get; }

    public override int Stride { get; }

    /// <summary>A row may begin anywhere in a line of the cache. Its address is only a hint, so the table may move.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public override void Prefetch(int row)
    {
        if (!Sse.IsSupported || _view is null)
            return;
        ReadOnlySpan<double> cells = _view.CellsOf(row);
        double* start = (double*)Unsafe.AsPointer(ref MemoryMarshal.GetReference(cells));
        for (int k = 0, reach = Math.Min(cells.Length + 7, NumbersAhead); k < reach; k += 8)
            Sse.Prefetch1(start + k);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public override void CopyRow(int row, Span<double> features)
    {
        Span<double> all = _room ?? features;
        if (_view is null)
            _table.CopyRow(row, all);
        else
            _view.CopyRow(row, all);
        if (_room is null)
            return;
        foreach (ColumnRun run in _runs)
            run.Copy(all, features);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Predict(int first, int outputs, ReadOnlySpan<double> x, Span<double> t)
    {
        if (outputs == 1 && _cells is not null)
        {
            PredictFromCells(_cells, first, x, t);
            return;
        }
        Fetch(first);
        double** rows = stackalloc double*[Block];
        for (int r = 0; r < Block; r += 8)
            Point(rows + r, r);
        fixed (
            double* from = x,
                to = t
        )
        {
            RowTiles.Dot(rows, Block, Expansion.RoomFor(outputs), Stride, new(from, Stride), new(to, Block));
        }
        GC.KeepAlive(this);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddRows(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums)
    {
        if (outputs == 1 && _cells is not null)
        {
            for (int r = 0, count = CountFrom(first); r < count; r += CellProducts.Rows)
                _cells.AddRows(first + r, c[r..], sums);
            return;
        }
        Fetch(first);
        double** eight = stackalloc double*[8];
        fixed (
            double* from = c,
                to = sums
        )
        {
            for (int r = 0; outputs == 1 && r < Block; r += 8)
            {
                Point(eight, r);
                EightRows.Add(eight, Load(from + r), to, Stride);
            }
            for (int k = 0; outputs > 1 && k < Stride; k += Pair)
            for (int o = 0; o < outputs; o += 4)
                AddTile(_a.Pointer + k, from + o * Block, to + o * Stride + k);
        }
        GC.KeepAlive(this);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddSquares(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums)
    {
        Fetch(first);
        fixed (double* to = sums)
        {
            for (int k = 0; k < Stride; k += Pair)
            for (int o = 0; o < outputs; o += 2)
                AddSquareTile(_a.Pointer + k, c[(o * Block)..], to + o * Stride + k, next: outputs == 1 ? 0 : 1);
        }
        GC.KeepAlive(this);
    }

    public override void AddGram(int first, ReadOnlySpan<double> c, Span<double> gram)
    {
        Fetch(first);
        fixed (double* to = gram)
            Gram.AddBlock(_a, 0, c[..CountFrom(first)], new(to, Stride), isApart: true, isUpper: true);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void PredictFromCells(CellProducts cells, int first, ReadOnlySpan<double> x, Span<double> t)
    {
        for (int r = 0; r < Block; r += CellProducts.Rows)
        {
            for (int next = first + r + RowsAhead, end = Math.Min(Rows, next + CellProducts.Rows); next < end; next++)
                Prefetch(next);
            cells.Predict(first + r, x, t[r..]);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Fetch(int first)
    {
        if (first == _first)
            return;
        _first = first;
        int count = CountFrom(first);
        for (int r = 0; r < count; r++)
        {
            if (first + r + RowsAhead < Rows)
                Prefetch(first + r + RowsAhead);
            CopyRow(first + r, _a[r][..Width]);
        }
        for (int r = count; r < Block; r++)
            _a[r].Clear();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Point(double** eight, int row)
    {
        for (int i = 0; i < 8; i++)
            eight[i] = _a.Row(row + i);
    }

    /// <summary>toₒ ← toₒ + Σᵣ cₒᵣ·aᵣ², for sixteen columns of the outputs 0 and <paramref name="next"/>, which may be the same.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddSquareTile(double* a, ReadOnlySpan<double> c, double* to, int next)
    {
        nint down = _a.Stride;
        double* other = to + next * Stride;
        (Vector512<double> left0, Vector512<double> right0) = (Load(to), Load(to + 8));
        (Vector512<double> left1, Vector512<double> right1) = (Load(other), Load(other + 8));
        for (int r = 0; r < Block; r++, a += down)
        {
            (Vector512<double> left, Vector512<double> right) = (Load(a), Load(a + 8));
            (Vector512<double> first, Vector512<double> second) = (Create(c[r]), Create(c[next * Block + r]));
            (left0, right0) = (FusedMultiplyAdd(left * first, left, left0), FusedMultiplyAdd(right * first, right, right0));
            (left1, right1) = (FusedMultiplyAdd(left * second, left, left1), FusedMultiplyAdd(right * second, right, right1));
        }
        left0.Store(to);
        right0.Store(to + 8);
        left1.Store(other);
        right1.Store(other + 8);
    }

    /// <summary>toₒ ← toₒ + Σᵣ cₒᵣ·aᵣ, for four outputs and sixteen columns, over the rows of a block.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddTile(double* a, double* c, double* to)
    {
        double** left = stackalloc double*[] { c, c + Block, c + 2 * Block, c + 3 * Block };
        double** sums = stackalloc double*[] { to, to + Stride, to + 2 * Stride, to + 3 * Stride };
        ProductTile.Add(left, 1, new(a, _a.Stride), Block, Pair, sums, isApart: true);
    }
}
