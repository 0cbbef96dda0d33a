using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods;

/// <summary>Padded vectors, register by register: one order of operations, so the same bits on every machine.</summary>
public static class Vectors
{
    /// <summary>The registers of a vector.</summary>
    public static Span<Vector512<double>> Of(Span<double> x) => MemoryMarshal.Cast<double, Vector512<double>>(x);

    /// <summary>The registers of a vector.</summary>
    public static ReadOnlySpan<Vector512<double>> Of(ReadOnlySpan<double> x) => MemoryMarshal.Cast<double, Vector512<double>>(x);

    /// <summary>y ← y + a·x.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(double a, ReadOnlySpan<double> x, Span<double> y)
    {
        ReadOnlySpan<Vector512<double>> from = Of(x);
        Span<Vector512<double>> to = Of(y);
        Vector512<double> factor = Vector512.Create(a);
        for (int k = 0; k < to.Length; k++) to[k] = Vector512.FusedMultiplyAdd(factor, from[k], to[k]);
    }

    /// <summary>y ← x − y.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void SubtractFrom(ReadOnlySpan<double> x, Span<double> y)
    {
        ReadOnlySpan<Vector512<double>> from = Of(x);
        Span<Vector512<double>> to = Of(y);
        for (int k = 0; k < to.Length; k++) to[k] = from[k] - to[k];
    }

    /// <summary>y ← (1 − a)y + a·x.</summary>
    public static void Mix(double a, ReadOnlySpan<double> x, Span<double> y)
    {
        ReadOnlySpan<Vector512<double>> from = Of(x);
        Span<Vector512<double>> to = Of(y);
        Vector512<double> share = Vector512.Create(a), rest = Vector512.Create(1 - a);
        for (int k = 0; k < to.Length; k++) to[k] = Vector512.FusedMultiplyAdd(share, from[k], rest * to[k]);
    }

    /// <summary>y ← a·y.</summary>
    public static void Scale(double a, Span<double> y)
    {
        foreach (ref Vector512<double> each in Of(y)) each *= a;
    }

    /// <summary>|x|.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static double Norm(ReadOnlySpan<double> x)
    {
        Vector512<double> sum = default;
        foreach (Vector512<double> each in Of(x)) sum = Vector512.FusedMultiplyAdd(each, each, sum);
        return Math.Sqrt(Sum(sum));
    }

    /// <summary>⟨x, y⟩ over the length of x. These vectors need no padding.</summary>
    public static double Dot(ReadOnlySpan<double> x, ReadOnlySpan<double> y) => Reals.Dot(x, y);

    /// <summary>|x − y|².</summary>
    public static double SquaredDistance(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        ReadOnlySpan<Vector512<double>> left = Of(x), right = Of(y);
        Vector512<double> sum = default;
        for (int k = 0; k < left.Length; k++)
        {
            Vector512<double> difference = left[k] - right[k];
            sum = Vector512.FusedMultiplyAdd(difference, difference, sum);
        }
        return Sum(sum);
    }

    /// <summary>z ← x + a·y.</summary>
    public static void Combine(ReadOnlySpan<double> x, double a, ReadOnlySpan<double> y, Span<double> z)
    {
        ReadOnlySpan<Vector512<double>> first = Of(x), second = Of(y);
        Span<Vector512<double>> to = Of(z);
        Vector512<double> factor = Vector512.Create(a);
        for (int k = 0; k < to.Length; k++) to[k] = Vector512.FusedMultiplyAdd(factor, second[k], first[k]);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static double Sum(Vector512<double> lanes)
    {
        double total = 0;
        for (int k = 0; k < Vector512<double>.Count; k++) total += lanes[k];
        return total;
    }
}
