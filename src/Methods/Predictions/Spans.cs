using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Gossip.Methods.Predictions;

/// <summary>Vectors of any length. Forecasts of ill-conditioned problems depend on this order of sums.</summary>
internal static class Spans
{
    /// <summary>y ← y + f·x.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(double f, ReadOnlySpan<double> x, Span<double> y)
    {
        if (f == 0) return;
        Span<Vector<double>> to = Registers(y);
        ReadOnlySpan<Vector<double>> from = Registers(x)[..to.Length];
        Vector<double> factor = new(f);
        for (int k = 0; k < to.Length; k++) to[k] += from[k] * factor;
        for (int k = to.Length * Vector<double>.Count; k < y.Length; k++) y[k] += f * x[k];
    }

    /// <summary>y ← y + f·x, real and imaginary parts apart.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(Complex f, ReadOnlySpan<double> x, ReadOnlySpan<double> ix, Span<double> y, Span<double> iy)
    {
        Span<Vector<double>> to = Registers(y), iTo = Registers(iy)[..to.Length];
        ReadOnlySpan<Vector<double>> a = Registers(x)[..to.Length], b = Registers(ix)[..to.Length];
        Vector<double> real = new(f.Real), imaginary = new(f.Imaginary);
        for (int k = 0; k < to.Length; k++) (to[k], iTo[k]) = (to[k] + real * a[k] - imaginary * b[k], iTo[k] + real * b[k] + imaginary * a[k]);
        for (int k = to.Length * Vector<double>.Count; k < y.Length; k++) (y[k], iy[k]) = (y[k] + f.Real * x[k] - f.Imaginary * ix[k], iy[k] + f.Real * ix[k] + f.Imaginary * x[k]);
    }

    /// <summary>z ← x − y.</summary>
    public static void Subtract(ReadOnlySpan<double> x, ReadOnlySpan<double> y, Span<double> z)
    {
        for (int k = 0; k < z.Length; k++) z[k] = x[k] - y[k];
    }

    /// <summary>y ← x/f.</summary>
    public static void Divide(ReadOnlySpan<double> x, double f, Span<double> y)
    {
        for (int k = 0; k < y.Length; k++) y[k] = x[k] / f;
    }

    /// <summary>⟨x, y⟩.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static double Dot(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        Vector<double> sums = default;
        ReadOnlySpan<Vector<double>> left = Registers(x), right = Registers(y)[..left.Length];
        for (int k = 0; k < left.Length; k++) sums += left[k] * right[k];
        double sum = Vector.Sum(sums);
        for (int k = left.Length * Vector<double>.Count; k < x.Length; k++) sum += x[k] * y[k];
        return sum;
    }

    /// <summary>|x|.</summary>
    public static double Norm(ReadOnlySpan<double> x) => Math.Sqrt(Dot(x, x));

    private static Span<Vector<double>> Registers(Span<double> x) => MemoryMarshal.Cast<double, Vector<double>>(x);

    private static ReadOnlySpan<Vector<double>> Registers(ReadOnlySpan<double> x) => MemoryMarshal.Cast<double, Vector<double>>(x);
}
