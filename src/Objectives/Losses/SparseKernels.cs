using System.Buffers;
using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives.Kernels;

namespace Gossip.Objectives.Losses;

/// <summary>Products of compressed rows with dense vectors. Sums have one fixed order, so their bits do not depend on the processor.</summary>
internal static unsafe class SparseKernels
{
    /// <summary>aᵣᵀx, for x with a number for each column.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static double Dot(this SparseRows a, int row, ReadOnlySpan<double> x)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(x.Length, a.Width);
        ReadOnlySpan<int> starts = a.Starts;
        fixed (int* columns = a.Columns)
        fixed (
            double* values = a.Values,
                from = x
        )
            return Dot(columns, values, starts[row], starts[row + 1], from);
    }

    /// <summary>y ← y + c·aᵣ, for y with a number for each column.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void AddTo(this SparseRows a, int row, double c, Span<double> y)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(y.Length, a.Width);
        ReadOnlySpan<int> starts = a.Starts;
        fixed (int* columns = a.Columns)
        fixed (
            double* values = a.Values,
                to = y
        )
            Add(columns, values, starts[row], starts[row + 1], c, to);
    }

    /// <summary>
    /// The product of x with the entries from e to the end. Four sums hide the latency of the scattered loads. A bias is added as a last
    /// entry of 1 would be, so that a row gives the same bits whether it stores that entry or not.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double Dot(int* columns, double* values, nint e, nint end, double* x, double* bias = null)
    {
        (double s0, double s1, double s2, double s3) = (0, 0, 0, 0);
        for (; e + 4 <= end; e += 4)
        {
            s0 = Math.FusedMultiplyAdd(values[e], x[(uint)columns[e]], s0);
            s1 = Math.FusedMultiplyAdd(values[e + 1], x[(uint)columns[e + 1]], s1);
            s2 = Math.FusedMultiplyAdd(values[e + 2], x[(uint)columns[e + 2]], s2);
            s3 = Math.FusedMultiplyAdd(values[e + 3], x[(uint)columns[e + 3]], s3);
        }
        if (bias is not null && e + 3 == end)
        {
            s0 = Math.FusedMultiplyAdd(values[e], x[(uint)columns[e]], s0);
            s1 = Math.FusedMultiplyAdd(values[e + 1], x[(uint)columns[e + 1]], s1);
            s2 = Math.FusedMultiplyAdd(values[e + 2], x[(uint)columns[e + 2]], s2);
            return s0 + s1 + (s2 + (s3 + *bias));
        }
        for (; e < end; e++)
            s0 = Math.FusedMultiplyAdd(values[e], x[(uint)columns[e]], s0);
        return (bias is null ? s0 : s0 + *bias) + s1 + (s2 + s3);
    }

    /// <summary>Adds c times the entries from e to the end, which are of one row, to y.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Add(int* columns, double* values, nint e, nint end, double c, double* y)
    {
        for (; e + 2 <= end; e += 2)
        {
            // The columns of a row differ, so both loads may precede both stores.
            double* first = y + (uint)columns[e];
            double* second = y + (uint)columns[e + 1];
            (*first, *second) = (Math.FusedMultiplyAdd(c, values[e], *first), Math.FusedMultiplyAdd(c, values[e + 1], *second));
        }
        if (e < end)
            y[columns[e]] = Math.FusedMultiplyAdd(c, values[e], y[columns[e]]);
    }

    /// <summary>
    /// λ_max(AᵀA), from above: Lanczos' value with a margin, but no more than the trace. It works on AAᵀ, whose vectors have a number for
    /// each row, and keeps three of them.
    /// </summary>
    public static double GreatestOfGram(this SparseRows a)
    {
        double trace = InOrder.Dot(a.Values, a.Values);
        if (!double.IsFinite(trace))
            return double.NaN;
        double[] sum = ArrayPool<double>.Shared.Rent(a.Width);
        double greatest = ExtremeEigenvalues.RoughlyGreatest(a.Rows, Multiply);
        ArrayPool<double>.Shared.Return(sum);
        return Math.Min(trace, greatest);

        void Multiply(ReadOnlySpan<double> v, Span<double> product)
        {
            Array.Clear(sum, 0, a.Width);
            for (int r = 0; r < a.Rows; r++)
                a.AddTo(r, v[r], sum);
            for (int r = 0; r < a.Rows; r++)
                product[r] = a.Dot(r, sum);
        }
    }
}
