using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives;

/// <summary>φ(t; b) = (t − b)².</summary>
public readonly struct SquarePointwise : IPointwiseLoss, IExpandsEight
{
    /// <inheritdoc/>
    public double MinCurvature => 2;

    /// <inheritdoc/>
    public double MaxCurvature => 2;

    /// <inheritdoc/>
    public double Value(double t, double b) => (t - b) * (t - b);

    /// <inheritdoc/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vector512<double> Slope(Vector512<double> t, Vector512<double> b)
    {
        Vector512<double> residual = t - b;
        return residual + residual;
    }

    /// <inheritdoc/>
    public double Curvature(double t, double b) => 2;

    /// <inheritdoc/>
    public double Divergence(double t, double delta, double b) => delta * delta;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    Derivatives IExpandsEight.Expand(Vector512<double> t, Vector512<double> b) =>
        new((t - b) * (t - b), Slope(t, b), Vector512.Create(2.0));
}
