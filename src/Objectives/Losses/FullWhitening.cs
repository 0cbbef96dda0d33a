using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Losses;

/// <summary>The whitening by the whole Gram matrix, which removes all correlations of the columns.</summary>
internal sealed unsafe class FullWhitening : Whitening
{
    /// <summary>The widest table. Its matrix takes 134 MB.</summary>
    public const int MostColumns = 4096;

    /// <summary>If a column has no digits of its own, this fraction of a diagonal entry is added to all.</summary>
    private const double Ridge = 1e-9;

    /// <summary>The rows that are multiplied at once.</summary>
    private const int Panel = 256;

    /// <summary>The numbers of a file that go to a device at once.</summary>
    private const int StretchNumbers = 1 << 21;

    /// <summary>The outputs that are turned at once, so that a row of S comes from memory once for all of them.</summary>
    private const int Tile = 32;

    /// <summary>S, a lower triangle.</summary>
    private readonly AlignedMatrix _s;

    /// <param name="gram">The lower triangle of G, row after row.</param>
    /// <param name="curvature">c, a typical second derivative of a row's loss.</param>
    /// <param name="model">The shape and the penalty of the model.</param>
    /// <param name="skipsEmpty">Whether a column of zeros without a penalty is left alone. Else it needs the ridge.</param>
    /// <param name="seeksShortest">
    /// Whether all columns get the ridge of the largest, so that the run finds the shortest of the optima. That slows the small columns.
    /// </param>
    public FullWhitening(double[] gram, double curvature, WhitenedModel model, bool skipsEmpty = true, bool seeksShortest = true)
        : base(model)
    {
        _s = new(Width, Width);
        double largest = Enumerable.Range(0, Width).Max(DiagonalAt);
        Dependent = Factor(fraction: 0);
        if (IsWhole)
            Cancellation = Enumerable.Range(0, Width).Max(i => Math.Sqrt(DiagonalAt(i)) * _s[i][i]);
        else
            Factor(Ridge);

        double DiagonalAt(int i) => curvature * gram[PlaceOf(i, i)] + model.Penalties[i];

        // Returns the first column without digits of its own, at which it stops; null for none.
        int? Factor(double fraction)
        {
            double[] column = new double[_s.Stride];
            for (int i = 0; i < Width; i++)
            {
                for (int j = 0; j < i; j++)
                    column[j] = curvature * gram[PlaceOf(i, j)];
                // An empty column has no gradient, so any scale serves it.
                double diagonal = skipsEmpty && DiagonalAt(i) == 0 ? 1 : DiagonalAt(i);
                double ridge = fraction * (seeksShortest ? largest : diagonal);
                double rest = AddRow(i, column, diagonal + ridge, ridge);
                if (ridge == 0 && !(rest > Rounding * diagonal))
                    return i;
            }
            return null;
        }
    }

    /// <summary>AᵀA of some rows A, both row after row; null where the CPU must sum it.</summary>
    public delegate double[]? GramOnDevice(ReadOnlySpan<double> a, int width);

    public override bool IsWhole => Dependent is null;

    /// <summary>The lower triangle of Σ w·AᵀA/rows over some nodes, where w is a node's weight.</summary>
    public static double[] GramOf(IReadOnlyList<IRowHessians> nodes)
    {
        double[] gram = new double[PlaceOf(nodes[0].Width, 0)];
        foreach (IRowHessians node in nodes)
        {
            double scale = WeightedRows.Split(node).Weight / node.Rows;
            if (node.Features is { } dense)
                AddDense(dense, scale, gram);
            else
                AddSparse(node, scale, gram);
        }
        return gram;
    }

