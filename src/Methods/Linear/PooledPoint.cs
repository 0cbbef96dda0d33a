using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Linear;

/// <summary>
/// What the sums at a common point have told. Vectors are in the coordinates in which the method runs. They need no padding, so that
/// those of a large model can stay in the messages that have brought them.
/// </summary>
/// <param name="X">The point.</param>
/// <param name="Gradient">The mean of the nodes' gradients.</param>
/// <param name="Value">The mean of their losses; NaN where one has none that is finite.</param>
/// <param name="Spread">The mean length of their gradients.</param>
/// <param name="Adaptation">What is known of the objective and of the precision.</param>
internal sealed record PooledPoint(
    ReadOnlyMemory<double> X,
    ReadOnlyMemory<double> Gradient,
    double Value,
    double Spread,
    Adaptation Adaptation
)
{
    /// <summary>The mean of the nodes' gradients in the model's own coordinates.</summary>
    public ReadOnlyMemory<double> PlainGradient { get; init; }

    /// <summary>For each of these coordinates, the size of the nodes' largest gradients at the first points of all stages.</summary>
    public ReadOnlyMemory<double> Scales { get; init; }

    public bool IsFinite => double.IsFinite(Spread);

    /// <summary>|v|.</summary>
    public static double LengthOf(ReadOnlyMemory<double> v) => Reals.Norm(v.Span);

    /// <summary>⟨∇F, v⟩.</summary>
    public double SlopeAlong(ReadOnlyMemory<double> v) => Reals.Dot(Gradient.Span, v.Span);

    /// <summary>⟨∇F, end − start⟩.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double SlopeAlong(PooledPoint start, PooledPoint end)
    {
        ReadOnlySpan<Vector512<double>> g = Vectors.Of(Gradient.Span);
        ReadOnlySpan<Vector512<double>> from = Vectors.Of(start.X.Span);
        ReadOnlySpan<Vector512<double>> to = Vectors.Of(end.X.Span);
        Vector512<double> lanes = default;
        for (int k = 0; k < g.Length; k++)
            lanes = Vector512.FusedMultiplyAdd(g[k], to[k] - from[k], lanes);
        double sum = 0;
        for (int lane = 0; lane < Padding.Lanes; lane++)
            sum += lanes[lane];
        for (int c = RestOf(Gradient.Length); c < Gradient.Length; c++)
            sum += Gradient.Span[c] * (end.X.Span[c] - start.X.Span[c]);
        return sum;
    }

    public double DistanceFrom(PooledPoint other)
    {
        double sum = Vectors.SquaredDistance(X.Span, other.X.Span);
        for (int c = RestOf(X.Length); c < X.Length; c++)
            sum += (X.Span[c] - other.X.Span[c]) * (X.Span[c] - other.X.Span[c]);
        return Math.Sqrt(sum);
    }

    /// <summary>The first place after the whole registers.</summary>
    private static int RestOf(int length) => length - length % Padding.Lanes;
}
