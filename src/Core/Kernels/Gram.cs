using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Gossip.Core.Kernels;

/// <summary>Products of a data matrix with itself.</summary>
internal static unsafe class Gram
{
    /// <summary>The rows that <see cref="AddTriangle"/> multiplies at once.</summary>
    public const int Panel = 256;

    /// <summary>The most rows of <see cref="AddBlock"/>.</summary>
    public const int Block = 64;

    /// <summary>The columns of a panel that stay in the cache while all others meet them.</summary>
    private const int Cached = 16;

    /// <summary>The place of an entry in a lower triangle that is stored row after row.</summary>
    public static int PlaceOf(int row, int column) => row * (row + 1) / 2 + column;

    /// <summary>Adds scale·AᵀA of the first rows of A to a lower triangle.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void AddTriangle(AlignedMatrix a, int rows, double scale, double[] triangle)
    {
        int width = a.Columns;
        AlignedMatrix columns = new(width, Panel, brief: true);
        AlignedMatrix products = new(width, Cached, brief: true);
        double** some = stackalloc double*[Cached];
        for (int first = 0; first < rows; first += Panel)
        {
            int count = Padding.Of(Math.Min(Panel, rows - first));
            Transpose(a, first, Math.Min(Panel, rows - first), columns);
            for (int j = 0; j < width; j += Cached)
            {
                for (int lane = 0; lane < Cached; lane++)
                    some[lane] = columns.Row(Math.Min(j + lane, width));
                RowTiles.Dot(some, Cached, width - j, count, RowTiles.Lines.Of(columns, j), RowTiles.Lines.Of(products, j));
                for (int i = j; i < width; i++)
                {
                    Span<double> line = triangle.AsSpan(PlaceOf(i, j), Math.Min(Cached, i + 1 - j));
                    double* from = products.Row(i);
                    for (int lane = 0; lane < line.Length; lane++)
                        line[lane] += scale * from[lane];
                }
            }
        }
        GC.KeepAlive(columns);
        GC.KeepAlive(products);
    }

    /// <summary>AᵀA, d × d.</summary>
    public static AlignedMatrix OfColumns(AlignedMatrix a)
    {
        var ones = new double[a.Rows];
        Array.Fill(ones, 1);
        return OfColumns(a, ones);
    }

    /// <summary>Σᵣ weightᵣ aᵣaᵣᵀ, d × d.</summary>
    public static AlignedMatrix OfColumns(AlignedMatrix a, ReadOnlySpan<double> weights)
    {
        int d = a.Columns;
        var sum = new AlignedMatrix(d, d, brief: true);
        for (int first = 0; first < a.Rows; first += Block)
            AddBlock(a, first, weights.Slice(first, Math.Min(Block, a.Rows - first)), RowTiles.Lines.Of(sum, 0), isApart: false);
        for (int i = 0; i < d; i++)
            for (int j = 0; j < i; j++)
                sum.Row(j)[i] = sum.Row(i)[j];
        return sum;
    }

    /// <summary>Adds Σᵣ weightᵣ aᵣaᵣᵀ of some rows to a matrix. Only one triangle is meaningful.</summary>
    /// <param name="a">The rows.</param>
    /// <param name="first">The first of those that count.</param>
    /// <param name="weights">A weight for each, at most <see cref="Block"/>.</param>
    /// <param name="sum">The matrix, whose lines are padded.</param>
    /// <param name="isApart">Whether the block is summed before it is added, which loses fewer digits over millions of rows.</param>
    /// <param name="isUpper">Whether the upper triangle is summed. Its products round otherwise.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization), SkipLocalsInit]
    public static void AddBlock(
        AlignedMatrix a, int first, ReadOnlySpan<double> weights, RowTiles.Lines sum, bool isApart, bool isUpper = false)
    {
        const int Lines = ProductTile.Lines;
        const int Columns = ProductTile.Columns;
        // Some columns of weightᵣaᵣ stay in the first cache while all lines of the matrix meet them.
        double* room = stackalloc double[(Block + 1) * Columns + 8];
        double* panel = (double*)(((nint)room + 63) & -64);
        double* beyond = panel + Block * Columns;
        double* rows = a.Row(first);
        double** left = stackalloc double*[Lines];
        double** to = stackalloc double*[Lines];
        for (int k = 0, d = a.Columns; k < d; k += Columns)
        {
            int columns = Math.Min(Columns, Padding.Of(d) - k);
            for (int lane = 0; lane < columns; lane += 8)
                Weigh(rows + k + lane, a.Stride, weights, panel + lane);
            for (int j = isUpper ? 0 : k; j < (isUpper ? Math.Min(k + columns, d) : d); j += Lines)
            {
                for (int i = 0; i < Lines; i++)
                {
                    left[i] = rows + j + i;
                    to[i] = j + i < d ? sum[j + i] + k : beyond;
                }
                ProductTile.Add(left, a.Stride, new(panel, Columns), weights.Length, columns, to, isApart);
            }
        }
        GC.KeepAlive(a);
    }

    /// <summary>AAᵀ, m × m.</summary>
    public static AlignedMatrix OfRows(AlignedMatrix a)
    {
        var products = new AlignedMatrix(a.Rows, a.Rows, brief: true);
        for (int i = 0; i < a.Rows; i++)
            for (int j = 0; j <= i; j++)
                products.Row(i)[j] = products.Row(j)[i] = Reals.Dot(a[i], a[j]);
        return products;
    }

    /// <summary>y ← y + c·x over the whole registers from one index to another.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void AddScaled(double c, double* x, double* y, int from, int to)
    {
        for (int k = from; k < to; k += 8)
            Vector512.FusedMultiplyAdd(Vector512.Create(c), Vector512.Load(x + k), Vector512.Load(y + k)).Store(y + k);
    }

    /// <summary>Writes eight numbers of each row, times its weight, into a panel.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private static void Weigh(double* row, nint stride, ReadOnlySpan<double> weights, double* panel)
    {
        for (int r = 0; r < weights.Length; r++, row += stride, panel += ProductTile.Columns)
            (Vector512.Load(row) * weights[r]).Store(panel);
    }

    /// <summary>Writes some rows as columns, eight at a time. Zeros fill the last eight.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Transpose(AlignedMatrix a, int first, int count, AlignedMatrix columns)
    {
        double** eight = stackalloc double*[8];
        for (int r = 0; r < count; r += 8)
        {
            for (int lane = 0; lane < 8; lane++)
                eight[lane] = a.Row(r + lane < count ? first + r + lane : a.Rows);
            for (int i = 0; i < a.Columns; i++)
            {
                double* to = columns.Row(i) + r;
                for (int lane = 0; lane < 8; lane++)
                    to[lane] = eight[lane][i];
            }
        }
        GC.KeepAlive(a);
    }
}
