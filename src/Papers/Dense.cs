using Gossip.Methods;

namespace Gossip.Papers;

/// <summary>Sums over vectors of any length.</summary>
internal static class Dense
{
    /// <summary>|a|.</summary>
    public static double Length(ReadOnlySpan<double> a) => Math.Sqrt(Vectors.Dot(a, a));

    /// <summary>y ← y + scale·a, over the length of a.</summary>
    public static void Add(double scale, ReadOnlySpan<double> a, Span<double> y)
    {
        for (int k = 0; k < a.Length; k++) y[k] += scale * a[k];
    }

    /// <summary>−1, 0 or 1; 0 of NaN, which a run that diverges may hand in.</summary>
    public static double Sign(double a) => a > 0 ? 1 : a < 0 ? -1 : 0;
}
