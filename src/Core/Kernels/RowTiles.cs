using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using static System.Runtime.Intrinsics.Vector512;

namespace Gossip.Core.Kernels;

/// <summary>
/// The passes of <see cref="EightRows"/> for many rows and outputs at once, with the same bits. Numbers are used several times while
/// they are in a register or in the cache. Counts of rows and lengths are multiples of eight.
/// </summary>
internal static unsafe class RowTiles
{
    /// <summary>The rows for which a model is worth reading once: a multiple of eight, and of three registers.</summary>
    public const int Block = 96;

    /// <summary>The features that stay in the cache while all outputs meet them.</summary>
    public const int Depth = 256;

    /// <summary>The whole rows, or the outputs, that stay in the cache.</summary>
    private const int Cached = 32;

    /// <summary>t_cr = rowᵣ·x_c.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Dot(double** rows, int count, int outputs, int length, Lines x, Lines t)
    {
        int each = Avx512F.IsSupported ? 4 : 2;
        int tiled = Fma.IsSupported ? outputs & -each : 0;
        for (int first = 0; first < count; first += Cached)
        {
            int end = Math.Min(count, first + Cached);
            for (int c = 0; c < tiled; c += each)
            for (int r = first; r < end; r += 4)
            {
                if (Avx512F.IsSupported)
                    DotTile(rows + r, length, x.From(c, 0), t.From(c, r));
                else
                    DotNarrowTile(rows + r, length, x.From(c, 0), t.From(c, r));
            }
            for (int c = tiled; c < outputs; c++)
            for (int r = first; r < end; r += 8)
                EightRows.Dot(rows + r, x[c], length).Store(t[c] + r);
        }
    }

    /// <summary>sum_c ← sum_c + Σᵣ slopes_cr·rowᵣ, for a block of rows.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization), SkipLocalsInit]
    public static void Add(double** rows, int count, int outputs, int length, Lines slopes, Lines sum)
    {
        (int tiled, int pairs) = (Avx512F.IsSupported ? outputs & -4 : 0, length & -16);
        double* room = stackalloc double[16 * count + 8];
        Pair* panel = (Pair*)(((nint)room + 63) & -64);
        for (int start = 0; start < length; start += Depth)
        {
            int end = Math.Min(length, start + Depth);
            for (int first = 0; first < tiled; first += Cached)
            for (int k = start; k < Math.Min(end, pairs); k += 16)
            {
                // Long rows lie on more pages than the processor remembers.
                for (int r = 0; r < count; r++)
                    panel[r] = new(rows[r] + k);
                for (int c = first; c < Math.Min(tiled, first + Cached); c += 4)
                    AddTile(panel, count, slopes.From(c, 0), sum.From(c, k));
            }
            for (int c = 0; c < outputs; c++)
            {
                int rest = c < tiled ? pairs : start;
                if (rest < end)
                    AddColumns(rows, count, rest, end, slopes[c], sum[c]);
            }
        }
    }

