using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Gossip.Core;

/// <summary>
/// Arithmetic of dense vectors of any length, eight numbers at a time. The order is fixed, so the bits do not depend on the processor.
/// The first vector gives the length.
/// </summary>
internal static class Reals
{
    /// <summary>xᵀy. Even and odd registers have a sum each, so that neither waits for the other.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static double Dot(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        ReadOnlySpan<Vector512<double>> left = MemoryMarshal.Cast<double, Vector512<double>>(x);
        ReadOnlySpan<Vector512<double>> right = MemoryMarshal.Cast<double, Vector512<double>>(y)[..left.Length];
        Vector512<double> even = default;
        Vector512<double> odd = default;
        int k = 0;
        for (; k + 1 < left.Length; k += 2)
        {
            even = Vector512.FusedMultiplyAdd(left[k], right[k], even);
            odd = Vector512.FusedMultiplyAdd(left[k + 1], right[k + 1], odd);
        }
        if (k < left.Length)
            even = Vector512.FusedMultiplyAdd(left[k], right[k], even);
        double sum = left.IsEmpty ? 0 : Vector512.Sum(even + odd);
        for (int i = 8 * left.Length; i < x.Length; i++)
            sum += x[i] * y[i];
        return sum;
    }

    /// <summary>|x|.</summary>
    public static double Norm(ReadOnlySpan<double> x) => Math.Sqrt(Dot(x, x));

    /// <summary>y ← y + c·x.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(double c, ReadOnlySpan<double> x, Span<double> y)
    {
        ReadOnlySpan<Vector512<double>> from = MemoryMarshal.Cast<double, Vector512<double>>(x);
        Span<Vector512<double>> to = MemoryMarshal.Cast<double, Vector512<double>>(y)[..from.Length];
        Vector512<double> factor = Vector512.Create(c);
        for (int k = 0; k < from.Length; k++)
            to[k] = Vector512.FusedMultiplyAdd(factor, from[k], to[k]);
        for (int i = 8 * from.Length; i < x.Length; i++)
            y[i] += c * x[i];
    }

    /// <summary>x ← c·x.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Scale(double c, Span<double> x)
    {
        Span<Vector512<double>> registers = MemoryMarshal.Cast<double, Vector512<double>>(x);
        for (int k = 0; k < registers.Length; k++)
            registers[k] *= c;
        for (int i = 8 * registers.Length; i < x.Length; i++)
            x[i] *= c;
    }

    /// <summary>Σ x.</summary>
    public static double Sum(ReadOnlySpan<double> x)
    {
        double sum = 0;
        foreach (double value in x)
            sum += value;
        return sum;
    }

    /// <summary>Takes the mean away, which leaves the part of x that is orthogonal to constants.</summary>
    public static void Centre(Span<double> x)
    {
        double mean = Sum(x) / x.Length;
        for (int i = 0; i < x.Length; i++)
            x[i] -= mean;
    }
}
