using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using Gossip.Core.Kernels;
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

    private readonly Table _table;
    private readonly (int From, int To, int Length)[] _runs;
    private readonly AlignedMatrix _a;

    /// <summary>Room for a row of a table that stays in its file, and in float32; null for other tables.</summary>
    private readonly double[]? _prepared;
    private int _first = -1;

    public DenseDesign(Table table, int[] columns)
    {
        (Rows, Width, Stride) = (table.Rows, columns.Length, (columns.Length + Pair - 1) & -Pair);
        (_table, _runs, _a) = (table, RunsOf(columns), new(Block, Stride));
        if (table.InFile is null)
            table.Widen();
        else
            _prepared = new double[table.Width];
    }

    public override int Rows { get; }

    public override int Width { get; }

    public override int Stride { get; }

    /// <summary>A row may begin anywhere in a line of the cache. Its address is only a hint, so the table may move.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public override void Prefetch(int row)
    {
        if (!Sse.IsSupported || _prepared is not null)
            return;
        double* start = (double*)Unsafe.AsPointer(ref MemoryMarshal.GetReference(_table.Row(row)));
        for (int k = 0, reach = Math.Min(_table.Width + 7, NumbersAhead); k < reach; k += 8)
            Sse.Prefetch1(start + k);
    }

    public override void CopyRow(int row, Span<double> features)
    {
        ReadOnlySpan<double> all = RowOf(row);
        foreach ((int from, int to, int length) in _runs)
            all.Slice(from, length).CopyTo(features[to..]);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Predict(int first, int outputs, ReadOnlySpan<double> x, Span<double> t)
    {
        Fetch(first);
        double** rows = stackalloc double*[Block];
        for (int r = 0; r < Block; r += 8)
            Point(rows + r, r);
        fixed (
            double* from = x,
                to = t
        )
        {
            RowTiles.Dot(rows, Block, Room(outputs), Stride, new(from, Stride), new(to, Block));
        }
        GC.KeepAlive(this);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void AddRows(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums)
    {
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

    /// <summary>The stretches of consecutive columns, each with its place in the table and in the design.</summary>
    private static (int From, int To, int Length)[] RunsOf(int[] columns)
    {
        List<(int From, int To, int Length)> runs = [];
        for (int start = 0, end = 1; end <= columns.Length; end++)
        {
            if (end < columns.Length && columns[end] == columns[end - 1] + 1)
                continue;
            runs.Add((columns[start], start, end - start));
            start = end;
        }
        return [.. runs];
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
            ReadOnlySpan<double> row = RowOf(first + r);
            foreach ((int from, int to, int length) in _runs)
                Copy(row.Slice(from, length), _a.Pointer + r * _a.Stride + to);
        }
        for (int r = count; r < Block; r++)
            _a[r].Clear();
    }

    /// <summary>The features of a row, which are valid until the next is asked for.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<double> RowOf(int row)
    {
        if (_prepared is null)
            return _table.Row(row);
        _table.CopyRow(row, _prepared);
        return _prepared;
    }

    /// <summary>A call for each short row would cost more than the copy.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Copy(ReadOnlySpan<double> from, double* to)
    {
        int k = 0;
        for (; k + 8 <= from.Length; k += 8)
            LoadUnsafe(in from[k]).Store(to + k);
        for (; k < from.Length; k++)
            to[k] = from[k];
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
