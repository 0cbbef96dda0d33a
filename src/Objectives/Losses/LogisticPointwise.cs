using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives;

/// <summary>φ(t; b) = log(1 + exp(−b t)), b = ±1.</summary>
public readonly struct LogisticPointwise : IPointwiseLoss, IExpandsEight
{
    /// <summary>Up to this step, nine orders of the series give 15 digits.</summary>
    private const double Short = 0.05;

    /// <inheritdoc/>
    public double MinCurvature => 0;

    /// <inheritdoc/>
    public double MaxCurvature => 0.25;

    /// <inheritdoc/>
    public double Value(double t, double b)
    {
        double margin = b * t, small = Math.Exp(-Math.Abs(margin)), one = 1 + small;
        // log(1 + small) with the rounding error of 1 + small divided out
        double log = one == 1 ? small : Math.Log(one) * (small / (one - 1));
        return margin < 0 ? log - margin : log;
    }

    /// <inheritdoc/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vector512<double> Slope(Vector512<double> t, Vector512<double> b) =>
        -b / (Vector512<double>.One + VectorMath.Exp(b * t));

    /// <inheritdoc/>
    public double Curvature(double t, double b) => Curvature(t);

    /// <inheritdoc/>
    public double Divergence(double t, double delta, double b)
    {
        if (Math.Abs(delta) > 1)
            return Value(t + delta, b) - Value(t, b) + b / (1 + Math.Exp(b * t)) * delta;
        if (Math.Abs(delta) > Short) return Remainder(t, delta);
        // Taylor's series, whose derivatives are the cumulants of a coin with variance v and mean (1 + h)/2
        double small = Math.Exp(-Math.Abs(t)), v = small / ((1 + small) * (1 + small)), h = Math.CopySign((1 - small) / (1 + small), t);
        double even = 1 / 2.0 + delta * delta * ((1 - 6 * v) / 24 + delta * delta * ((1 - v * (30 - 120 * v)) / 720 + delta * delta * (1 - v * (126 - v * (1680 - 5040 * v))) / 40320));
        double odd = 1 / 6.0 + delta * delta * ((1 - 12 * v) / 120 + delta * delta * ((1 - v * (60 - 360 * v)) / 5040 + delta * delta * (1 - v * (252 - v * (5040 - 20160 * v))) / 362880));
        return v * delta * delta * (even - h * delta * odd);
    }

    /// <summary>Here b may also be 2y − 1 for a proportion y.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    Derivatives IExpandsEight.Expand(Vector512<double> t, Vector512<double> b)
    {
        Vector512<double> small = VectorMath.Exp(-Vector512.Abs(t));
        Vector512<double> sum = Vector512<double>.One + small;
        Vector512<double> larger = Vector512<double>.One / sum;
        Vector512<double> isNegative = Vector512.LessThan(t, Vector512<double>.Zero);
        Vector512<double> p = Vector512.ConditionalSelect(isNegative, small * larger, larger);
        Vector512<double> q = Vector512.ConditionalSelect(isNegative, larger, small * larger);
        // The second term restores what rounding took from 1 + small.
        Vector512<double> log = VectorMath.Log(sum) + (small - (sum - Vector512<double>.One)) * larger;
        Vector512<double> slope = (Vector512<double>.One - b) * 0.5 * p - (Vector512<double>.One + b) * 0.5 * q;
        return new(log + (Vector512.Abs(t) - b * t) * 0.5, slope, small * larger * larger);
    }

    private static double Remainder(double t, double delta) => delta * delta * Segment.Remainder(Math.Abs(delta), s => Curvature(t + s * delta));

    private static double Curvature(double t)
    {
        double small = Math.Exp(-Math.Abs(t));
        return small / ((1 + small) * (1 + small));
    }
}
