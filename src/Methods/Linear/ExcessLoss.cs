namespace Gossip.Methods.Linear;

/// <summary>
/// Estimates how much of the first excess loss is left at the first point of a stage. The estimate is the larger of two.
/// <code>
/// by the length of the gradient:  bound / (Gain + bound),  with bound = max(Gap, |∇F|²/(2μ))
/// by its coordinates:             κ·max ρ²,                with ρ = |∇F|ᶜ over the largest gradients of the nodes in that coordinate
/// </code>
/// A flat direction shows only when the steep ones have converged. So μ is the objective's own, or else L over an assumed condition
/// number. One coordinate of another scale breaks that assumption, and hides the others from the length of the gradient. But ρ does not
/// depend on the scales, and a step in one coordinate alone could gain about ρ² of the first excess loss at most. Where μ is assumed, κ
/// is the assumed condition number, which now has to hold only after each coordinate is scaled. Elsewhere κ is 1.
/// </summary>
internal static class ExcessLoss
{
    /// <summary>The assumed L/μ, without and with whitening.</summary>
    public const double HiddenCondition = 1e7,
        WhitenedCondition = 1e3;

    /// <summary>After a very steep start, a small fraction of the first excess loss may still be most of the loss.</summary>
    private const double LossesInFirstExcess = 1e5;

    /// <summary>A first excess loss up to this size is no steep start. A perfect fit could else never reach a goal.</summary>
    private const double UsualFirstExcess = 1;

    /// <summary>In float64, a coordinate passes at so many rounding errors. Those of float32 are too large for such a margin.</summary>
    private const double RoundingsInCoordinate = 10;

    /// <summary>The stage with its <see cref="AdaptiveStage.Excess"/> and its <see cref="AdaptiveStage.Lag"/>.</summary>
    public static AdaptiveStage Judge(AdaptiveStage stage, PooledPoint at)
    {
        CoordinateLag lag = CoordinateLag.Of(at.PlainGradient.Span, at.Scales.Span);
        return stage with { Excess = ByBoth(stage, at, lag.Fraction), Lag = lag with { Dependent = at.Adaptation.Whitening?.Dependent } };
    }

    /// <summary>A bound on F − F* as a fraction of the first excess loss, which counts only up to a multiple of the present loss.</summary>
    /// <param name="bound">The bound.</param>
    /// <param name="stage">The stage.</param>
    /// <param name="counted">A first excess loss up to this size counts in any case.</param>
    public static double FractionOf(double bound, AdaptiveStage stage, double counted = 0) =>
        FractionOf(bound, stage.Gain, stage.Value, counted);

    /// <summary>The same at a point whose loss has fallen by <paramref name="gain"/> to <paramref name="value"/>.</summary>
    public static double FractionOf(double bound, double gain, double value, double counted)
    {
        double most = double.IsNaN(value) ? double.PositiveInfinity : LossesInFirstExcess * (Math.Abs(value) + bound);
        return bound == 0 ? 0 : bound / Math.Min(gain + bound, Math.Max(most, counted));
    }

    private static double ByBoth(AdaptiveStage stage, PooledPoint at, double ρ)
    {
        Adaptation known = at.Adaptation;
        bool isWhitened = known.Whitening is { IsWhole: true };
        double assumed = Bound(at.Gradient, AssumedMu(stage, known));
        double proven = known.Mu > 0 ? Bound(at.PlainGradient, known.Mu) : double.PositiveInfinity;
        bool isProven = known.Mu > 0 && (known.Whitening is null || (!isWhitened && proven < assumed));
        double bound = Unexplained(isProven ? proven : assumed, stage, known);
        double byLength = FractionOf(bound, stage, counted: stage.IsAtRest ? double.PositiveInfinity : UsualFirstExcess);

        // A column with a large offset and a free intercept share a direction that is far flatter than a guessed μ, unless it is centred.
        bool isSure = isProven && !(known.IsMuGuessed && known.Whitening is null);
        // Rounding is measured by lengths too, so it explains every coordinate only where their scales are alike.
        bool areAlike = isWhitened || (isSure && known.Whitening is null && known.Mu >= stage.L / HiddenCondition);
        if (ρ <= (known.IsSingle ? 1 : RoundingsInCoordinate) * known.Rounding || (stage.IsAtRest && areAlike))
            return byLength;
        double κ = isWhitened || (isSure && bound > 0) ? 1 : HiddenCondition;
        return Math.Max(byLength, Math.Min(1, κ * ρ * ρ));
    }

    private static double AssumedMu(AdaptiveStage stage, Adaptation known) =>
        stage.L / (known.Whitening is { IsWhole: true } ? WhitenedCondition : HiddenCondition);

    /// <summary>|∇F|²/(2μ).</summary>
    private static double Bound(ReadOnlyMemory<double> gradient, double μ)
    {
        double length = PooledPoint.LengthOf(gradient);
        return Math.Min(length * length / (2 * μ), double.MaxValue / 2);
    }

    /// <summary>A bound, or 0 where rounding explains the gradient. The rounding of float32 can hide a real gradient.</summary>
    private static double Unexplained(double bound, AdaptiveStage stage, Adaptation known) =>
        bound == 0 || (stage.IsAtRest && !known.IsSingle) ? 0 : Math.Max(bound, stage.Gap);
}

/// <summary>The coordinate in which the pooled gradient has fallen least.</summary>
/// <param name="Slowest">That coordinate.</param>
/// <param name="Fraction">Its pooled gradient over the largest gradients that the nodes have had in it, from 0 to 1.</param>
/// <param name="Steepest">The coordinate in which the nodes have had the largest gradients.</param>
/// <param name="RelativeScale">The nodes' gradients in the slowest coordinate over those in the steepest, from 0 to 1.</param>
internal sealed record CoordinateLag(int Slowest, double Fraction, int Steepest, double RelativeScale)
{
    /// <inheritdoc cref="Objectives.Losses.Whitening.Dependent"/>
    public int? Dependent { get; init; }

    public static CoordinateLag Of(ReadOnlySpan<double> gradient, ReadOnlySpan<double> scales)
    {
        int slowest = 0;
        int steepest = 0;
        double largest = 0;
        for (int c = 0; c < scales.Length; c++)
        {
            double fraction = scales[c] == 0 ? 0 : Math.Abs(gradient[c]) / scales[c];
            if (!double.IsFinite(fraction + scales[c]))
                return new(c, 1, c, 1);
            if (fraction > largest)
                (slowest, largest) = (c, fraction);
            if (scales[c] > scales[steepest])
                steepest = c;
        }
        return largest == 0 ? new(0, 0, 0, 1) : new(slowest, Math.Min(largest, 1), steepest, scales[slowest] / scales[steepest]);
    }
}
