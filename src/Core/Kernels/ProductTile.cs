using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Gossip.Core.Kernels;

/// <summary>
/// Four lines of a product of matrices, whose sums stay in eight registers of whichever width the processor has. Each sum takes its
/// products from the first to the last, so the bits do not depend on that width.
/// </summary>
internal static unsafe class ProductTile
{
    public const int Lines = 4;
    public const int Columns = 16;

    private interface IRegister<TSelf>
        where TSelf : unmanaged, IRegister<TSelf>
    {
        /// <summary>this + numbers·factor, rounded once.</summary>
        TSelf Plus(TSelf numbers, double factor);
    }

    /// <summary>toᵢ ← toᵢ + Σₖ leftᵢ[k·step]·rightₖ.</summary>
    /// <param name="left">The factors of each line.</param>
    /// <param name="step">The distance between two factors of a line.</param>
    /// <param name="right">The vectors that are combined.</param>
    /// <param name="depth">The number of these vectors.</param>
    /// <param name="columns">Their length: <see cref="Columns"/>, or half as many.</param>
    /// <param name="to">The sums of each line.</param>
    /// <param name="isApart">Whether the products are summed before they are added, which loses fewer digits over many calls.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Add(double** left, nint step, RowTiles.Lines right, int depth, int columns, double** to, bool isApart = false)
    {
        if (Avx512F.IsSupported && columns == Columns)
            Add<Wide>(left, step, right[0], right.Stride, depth, to, 0, isApart);
        else
            for (int first = 0; first < columns; first += 8)
                Add<Narrow>(left, step, right[0] + first, right.Stride, depth, to, first, isApart);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Add<T>(double** left, nint step, double* vector, nint down, int depth, double** to, int first, bool isApart)
        where T : unmanaged, IRegister<T>
    {
        T zero = default;
        (T s00, T s01, T s10, T s11, T s20, T s21, T s30, T s31) = (zero, zero, zero, zero, zero, zero, zero, zero);
        if (!isApart)
        {
            (s00, s01) = (((T*)(to[0] + first))[0], ((T*)(to[0] + first))[1]);
            (s10, s11) = (((T*)(to[1] + first))[0], ((T*)(to[1] + first))[1]);
            (s20, s21) = (((T*)(to[2] + first))[0], ((T*)(to[2] + first))[1]);
            (s30, s31) = (((T*)(to[3] + first))[0], ((T*)(to[3] + first))[1]);
        }
        double* x0 = left[0];
        double* x1 = left[1];
        double* x2 = left[2];
        double* x3 = left[3];
        for (nint k = 0, end = depth * step; k < end; k += step, vector += down)
        {
            (T a0, T a1) = (((T*)vector)[0], ((T*)vector)[1]);
            (double c0, double c1, double c2, double c3) = (x0[k], x1[k], x2[k], x3[k]);
            (s00, s01) = (s00.Plus(a0, c0), s01.Plus(a1, c0));
            (s10, s11) = (s10.Plus(a0, c1), s11.Plus(a1, c1));
            (s20, s21) = (s20.Plus(a0, c2), s21.Plus(a1, c2));
            (s30, s31) = (s30.Plus(a0, c3), s31.Plus(a1, c3));
        }
        Write(s00, s01, (T*)(to[0] + first), isApart);
        Write(s10, s11, (T*)(to[1] + first), isApart);
        Write(s20, s21, (T*)(to[2] + first), isApart);
        Write(s30, s31, (T*)(to[3] + first), isApart);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Write<T>(T left, T right, T* line, bool adds)
        where T : unmanaged, IRegister<T>
    {
        line[0] = adds ? line[0].Plus(left, 1) : left;
        line[1] = adds ? line[1].Plus(right, 1) : right;
    }

    private readonly struct Wide(Vector512<double> sums) : IRegister<Wide>
    {
        private readonly Vector512<double> _sums = sums;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Wide Plus(Wide numbers, double factor) => new(Vector512.FusedMultiplyAdd(numbers._sums, Vector512.Create(factor), _sums));
    }

    private readonly struct Narrow(Vector256<double> sums) : IRegister<Narrow>
    {
        private readonly Vector256<double> _sums = sums;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Narrow Plus(Narrow numbers, double factor) =>
            new(Vector256.FusedMultiplyAdd(numbers._sums, Vector256.Create(factor), _sums));
    }
}
