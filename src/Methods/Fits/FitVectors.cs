using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Gossip.Core.Kernels;

namespace Gossip.Methods.Fits;

/// <summary>Arithmetic of vectors without padding, in the order in which stored fits come out again. The first gives the length.</summary>
internal static class FitVectors
{
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static double Dot(ReadOnlySpan<double> a, ReadOnlySpan<double> b)
    {
        ReadOnlySpan<Vector512<double>> left = MemoryMarshal.Cast<double, Vector512<double>>(a);
        ReadOnlySpan<Vector512<double>> right = MemoryMarshal.Cast<double, Vector512<double>>(b);
        Vector512<double> sums = default;
        for (int k = 0; k < left.Length; k++)
            sums = Vector512.FusedMultiplyAdd(left[k], right[k], sums);
        double sum = Lanes.Sum(sums);
        for (int k = 8 * left.Length; k < a.Length; k++)
            sum += a[k] * b[k];
        return sum;
    }

    /// <summary>y ← y + c·x.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(double c, ReadOnlySpan<double> x, Span<double> y)
    {
        ReadOnlySpan<Vector512<double>> from = MemoryMarshal.Cast<double, Vector512<double>>(x);
        Span<Vector512<double>> to = MemoryMarshal.Cast<double, Vector512<double>>(y);
        for (int k = 0; k < from.Length; k++)
            to[k] += from[k] * c;
        for (int k = 8 * from.Length; k < x.Length; k++)
            y[k] += c * x[k];
    }

    /// <summary>x + c·step.</summary>
    public static double[] Along(ReadOnlySpan<double> x, double c, ReadOnlySpan<double> step)
    {
        double[] y = x.ToArray();
        Add(c, step, y);
        return y;
    }
}
