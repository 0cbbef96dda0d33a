using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Losses;

/// <summary>The whitening by the whole Gram matrix, which removes all correlations of the columns.</summary>
internal sealed unsafe class FullWhitening : Whitening
{
    /// <summary>The widest table. Its matrix takes 134 MB.</summary>
    public const int MostColumns = 4096;

    /// <summary>If a column has no digits of its own, this fraction of a diagonal entry is added to all.</summary>
    private const double Ridge = 1e-9;

    /// <summary>A ridge of more than so many times its own diagonal entry would keep a column from moving.</summary>
    private const double MostRidge = 100;

    /// <summary>The outputs that are turned at once, so that a row of S comes from memory once for all of them.</summary>
    private const int Tile = 32;

    /// <summary>S, a lower triangle.</summary>
    private readonly AlignedMatrix _s;

    /// <summary>S⁻¹, row after row. A device turns all outputs by one product with it.</summary>
    private readonly Lazy<double[]> _inverse;

    /// <param name="gram">The lower triangle of G, row after row.</param>
    /// <param name="curvature">c, a typical second derivative of a row's loss.</param>
    /// <param name="model">The shape and the penalty of the model.</param>
    /// <param name="seeksShortest">
    /// Whether all columns get the ridge of the largest, so that the run finds the shortest of the optima. That slows the small columns.
    /// </param>
    public FullWhitening(double[] gram, double curvature, WhitenedModel model, bool seeksShortest = true)
        : base(model)
    {
        _s = new(Width, Width);
        _inverse = new(Invert);
        double largest = Enumerable.Range(0, Width).Max(DiagonalAt);
        Dependent = Factor(fraction: 0);
        if (IsWhole)
            Cancellation = Enumerable.Range(0, Width).Max(i => Math.Sqrt(DiagonalAt(i)) * _s[i][i]);
        else
            Factor(Ridge);

        double DiagonalAt(int i) => curvature * gram[Gram.PlaceOf(i, i)] + model.Penalties[i];

        // Returns the first column without digits of its own, at which it stops; null for none.
        int? Factor(double fraction)
        {
            double[] column = new double[_s.Stride];
            for (int i = 0; i < Width; i++)
            {
                for (int j = 0; j < i; j++)
                    column[j] = curvature * gram[Gram.PlaceOf(i, j)];
                // An empty column has no gradient, so any scale serves it.
                double diagonal = DiagonalAt(i) == 0 ? 1 : DiagonalAt(i);
                double ridge = Math.Min(fraction * (seeksShortest ? largest : diagonal), MostRidge * diagonal);
                double rest = AddRow(i, column, diagonal + ridge, ridge);
                if (ridge == 0 && !(rest > Rounding * diagonal))
                    return i;
            }
            return null;
        }
    }

    /// <summary>A device that turns the vectors; null for the host.</summary>
    public IGradientsOnDevice? Device { get; set; }

    public override bool IsWhole => Dependent is null;

    /// <summary>The lower triangle of Σ w·AᵀA/rows over some nodes, where w is a node's weight.</summary>
    public static double[] GramOf(IReadOnlyList<IRowHessians> nodes)
    {
        double[] gram = new double[Gram.PlaceOf(nodes[0].Width, 0)];
        foreach (IRowHessians node in nodes)
        {
            double scale = WeightedRows.Split(node).Weight / node.Rows;
            if (node.Features is { } dense)
                Gram.AddTriangle(dense, dense.Rows, scale, gram);
            else
                AddSparse(node, scale, gram);
        }
        return gram;
    }

    /// <summary>
    /// Whether the matrix of some nodes' sparse rows is so cheap that a run hardly notices it, even if their columns are not correlated.
    /// A step with it then takes at most half the multiplications of a node's gradient, and making it those of 16 pooled gradients.
    /// </summary>
    public static bool IsCheap(double rows, double width, double entries, int nodes)
    {
        double products = entries * entries / rows / 2;
        return width * width <= entries / nodes && products + Math.Pow(width, 3) / 3 <= 32 * entries;
    }

    /// <summary>S, row after row.</summary>
    public double[] ToArray()
    {
        double[] all = new double[Width * Width];
        for (int i = 0; i < Width; i++)
            _s[i].CopyTo(all.AsSpan(i * Width));
        return all;
    }

    public override void Precondition(Span<double> g) => Precondition(g, Outputs);

    public override void Turn(Span<double> x)
    {
        if (Device?.TryMultiply(x[..(Outputs * Width)], _inverse, Width) != true)
            Substitute(x, Outputs);
    }

    protected override double StepOf(int column) => _s[column][column];

    protected override void PreconditionOutput(Span<double> g) => Precondition(g, outputs: 1);