    /// <summary>The products of four rows with four outputs' parameters.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void DotTile(double** rows, int length, Lines x, Lines t)
    {
        double* r0 = rows[0];
        double* r1 = rows[1];
        double* r2 = rows[2];
        double* r3 = rows[3];
        double* x0 = x[0];
        double* x1 = x[1];
        double* x2 = x[2];
        double* x3 = x[3];
        Vector512<double> zero = default;
        (Vector512<double> s00, Vector512<double> s01, Vector512<double> s02, Vector512<double> s03) = (zero, zero, zero, zero);
        (Vector512<double> s10, Vector512<double> s11, Vector512<double> s12, Vector512<double> s13) = (zero, zero, zero, zero);
        (Vector512<double> s20, Vector512<double> s21, Vector512<double> s22, Vector512<double> s23) = (zero, zero, zero, zero);
        (Vector512<double> s30, Vector512<double> s31, Vector512<double> s32, Vector512<double> s33) = (zero, zero, zero, zero);
        for (nint k = 0; k < length; k += 8)
        {
            Vector512<double> a0 = Load(r0 + k);
            Vector512<double> a1 = Load(r1 + k);
            Vector512<double> a2 = Load(r2 + k);
            Vector512<double> a3 = Load(r3 + k);
            Vector512<double> v = Load(x0 + k);
            s00 = FusedMultiplyAdd(a0, v, s00);
            s01 = FusedMultiplyAdd(a1, v, s01);
            s02 = FusedMultiplyAdd(a2, v, s02);
            s03 = FusedMultiplyAdd(a3, v, s03);
            v = Load(x1 + k);
            s10 = FusedMultiplyAdd(a0, v, s10);
            s11 = FusedMultiplyAdd(a1, v, s11);
            s12 = FusedMultiplyAdd(a2, v, s12);
            s13 = FusedMultiplyAdd(a3, v, s13);
            v = Load(x2 + k);
            s20 = FusedMultiplyAdd(a0, v, s20);
            s21 = FusedMultiplyAdd(a1, v, s21);
            s22 = FusedMultiplyAdd(a2, v, s22);
            s23 = FusedMultiplyAdd(a3, v, s23);
            v = Load(x3 + k);
            s30 = FusedMultiplyAdd(a0, v, s30);
            s31 = FusedMultiplyAdd(a1, v, s31);
            s32 = FusedMultiplyAdd(a2, v, s32);
            s33 = FusedMultiplyAdd(a3, v, s33);
        }
        Vector512<double> lower = Lanes.Sums(s00, s01, s02, s03, s10, s11, s12, s13);
        Vector512<double> upper = Lanes.Sums(s20, s21, s22, s23, s30, s31, s32, s33);
        lower.GetLower().Store(t[0]);
        lower.GetUpper().Store(t[1]);
        upper.GetLower().Store(t[2]);
        upper.GetUpper().Store(t[3]);
    }

