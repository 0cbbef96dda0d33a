using System.Runtime.Intrinsics;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Losses;

/// <summary>φ(⟨a, x⟩; y) of any φ.</summary>
/// <param name="φ">The loss.</param>
/// <param name="labels">What y is.</param>
/// <param name="says">What a prediction says to people.</param>
internal sealed class LinkRowLoss<TLink>(TLink φ, Labels labels, Func<double, double> says) : RowLoss
    where TLink : struct, IPointwiseLoss
{
    /// <inheritdoc/>
    public override double Value(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y) => φ.Value(Dot(x, a), y[0]);

    /// <inheritdoc/>
    public override double AddGradient(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, double factor, Span<double> gradient)
    {
        double t = Dot(x, a);
        Add(factor * Slope(t, y[0]), a, gradient);
        return φ.Value(t, y[0]);
    }

    /// <inheritdoc/>
    public override void Curvature(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, Span<double> to) => to[0] = φ.Curvature(Dot(x, a), y[0]);

    /// <inheritdoc/>
    public override double Predict(ReadOnlySpan<double> x, ReadOnlySpan<double> a, int output) => says(Dot(x, a));

    /// <inheritdoc/>
    public override double Smoothness(double square) => φ.MaxCurvature * square;

    /// <summary>φ is convex: its slopes are steepest at the ends.</summary>
    public override double GradientBound(double size, double y, double reach) => size * Math.Max(Math.Abs(Slope(size * reach, y)), Math.Abs(Slope(-size * reach, y)));

    /// <summary>φ″/φ′² where it is least: at an end.</summary>
    public override double ExpConcavity(double size, double largestTarget, double reach)
    {
        double least = double.PositiveInfinity;
        foreach (double t in (double[])[-size * reach, size * reach])
            foreach (double y in (double[])[-largestTarget, largestTarget])
                if (Target(y) is { } b && Slope(t, b) is var slope && slope != 0) least = Math.Min(least, φ.Curvature(t, b) / (slope * slope));
        return least;
    }

    /// <inheritdoc/>
    public override string Targets => labels switch
    {
        Labels.Signs => "0 or 1, or -1 or 1",
        Labels.Counts => "a count: 0 or more",
        _ => base.Targets,
    };

    /// <inheritdoc/>
    public override double? Target(double given) => labels switch
    {
        Labels.Signs => given is 0 or -1 ? -1 : given == 1 ? 1 : null,
        Labels.Counts => given >= 0 ? given : null,
        _ => given,
    };

    private double Slope(double t, double y) => φ.Slope(Vector512.Create(t), Vector512.Create(y))[0];
}
