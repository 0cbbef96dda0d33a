using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Gossip.Sdp.Algebra;

/// <summary>The innermost loop of <see cref="MatrixMultiply"/>. Registers of either width form the same sums in the same order.</summary>
internal static unsafe class TileKernel
{
    public const int Rows = 8, Columns = 24;

    /// <summary>Adds the product of two packed strips of depth k to a tile of C, whose rows lie <paramref name="step"/> apart.</summary>
    public static void Add(int k, double* a, double* b, double* c, nint step)
    {
        if (System.Runtime.Intrinsics.X86.Avx512F.IsSupported)
        {
            Wide(k, a, b, c, step);
            return;
        }
        for (int j = 0; j < Columns; j += 12)
            for (int i = 0; i < Rows; i += 4) Narrow(k, a + i, b + j, c + i * step + j, step);
    }

    /// <summary>A quarter of the tile, 4 × 12, which fits into sixteen registers of 256 bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Narrow(int k, double* a, double* b, double* c, nint step)
    {
        Vector256<double> c00 = default, c01 = default, c02 = default, c10 = default, c11 = default, c12 = default;
        Vector256<double> c20 = default, c21 = default, c22 = default, c30 = default, c31 = default, c32 = default;
        for (; k > 0; k--, a += Rows, b += Columns)
        {
            Vector256<double> b0 = Vector256.Load(b), b1 = Vector256.Load(b + 4), b2 = Vector256.Load(b + 8);
            Vector256<double> x = Vector256.Create(a[0]);
            c00 = Vector256.FusedMultiplyAdd(x, b0, c00);
            c01 = Vector256.FusedMultiplyAdd(x, b1, c01);
            c02 = Vector256.FusedMultiplyAdd(x, b2, c02);
            x = Vector256.Create(a[1]);
            c10 = Vector256.FusedMultiplyAdd(x, b0, c10);
            c11 = Vector256.FusedMultiplyAdd(x, b1, c11);
            c12 = Vector256.FusedMultiplyAdd(x, b2, c12);
            x = Vector256.Create(a[2]);
            c20 = Vector256.FusedMultiplyAdd(x, b0, c20);
            c21 = Vector256.FusedMultiplyAdd(x, b1, c21);
            c22 = Vector256.FusedMultiplyAdd(x, b2, c22);
            x = Vector256.Create(a[3]);
            c30 = Vector256.FusedMultiplyAdd(x, b0, c30);
            c31 = Vector256.FusedMultiplyAdd(x, b1, c31);
            c32 = Vector256.FusedMultiplyAdd(x, b2, c32);
        }
        AddRow(c, c00, c01, c02);
        AddRow(c + step, c10, c11, c12);
        AddRow(c + 2 * step, c20, c21, c22);
        AddRow(c + 3 * step, c30, c31, c32);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Wide(int k, double* a, double* b, double* c, nint step)
    {
        Vector512<double> c00 = default, c01 = default, c02 = default, c10 = default, c11 = default, c12 = default;
        Vector512<double> c20 = default, c21 = default, c22 = default, c30 = default, c31 = default, c32 = default;
        Vector512<double> c40 = default, c41 = default, c42 = default, c50 = default, c51 = default, c52 = default;
        Vector512<double> c60 = default, c61 = default, c62 = default, c70 = default, c71 = default, c72 = default;
        for (; k > 0; k--, a += Rows, b += Columns)
        {
            Vector512<double> b0 = Vector512.Load(b), b1 = Vector512.Load(b + 8), b2 = Vector512.Load(b + 16);
            Vector512<double> x = Vector512.Create(a[0]);
            (c00, c01, c02) = (Fma(x, b0, c00), Fma(x, b1, c01), Fma(x, b2, c02));
            x = Vector512.Create(a[1]);
            (c10, c11, c12) = (Fma(x, b0, c10), Fma(x, b1, c11), Fma(x, b2, c12));
            x = Vector512.Create(a[2]);
            (c20, c21, c22) = (Fma(x, b0, c20), Fma(x, b1, c21), Fma(x, b2, c22));
            x = Vector512.Create(a[3]);
            (c30, c31, c32) = (Fma(x, b0, c30), Fma(x, b1, c31), Fma(x, b2, c32));
            x = Vector512.Create(a[4]);
            (c40, c41, c42) = (Fma(x, b0, c40), Fma(x, b1, c41), Fma(x, b2, c42));
            x = Vector512.Create(a[5]);
            (c50, c51, c52) = (Fma(x, b0, c50), Fma(x, b1, c51), Fma(x, b2, c52));
            x = Vector512.Create(a[6]);
            (c60, c61, c62) = (Fma(x, b0, c60), Fma(x, b1, c61), Fma(x, b2, c62));
            x = Vector512.Create(a[7]);
            (c70, c71, c72) = (Fma(x, b0, c70), Fma(x, b1, c71), Fma(x, b2, c72));
        }
        AddRow(c, c00, c01, c02);
        AddRow(c + step, c10, c11, c12);
        AddRow(c + 2 * step, c20, c21, c22);
        AddRow(c + 3 * step, c30, c31, c32);
        AddRow(c + 4 * step, c40, c41, c42);
        AddRow(c + 5 * step, c50, c51, c52);
        AddRow(c + 6 * step, c60, c61, c62);
        AddRow(c + 7 * step, c70, c71, c72);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector512<double> Fma(Vector512<double> x, Vector512<double> y, Vector512<double> z) =>
        Vector512.FusedMultiplyAdd(x, y, z);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void AddRow(double* c, Vector512<double> x, Vector512<double> y, Vector512<double> z)
    {
        (Vector512.Load(c) + x).Store(c);
        (Vector512.Load(c + 8) + y).Store(c + 8);
        (Vector512.Load(c + 16) + z).Store(c + 16);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void AddRow(double* c, Vector256<double> x, Vector256<double> y, Vector256<double> z)
    {
        (Vector256.Load(c) + x).Store(c);
        (Vector256.Load(c + 4) + y).Store(c + 4);
        (Vector256.Load(c + 8) + z).Store(c + 8);
    }
}