    /// <summary>The same of nodes whose rows are in one file. One pass sums them in stretches, on a device if there is one.</summary>
    public static double[] GramOf(IReadOnlyList<Table> nodes, IReadOnlyList<double> weights, GramOnDevice? device)
    {
        (RowsInFile like, int width) = (nodes[0].InFile!, nodes[0].Width);
        double[] roots = new double[like.File.Rows];
        foreach ((Table node, double weight) in nodes.Zip(weights))
        foreach (int row in node.InFile!.Places)
            roots[row] = Math.Sqrt(weight / node.Rows);
        double[] gram = new double[PlaceOf(width, 0)];
        AlignedMatrix stretch = new(Math.Max(Panel, StretchNumbers / width), width, brief: true);
        int count = 0;
        like.File.Visit(Take);
        for (int r = count; r < stretch.Rows; r++)
            stretch[r].Clear();
        AddStretch();
        return gram;

        void Take(int row, ReadOnlySpan<float> numbers)
        {
            if (roots[row] == 0)
                return;
            if (count == stretch.Rows)
                AddStretch();
            Span<double> a = stretch[count++];
            like.Prepare(numbers, a);
            foreach (ref double feature in a)
                feature *= roots[row];
        }

        void AddStretch()
        {
            count = 0;
            if (device?.Invoke(new(stretch.Pointer, stretch.Rows * stretch.Stride), stretch.Stride) is not { } square)
                AddDense(stretch, scale: 1, gram);
            else
                for (int i = 0; i < width; i++)
                for (int j = 0; j <= i; j++)
                    gram[PlaceOf(i, j)] += square[i * stretch.Stride + j];
            GC.KeepAlive(stretch);
        }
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
        fixed (double* room = new double[Math.Min(Tile, Outputs) * _s.Stride])
            for (int first = 0; first < Outputs; first += Tile)
                Substitute(x.Slice(first * Width, Math.Min(Tile, Outputs - first) * Width), room);
    }

    protected override double StepOf(int column) => _s[column][column];

    protected override void PreconditionOutput(Span<double> g) => Precondition(g, outputs: 1);

    private static int PlaceOf(int row, int column) => row * (row + 1) / 2 + column;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddDense(AlignedMatrix a, double scale, double[] gram)
    {
        AlignedMatrix columns = new(a.Columns, Panel, brief: true);
        double** eight = stackalloc double*[8];
        for (int first = 0; first < a.Rows; first += Panel)
        {
            int count = Padding.Of(Math.Min(Panel, a.Rows - first));
            for (int r = 0; r < count; r++)
            for (int i = 0; i < a.Columns; i++)
                columns.Row(i)[r] = a.Row(Math.Min(first + r, a.Rows))[i];
            for (int j = 0; j < a.Columns; j += 8)
            {
                for (int lane = 0; lane < 8; lane++)
                    eight[lane] = columns.Row(Math.Min(j + lane, a.Columns));
                for (int i = j; i < a.Columns; i++)
                {
                    Vector512<double> products = EightRows.Dot(eight, columns.Row(i), count);
                    for (int lane = 0; lane < Math.Min(8, i + 1 - j); lane++)
                        gram[PlaceOf(i, j + lane)] += scale * products[lane];
                }
            }
        }
        GC.KeepAlive(columns);
    }

    private static void AddSparse(IRowHessians node, double scale, double[] gram)
    {
        double[] row = new double[node.Width];
        List<int> filled = [];
        for (int r = 0; r < node.Rows; r++)
        {
            node.CopyRow(r, row);
            filled.Clear();
            for (int i = 0; i < row.Length; i++)
            {
                if (row[i] == 0)
                    continue;
                filled.Add(i);
                foreach (int j in filled)
                    gram[PlaceOf(i, j)] += scale * row[i] * row[j];
            }
        }
    }

    private void Precondition(Span<double> g, int outputs)
    {
        int stride = _s.Stride;
        double[] room = ArrayPool<double>.Shared.Rent(2 * outputs * stride);
        room.AsSpan(0, 2 * outputs * stride).Clear();
        for (int k = 0; k < outputs; k++)
            g.Slice(k * Width, Width).CopyTo(room.AsSpan(k * stride));
        fixed (double* from = room)
            AddProducts(Width, outputs, from, from + outputs * stride);
        for (int k = 0; k < outputs; k++)
            room.AsSpan((outputs + k) * stride, Width).CopyTo(g[(k * Width)..]);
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
            rest = diagonal - Lanes.Dot(m, row, Padding.Of(i));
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
        double** eight = stackalloc double*[8];
        for (int first = 0; first < rows; first += 8)
        {
            PointAtRows(eight, first, rows);
            for (int k = 0; k < vectors; k++)
            {
                Vector512<double> u = EightRows.Dot(eight, from + k * _s.Stride, first + 8);
                EightRows.Add(eight, u, to + k * _s.Stride, first + 8);
            }
        }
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
