using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Gossip.Sdp.Algebra;

/// <summary>
/// C ← C + α A B for dense matrices, in the manner of Goto and van de Geijn (ACM TOMS 34, 2008): panels of A and B are
/// packed so that an 8 × 24 tile of C stays in registers. The sums are formed in the same order whatever the machine.
/// </summary>
internal static unsafe class MatrixMultiply
{
    private const int TileRows = TileKernel.Rows, TileColumns = TileKernel.Columns, Depth = 256, PanelRows = 192, PanelColumns = 1536;

    /// <summary>Multiplications from which on a product is shared among the cores.</summary>
    private const double Large = 2e7;

    /// <summary>
    /// Adds α A B to C, whose columns must be contiguous. With <paramref name="lower"/> only tiles that meet the lower
    /// triangle of C are formed; what lies above the diagonal is then undefined.
    /// </summary>
    public static void Add(double alpha, Block a, Block b, Block c, bool lower = false)
    {
        int cores = Environment.ProcessorCount;
        if (cores == 1 || (double)c.Rows * c.Columns * a.Columns < Large) AddPart(alpha, a, b, c, lower ? 0 : c.Columns);
        else if (lower || c.Rows >= c.Columns) Parallel.For(0, cores, part =>
        {
            (int from, int to) = (Cut(c.Rows, TileRows, part), Cut(c.Rows, TileRows, part + 1));
            int width = lower ? Math.Min(to, c.Columns) : c.Columns;
            AddPart(alpha, a.Part(from, 0, to - from, a.Columns), b, c.Part(from, 0, to - from, width), lower ? from : width);
        });
        else Parallel.For(0, cores, part =>
        {
            (int from, int to) = (Cut(c.Columns, TileColumns, part), Cut(c.Columns, TileColumns, part + 1));
            AddPart(alpha, a, b.Part(0, from, b.Rows, to - from), c.Part(0, from, c.Rows, to - from), c.Columns);
        });

        // parts of equal area
        int Cut(int size, int step, int part) => Math.Min(size, Up((int)(size * Math.Pow((double)part / cores, lower ? 0.5 : 1)), step));
    }

    /// <summary>On one core; row i of C is needed up to column i + <paramref name="reach"/>.</summary>
    private static void AddPart(double alpha, Block a, Block b, Block c, int reach)
    {
        (int rows, int columns, int depth) = (c.Rows, c.Columns, a.Columns);
        if (rows == 0 || columns == 0 || depth == 0) return;
        int panelRows = Math.Min(PanelRows, Up(rows, TileRows)), panelColumns = Math.Min(PanelColumns, Up(columns, TileColumns));
        int kMost = Math.Min(Depth, depth);
        nuint bytes = (nuint)(panelRows * kMost + panelColumns * kMost + TileRows * TileColumns) * sizeof(double);
        double* packedA = Workspace.Get(bytes), packedB = packedA + panelRows * kMost, tile = packedB + panelColumns * kMost;
        for (int j0 = 0; j0 < columns; j0 += PanelColumns)
        {
            int width = Math.Min(PanelColumns, columns - j0);
            for (int k0 = 0; k0 < depth; k0 += Depth)
            {
                int k = Math.Min(Depth, depth - k0);
                Pack(b.Part(k0, j0, k, width).T, packedB, TileColumns, 1);
                for (int i0 = Math.Max(0, j0 - reach) / PanelRows * PanelRows; i0 < rows; i0 += PanelRows)
                {
                    int height = Math.Min(PanelRows, rows - i0);
                    Pack(a.Part(i0, k0, height, k), packedA, TileRows, alpha);
                    for (int j = 0; j < width; j += TileColumns)
                        for (int i = 0; i < height; i += TileRows)
                        {
                            if (i0 + i + TileRows + reach <= j0 + j) continue;
                            Tile(k, packedA + i * k, packedB + j * k, tile, c.Part(i0 + i, j0 + j,
                                Math.Min(TileRows, height - i), Math.Min(TileColumns, width - j)));
                        }
                }
            }
        }
    }

    private static int Up(int size, int step) => (size + step - 1) / step * step;

    /// <summary>Writes strips of <paramref name="strip"/> rows, each column after column, padded with zero rows.</summary>
    private static void Pack(Block from, double* to, int strip, double factor)
    {
        for (int i0 = 0; i0 < from.Rows; i0 += strip, to += (nint)strip * from.Columns)
        {
            int height = Math.Min(strip, from.Rows - i0);
            double* start = from.P + i0 * from.RowStep;
            if (from.RowStep == 1 && height == strip)
            {
                Vector512<double> f = Vector512.Create(factor);
                for (int k = 0; k < from.Columns; k++)
                    for (int i = 0; i < strip; i += 8)
                        (Vector512.Load(start + k * from.ColumnStep + i) * f).Store(to + k * strip + i);
                continue;
            }
            for (int i = 0; i < strip; i++)
            {
                double* row = start + i * from.RowStep;
                if (i >= height) for (int k = 0; k < from.Columns; k++) to[k * strip + i] = 0;
                else for (int k = 0; k < from.Columns; k++) to[k * strip + i] = factor * row[k * from.ColumnStep];
            }
        }
    }

    private static void Tile(int k, double* a, double* b, double* tile, Block c)
    {
        if (c.Rows == TileRows && c.Columns == TileColumns)
        {
            TileKernel.Add(k, a, b, c.P, c.RowStep);
            return;
        }
        new Span<double>(tile, TileRows * TileColumns).Clear();
        TileKernel.Add(k, a, b, tile, TileColumns);
        for (int i = 0; i < c.Rows; i++)
            for (int j = 0; j < c.Columns; j++) c.P[i * c.RowStep + j] += tile[i * TileColumns + j];
    }

    /// <summary>A thread's scratch memory for packed panels, kept between products.</summary>
    private static class Workspace
    {
        [ThreadStatic] private static double[]? _scratch;

        public static double* Get(nuint bytes)
        {
            int length = (int)(bytes / sizeof(double)) + 8;
            if (_scratch is null || _scratch.Length < length) _scratch = GC.AllocateUninitializedArray<double>(length, pinned: true);
            return (double*)(((nint)Marshal.UnsafeAddrOfPinnedArrayElement(_scratch, 0) + 63) & ~(nint)63);
        }
    }
}
