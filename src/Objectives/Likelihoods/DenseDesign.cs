using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using Gossip.Objectives.Kernels;
using static System.Runtime.Intrinsics.Vector512;

namespace Gossip.Objectives.Likelihoods;

/// <summary>
/// Rows with all their numbers. They stay in their table, from which one block at a time is fetched into the cache. There, zeros pad them
/// to a whole block and to pairs of registers, so that no kernel has a remainder. One thread uses a design at a time.
/// </summary>
internal sealed unsafe class DenseDesign : Design
{
    private const int Pair = 16;

    /// <summary>The rows of a node are scattered, so the beginning of each is asked for some rows before its turn.</summary>
    private const int RowsAhead = 8,
        NumbersAhead = 128;

    private readonly Table _table;
    private readonly (int From, int To, int Length)[] _runs;
    private readonly AlignedMatrix _a;

    /// <summary>Room for a row of a table that stays in its file, and in float32; null for other tables.</summary>
    private readonly double[]? _prepared;
    private int _first = -1;

    /// <summary>Where the rows of the block after <see cref="_first"/> begin. They are only hints, so it does no harm if the table moves.</summary>
    private readonly nint[] _next = new nint[Block];

    /// <summary>The numbers of each of these rows that <see cref="AddGram"/> has asked for.</summary>
    private int _prefetched;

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

    /// <summary>How many numbers of a row are asked for. It may begin anywhere in a line of the cache.</summary>
    private int Reach => Math.Min(_table.Width + 7, NumbersAhead);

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

    [MethodImpl(MethodImplOptions.AggressiveOptimization), SkipLocalsInit]
    public override void AddGram(int first, ReadOnlySpan<double> c, Span<double> gram)
    {
        Fetch(first);
        // Sixteen columns of cᵣaᵣ stay in the first cache while all lines of the matrix meet them.
        double* room = stackalloc double[Block * Pair + 8];
        double* panel = (double*)(((nint)room + 63) & -64);
        double* a = _a.Pointer;
        for (int r = 0; _prefetched == 0 && r < Block; r++)
            _next[r] = (nint)StartOf(Math.Min(first + Block + r, Rows - 1));
        fixed (nint* next = _next)
        fixed (double* to = gram)
        {
            for (int k = 0; k < Stride; k += Pair)
            {
                for (int r = 0; r < Block; r++)
                {
                    (Load(a + r * _a.Stride + k) * c[r]).Store(panel + r * Pair);
                    (Load(a + r * _a.Stride + k + 8) * c[r]).Store(panel + r * Pair + 8);
                }
                // A tile waits for no memory, so meanwhile it asks for one line of the cache of each row of the next block.
                for (int i = 0; i < Math.Min(k + Pair, Width); i += 8)
                {
                    AddGramTile(a + i, panel, to + i * Stride + k, (double**)next, Math.Min(_prefetched, Reach - 1));
                    _prefetched = Math.Min(_prefetched + 8, Reach);
                }
            }
        }
        GC.KeepAlive(this);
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
        bool isPrefetched = first == _first + Block && _prefetched == Reach;
        (_first, _prefetched) = (first, 0);
        int count = CountFrom(first);
        for (int r = 0; r < count; r++)
        {
            if (Sse.IsSupported && !isPrefetched && first + r + RowsAhead < Rows)
                Prefetch(StartOf(first + r + RowsAhead));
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

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double* StartOf(int row) =>
        _prepared is null ? (double*)Unsafe.AsPointer(ref MemoryMarshal.GetReference(_table.Row(row))) : _a.Pointer;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Prefetch(double* row)
    {
        for (int k = 0, reach = Reach; k < reach; k += 8)
            Sse.Prefetch1(row + k);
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

    /// <summary>toⱼ ← toⱼ + Σᵣ aᵣⱼ·panelᵣ, for eight lines j of sixteen numbers, over the rows of a block.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddGramTile(double* a, double* panel, double* to, double** next, nint ahead)
    {
        (nint down, nint across) = (_a.Stride, Stride);
        (Vector512<double> left0, Vector512<double> right0) = (default, default);
        (Vector512<double> left1, Vector512<double> right1) = (default, default);
        (Vector512<double> left2, Vector512<double> right2) = (default, default);
        (Vector512<double> left3, Vector512<double> right3) = (default, default);
        (Vector512<double> left4, Vector512<double> right4) = (default, default);
        (Vector512<double> left5, Vector512<double> right5) = (default, default);
        (Vector512<double> left6, Vector512<double> right6) = (default, default);
        (Vector512<double> left7, Vector512<double> right7) = (default, default);
        for (double* end = panel + Block * Pair; panel < end; panel += Pair, a += down)
        {
            if (Sse.IsSupported)
                Sse.Prefetch1(*next++ + ahead);
            Vector512<double> left = Load(panel);
            Vector512<double> right = Load(panel + 8);
            AddProducts(a[0], left, right, ref left0, ref right0);
            AddProducts(a[1], left, right, ref left1, ref right1);
            AddProducts(a[2], left, right, ref left2, ref right2);
            AddProducts(a[3], left, right, ref left3, ref right3);
            AddProducts(a[4], left, right, ref left4, ref right4);
            AddProducts(a[5], left, right, ref left5, ref right5);
            AddProducts(a[6], left, right, ref left6, ref right6);
            AddProducts(a[7], left, right, ref left7, ref right7);
        }
        AddPair(left0, right0, to);
        AddPair(left1, right1, to + across);
        AddPair(left2, right2, to + 2 * across);
        AddPair(left3, right3, to + 3 * across);
        AddPair(left4, right4, to + 4 * across);
        AddPair(left5, right5, to + 5 * across);
        AddPair(left6, right6, to + 6 * across);
        AddPair(left7, right7, to + 7 * across);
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
        (nint down, nint across) = (_a.Stride, Stride);
        (Vector512<double> left0, Vector512<double> right0) = (default, default);
        (Vector512<double> left1, Vector512<double> right1) = (default, default);
        (Vector512<double> left2, Vector512<double> right2) = (default, default);
        (Vector512<double> left3, Vector512<double> right3) = (default, default);
        for (double* end = c + Block; c < end; c++, a += down)
        {
            Vector512<double> left = Load(a);
            Vector512<double> right = Load(a + 8);
            AddProducts(c[0], left, right, ref left0, ref right0);
            AddProducts(c[Block], left, right, ref left1, ref right1);
            AddProducts(c[2 * Block], left, right, ref left2, ref right2);
            AddProducts(c[3 * Block], left, right, ref left3, ref right3);
        }
        AddPair(left0, right0, to);
        AddPair(left1, right1, to + across);
        AddPair(left2, right2, to + 2 * across);
        AddPair(left3, right3, to + 3 * across);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void AddProducts(
        double c,
        Vector512<double> left,
        Vector512<double> right,
        ref Vector512<double> toLeft,
        ref Vector512<double> toRight
    )
    {
        Vector512<double> factor = Create(c);
        toLeft = FusedMultiplyAdd(left, factor, toLeft);
        toRight = FusedMultiplyAdd(right, factor, toRight);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void AddPair(Vector512<double> left, Vector512<double> right, double* to)
    {
        (Load(to) + left).Store(to);
        (Load(to + 8) + right).Store(to + 8);
    }
}