    private static void AddSparse(IRowHessians node, double scale, double[] gram)
    {
        SparseRows rows = SparseRowsOf(node)!;
        for (int r = 0; r < rows.Rows; r++)
        {
            ReadOnlySpan<int> columns = rows.ColumnsOf(r);
            ReadOnlySpan<double> values = rows.ValuesOf(r);
            for (int i = 0; i < columns.Length; i++)
            for (int j = 0; j <= i; j++)
                gram[Gram.PlaceOf(columns[i], columns[j])] += scale * values[i] * values[j];
        }
    }

    private double[] Invert()
    {
        double[] rows = new double[Width * Width];
        for (int i = 0; i < Width; i++)
            rows[i * Width + i] = 1;
        Substitute(rows, Width);
        return rows;
    }

    /// <summary>Solves Sᵀu = x in place for so many vectors.</summary>
    private void Substitute(Span<double> x, int vectors)
    {
        fixed (double* room = new double[Math.Min(Tile, vectors) * _s.Stride])
            for (int first = 0; first < vectors; first += Tile)
                Substitute(x.Slice(first * Width, Math.Min(Tile, vectors - first) * Width), room);
    }

    private void Precondition(Span<double> g, int outputs)
    {
        int stride = _s.Stride;
        double[] room = ArrayPool<double>.Shared.Rent(2 * outputs * stride + 8);
        room.AsSpan(0, 2 * outputs * stride + 8).Clear();
        fixed (double* start = room)
        {
            // A register that straddles two lines of the cache costs twice.
            double* from = (double*)(((nint)start + 63) & -64);
            for (int k = 0; k < outputs; k++)
                g.Slice(k * Width, Width).CopyTo(new(from + k * stride, Width));
            AddProducts(Width, outputs, from, from + outputs * stride);
            for (int k = 0; k < outputs; k++)
                new Span<double>(from + (outputs + k) * stride, Width).CopyTo(g[(k * Width)..]);
        }
        ArrayPool<double>.Shared.Return(room);
    }

    /// <summary>Row i of S is the unit vector less its projection on the earlier rows, with the length 1 under M.</summary>
    /// <returns>What the earlier columns leave of the diagonal entry.</returns>
    private double AddRow(int i, double[] column, double diagonal, double least)
    {
        _s[i].Clear();
        double* row = _s.Row(i);
        double rest;
        fixed (double* m = column)
        {
            AddProducts(i, 1, m, row);
            rest = diagonal - Reals.Dot(new(m, Padding.Of(i)), new(row, Padding.Of(i)));
        }
        row[i] = -1;
        double scale = -1 / Math.Sqrt(Math.Max(rest, least));
        foreach (ref double entry in _s[i])
            entry *= scale;
        return rest;
    }

    /// <summary>
    /// Solves Sᵀu = x in place for some outputs, by back substitution with eight rows at a time. The room has a stride for each.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Substitute(Span<double> x, double* room)
    {
        int outputs = x.Length / Width;
        for (int k = 0; k < outputs; k++)
            x.Slice(k * Width, Width).CopyTo(new(room + k * _s.Stride, Width));
        double** eight = stackalloc double*[8];
        double* u = stackalloc double[8];
        for (int first = (Width - 1) / 8 * 8; first >= 0; first -= 8)
        {
            int count = Math.Min(8, Width - first);
            PointAtRows(eight, first, Width);
            for (int k = 0; k < outputs; k++)
            {
                double* rest = room + k * _s.Stride;
                Vector512<double> corner = Vector512.Load(rest + first);
                Vector512<double>.Zero.Store(u);
                for (int lane = count - 1; lane >= 0; lane--)
                {
                    u[lane] = corner[lane] / eight[lane][first + lane];
                    corner -= u[lane] * Vector512.Load(eight[lane] + first);
                }
                new Span<double>(u, count).CopyTo(x[(k * Width + first)..]);
                EightRows.Add(eight, -Vector512.Load(u), rest, first);
            }
        }
        GC.KeepAlive(this);
    }

    /// <summary>to ← to + SᵀS·from, with the first rows of S, for some vectors that lie a stride apart.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddProducts(int rows, int vectors, double* from, double* to)
    {
        int most = vectors == 1 ? 8 : Tile;
        double** some = stackalloc double*[Tile];
        double[] room = ArrayPool<double>.Shared.Rent(vectors * most);
        fixed (double* u = room)
        {
            for (int first = 0; first < rows; first += most)
            {
                int count = Math.Min(most, Padding.Of(rows - first));
                for (int r = 0; r < count; r += 8)
                    PointAtRows(some + r, first + r, rows);
                RowTiles.Dot(some, count, vectors, first + count, new(from, _s.Stride), new(u, most));
                RowTiles.Add(some, count, vectors, first + count, new(u, most), new(to, _s.Stride));
            }
        }
        ArrayPool<double>.Shared.Return(room);
        GC.KeepAlive(this);
    }

    /// <summary>Points at eight rows of S. Those from <paramref name="end"/> on are the matrix's spare row of zeros.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void PointAtRows(double** eight, int first, int end)
    {
        for (int lane = 0; lane < 8; lane++)
            eight[lane] = _s.Row(first + lane < end ? first + lane : Width);
    }
}