    /// <summary>
    /// The products of four rows with two outputs' parameters. Sixteen registers of four numbers cannot hold all lanes of their sums, so
    /// the lower lanes come first, and then the upper ones.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization), SkipLocalsInit]
    private static void DotNarrowTile(double** rows, int length, Lines x, Lines t)
    {
        double* r0 = rows[0];
        double* r1 = rows[1];
        double* r2 = rows[2];
        double* r3 = rows[3];
        double* x0 = x[0];
        double* x1 = x[1];
        double* lanes = stackalloc double[8 * 8];
        for (nint half = 0; half < 8; half += 4)
        {
            Vector256<double> zero = default;
            (Vector256<double> s00, Vector256<double> s01, Vector256<double> s02, Vector256<double> s03) = (zero, zero, zero, zero);
            (Vector256<double> s10, Vector256<double> s11, Vector256<double> s12, Vector256<double> s13) = (zero, zero, zero, zero);
            for (nint k = half; k < length; k += 8)
            {
                Vector256<double> u = Vector256.Load(x0 + k);
                Vector256<double> v = Vector256.Load(x1 + k);
                Vector256<double> a = Vector256.Load(r0 + k);
                s00 = Fma.MultiplyAdd(a, u, s00);
                s10 = Fma.MultiplyAdd(a, v, s10);
                a = Vector256.Load(r1 + k);
                s01 = Fma.MultiplyAdd(a, u, s01);
                s11 = Fma.MultiplyAdd(a, v, s11);
                a = Vector256.Load(r2 + k);
                s02 = Fma.MultiplyAdd(a, u, s02);
                s12 = Fma.MultiplyAdd(a, v, s12);
                a = Vector256.Load(r3 + k);
                s03 = Fma.MultiplyAdd(a, u, s03);
                s13 = Fma.MultiplyAdd(a, v, s13);
            }
            s00.Store(lanes + half);
            s01.Store(lanes + half + 8);
            s02.Store(lanes + half + 16);
            s03.Store(lanes + half + 24);
            s10.Store(lanes + half + 32);
            s11.Store(lanes + half + 40);
            s12.Store(lanes + half + 48);
            s13.Store(lanes + half + 56);
        }
        for (int product = 0; product < 8; product++)
            t[product / 4][product % 4] = Lanes.Sum(Load(lanes + 8 * product));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddColumns(double** rows, int count, int from, int to, double* slopes, double* sum)
    {
        double** eight = stackalloc double*[8];
        for (int r = 0; r < count; r += 8)
        {
            for (int i = 0; i < 8; i++)
                eight[i] = rows[r + i] + from;
            EightRows.Add(eight, Load(slopes + r), sum + from, to - from);
        }
    }

    /// <summary>Four outputs and sixteen features. Of every eight rows, the even ones continue the sum, and the odd ones start their own.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddTile(Pair* rows, int count, Lines slopes, Lines sum)
    {
        double* c0 = slopes[0];
        double* c1 = slopes[1];
        double* c2 = slopes[2];
        double* c3 = slopes[3];
        for (int c = 0; c < 4; c++)
        {
            Sse.Prefetch1(sum[c] + 24);
            Sse.Prefetch1(sum[c] + 32);
        }
        (Pair even0, Pair even1, Pair even2, Pair even3) = (new(sum[0]), new(sum[1]), new(sum[2]), new(sum[3]));
        for (nint first = 0; first < count; first += 8)
        {
            Pair a = rows[first];
            even0.Add(a, c0[first]);
            even1.Add(a, c1[first]);
            even2.Add(a, c2[first]);
            even3.Add(a, c3[first]);
            a = rows[first + 1];
            Pair odd0 = new(a, c0[first + 1]);
            Pair odd1 = new(a, c1[first + 1]);
            Pair odd2 = new(a, c2[first + 1]);
            Pair odd3 = new(a, c3[first + 1]);
            for (nint r = first + 2; r < first + 8; r += 2)
            {
                a = rows[r];
                even0.Add(a, c0[r]);
                even1.Add(a, c1[r]);
                even2.Add(a, c2[r]);
                even3.Add(a, c3[r]);
                a = rows[r + 1];
                odd0.Add(a, c0[r + 1]);
                odd1.Add(a, c1[r + 1]);
                odd2.Add(a, c2[r + 1]);
                odd3.Add(a, c3[r + 1]);
            }
            even0.Add(odd0);
            even1.Add(odd1);
            even2.Add(odd2);
            even3.Add(odd3);
        }
        even0.Store(sum[0]);
        even1.Store(sum[1]);
        even2.Store(sum[2]);
        even3.Store(sum[3]);
    }

    /// <summary>A line of numbers for each output.</summary>
    internal readonly struct Lines(double* first, nint stride)
    {
        public nint Stride => stride;

        public double* this[int output] => first + output * stride;

        /// <summary>The rows of a matrix, from one on.</summary>
        public static Lines Of(AlignedMatrix matrix, int row) => new(matrix.Row(row), matrix.Stride);

        public Lines From(int output, int place) => new(this[output] + place, stride);
    }

    /// <summary>Sixteen numbers in two registers.</summary>
    private struct Pair
    {
        private Vector512<double> _left;
        private Vector512<double> _right;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Pair(double* from)
        {
            _left = Load(from);
            _right = Load(from + 8);
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Pair(Pair row, double slope)
        {
            Vector512<double> factor = Create(slope);
            _left = row._left * factor;
            _right = row._right * factor;
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Add(Pair row, double slope)
        {
            Vector512<double> factor = Create(slope);
            _left = Avx512F.FusedMultiplyAdd(row._left, factor, _left);
            _right = Avx512F.FusedMultiplyAdd(row._right, factor, _right);
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Add(Pair other)
        {
            _left += other._left;
            _right += other._right;
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public readonly void Store(double* to)
        {
            _left.Store(to);
            _right.Store(to + 8);
        }
    }
}
