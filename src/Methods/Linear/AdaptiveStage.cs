namespace Gossip.Methods.Linear;

/// <summary>
/// The rule by which DADAO measures L and μ as it runs (docs/methods/dadao.md). The run goes in stages, and each is plain DADAO with the
/// tuned factors. A stage ends with the pooled loss and gradient at the nodes' mean. If the loss has fallen, the next stage starts there,
/// and else where this one started. L follows the secants of the nodes' own gradients, and μ the pooled curvature along the stage's step.
/// <para>The rule takes only square roots and the four operations, so all machines get the same bits from the same sums.</para>
/// </summary>
internal sealed record AdaptiveStage
{
    /// <summary>The length of <see cref="ToArray"/>.</summary>
    public const int Numbers = 17;

    /// <summary>L over the steepest secant of the last two stages.</summary>
    private const double Margin = 1.1;

    /// <summary>The curvature along a stage's step over μ. What is left to go is flatter than the way so far.</summary>
    private const double Flattening = 5;

    /// <summary>A stage lasts so many √(L/μ) units of time.</summary>
    private const double Stretch = 1.4;

    /// <summary>A secant of so many L ends the stage at once.</summary>
    private const double Cut = 2;

    /// <summary>The factors by which one stage may change the constants.</summary>
    private const double MostRiseOfL = 4,
        MostFallOfL = 3,
        MostFallOfMu = 4;

    /// <summary>Secants no longer show a steep direction that has converged. If it has undone a stage, L stays for so many.</summary>
    private const int StagesHeld = 12;

    /// <summary>The margin grows by this factor after a stage that failed although no secant was above L.</summary>
    private const double Wariness = 1.25;

    /// <summary>The rows diverge if |Δg|² is so many times more than the excess loss explains.</summary>
    private const double MostGrowth = 1e3;

    /// <summary>The fraction of all its gains that a run without values may lose in one stage.</summary>
    private const double Doubt = 0.01;

    /// <summary>The first excess loss counts as so many times the present loss at most.</summary>
    private const double LossesInFirstExcess = 1e5;

    /// <summary>The first steps are this fraction of the model's length, or of 1. They only show secants.</summary>
    private const double ProbeStep = 1e-4;
    private const double ProbeLength = 3;

    /// <summary>The factor by which a probe's steps change if they were far too long, or too short to show a secant.</summary>
    private const double ProbeJump = 1e3;

    /// <summary>All numbers stay within the range of float32, in which they may travel.</summary>
    private const double Largest = 1e24,
        LargestCondition = 1e12;

    public required double L { get; init; }

    public required double Mu { get; init; }

    /// <summary>The time at which it began.</summary>
    public double Start { get; init; }

    /// <summary>The units of time that it lasts, unless it is cut short.</summary>
    public double Length { get; init; }

    /// <summary>The pooled loss at its first point; NaN where that is not known.</summary>
    public double Value { get; init; }

    /// <summary>Whether it began with the momentum of the stage before.</summary>
    public bool HasMomentum { get; init; }

    public double End => Start + Length;

    /// <summary>A cautious estimate of the excess loss at its first point, as a fraction of that at the start of the run.</summary>
    public double Excess => Most == 0 ? 0 : Most / Math.Min(Fallen + Most, MostFirstExcess);

    /// <summary>After a very steep start, a small fraction of the first excess loss may still be most of the loss.</summary>
    private double MostFirstExcess => double.IsNaN(Value) ? double.PositiveInfinity : LossesInFirstExcess * (Math.Abs(Value) + Most);

    /// <summary>Whether no secant has told L yet.</summary>
    private bool IsProbe => LeastL == 0;

    /// <summary>Whether rounding explains the pooled gradient at its first point.</summary>
    private bool IsAtRest { get; init; }

    /// <summary>The steepest secant of the stage before.</summary>
    private double Steepest { get; init; }

    /// <summary>The stages for which L may not fall.</summary>
    private int Hold { get; init; }

    /// <summary>What failed stages have made of <see cref="Margin"/>.</summary>
    private double Caution { get; init; } = Margin;

    /// <summary>The least L so far; 0 during the probe. Kinks and rounding only raise L, so the result is judged by this one.</summary>
    private double LeastL { get; init; }

    /// <summary>How much the pooled loss has fallen since the start of the run.</summary>
    private double Fallen { get; init; }

    /// <summary>The excess loss, if no direction is flatter than those that the run has seen.</summary>
    private double Left { get; init; }

    /// <summary>The excess loss, if all of the gradient belongs to a flat direction that has yet to show.</summary>
    private double Most { get; init; }

    /// <summary>A change of a node's gradient below this length is rounding.</summary>
    private double Noise { get; init; }

    /// <summary>A change of the pooled loss below this size is rounding.</summary>
    private double Blur { get; init; }

    /// <summary>The first stage of a run.</summary>
    public static AdaptiveStage First(PooledPoint at, double time)
    {
        double l = PooledPoint.LengthOf(at.Gradient) / (ProbeStep * Math.Max(1, PooledPoint.LengthOf(at.X)));
        return new AdaptiveStage { L = l > 0 ? l : 1, Mu = Largest }.From(at, time);
    }

    /// <summary>Reads what <see cref="ToArray"/> gave, also after rounding.</summary>
    public static AdaptiveStage Of(ReadOnlySpan<double> numbers) =>
        new()
        {
            L = numbers[0],
            Mu = numbers[1],
            Start = numbers[2],
            Length = numbers[3],
            Value = numbers[4] > 0.5 ? numbers[5] : double.NaN,
            HasMomentum = numbers[6] > 0.5,
            IsAtRest = numbers[7] > 0.5,
            Steepest = numbers[8],
            Caution = numbers[9],
            LeastL = numbers[10],
            Fallen = numbers[11],
            Left = numbers[12],
            Noise = numbers[13],
            Blur = numbers[14],
            Most = numbers[15],
            Hold = (int)Math.Round(numbers[16]),
        };

    public double[] ToArray()
    {
        bool hasValue = Math.Abs(Value) < Largest;
        double[] flags = [hasValue ? 1 : 0, hasValue ? Value : 0, HasMomentum ? 1 : 0, IsAtRest ? 1 : 0];
        return [L, Mu, Start, Length, .. flags, Steepest, Caution, LeastL, Fallen, Left, Noise, Blur, Math.Min(Most, Largest), Hold];
    }

    /// <summary>|Δg|²/⟨Δg, Δx⟩, which is at most L for a convex function. Diverging rows count as a steep secant.</summary>
    public double SteepnessOf(Secant secant)
    {
        if (!double.IsFinite(secant.Square + secant.Inner))
            return ProbeJump * L;
        if (secant.Square <= Noise * Noise)
            return 0;
        double steepness = secant.Inner > 0 ? Math.Min(secant.Square / secant.Inner, ProbeJump * L) : 0;
        return secant.Square > MostGrowth * 2 * L * Left ? Math.Max(steepness, Margin * Cut * L) : steepness;
    }

    /// <summary>Whether a secant is too steep for this stage. Its gradient must not move any row.</summary>
    public bool IsCutBy(double steepness) => steepness > Cut * L;

    /// <summary>Whether the values show a fall, so that <see cref="Next"/> needs no gradient at the first point.</summary>
    public bool IsClearlyAbove(PooledPoint end) => end.IsFinite && end.Value < Value - Blur;

    /// <summary>The stage after this one, and whether it starts at <paramref name="start"/>, because this one is undone.</summary>
    /// <param name="start">The first point. Its gradient may be empty where <see cref="IsClearlyAbove"/> holds.</param>
    /// <param name="end">The nodes' mean.</param>
    /// <param name="momentum">The mean of x̃ − x, in the coordinates of the points.</param>
    /// <param name="steepest">The largest <see cref="SteepnessOf"/> at any node.</param>
    /// <param name="time">The time now.</param>
    public (AdaptiveStage Stage, bool IsUndone) Next(
        PooledPoint start,
        PooledPoint end,
        ReadOnlyMemory<double> momentum,
        double steepest,
        double time
    )
    {
        double slopeAtEnd = end.SlopeAlong(start, end);
        double rise = end.Value - start.Value;
        // The trapezoid rule ties the two slopes to the rise. It is exact for a quadratic, and so near the optimum, where values blur.
        double slopeAtStart = start.Gradient.Length == 0 ? 2 * rise - slopeAtEnd : start.SlopeAlong(start, end);
        bool isBlurred = !(Math.Abs(rise) > Blur && rise >= slopeAtStart && rise <= slopeAtEnd);
        if (isBlurred && start.Gradient.Length > 0)
            rise = (slopeAtStart + slopeAtEnd) / 2;
        bool hasOverflown = !end.IsFinite || (double.IsNaN(end.Value) && !double.IsNaN(start.Value));
        // Far from the optimum, the trapezoid rule may be wrong. But a convex loss rises by the slope at the end at most.
        bool isDoubtful = double.IsNaN(end.Value) && slopeAtEnd > Doubt * Fallen;
        // A change of members may end a stage before it has shown anything.
        bool isTelling = IsCutBy(steepest) || time - Start > Length / 2;
        if (hasOverflown || isDoubtful || !(rise < 0))
            return ((isTelling ? AfterFailure(steepest) : this).From(start, time), true);

        double length = end.DistanceFrom(start);
        double curvature = (slopeAtEnd - slopeAtStart) / length / length;
        AdaptiveStage next = isTelling ? AfterSuccess(steepest, length, curvature) : this;
        next = (next with { Fallen = Fallen - rise }).From(end, time, curvature);
        // What the last stage has gained counts as left. So a flat direction has one more stage to show itself.
        double left = Math.Max(next.Left, isTelling ? -rise : Left + rise);
        bool keepsMomentum = !IsProbe && end.SlopeAlong(momentum) < 0;
        return (next with { Left = left, Most = next.Most == 0 ? 0 : Math.Max(next.Most, left), HasMomentum = keepsMomentum }, false);
    }

    /// <summary>A stage with these constants, which starts at rest from a point. It estimates the excess loss as |∇F|²/(2μ).</summary>
    /// <param name="at">The point.</param>
    /// <param name="time">The time now.</param>
    /// <param name="curvature">The pooled curvature along the step that has led there, if there was one.</param>
    public AdaptiveStage From(PooledPoint at, double time, double curvature = double.PositiveInfinity)
    {
        double l = Math.Clamp(L, 1 / Largest, Largest);
        double μ = Math.Clamp(Mu, l / LargestCondition, l / LongStepConstants.LeastCondition);
        double leastL = IsProbe ? 0 : Math.Min(LeastL, l);
        double flattest = Math.Clamp(curvature / Flattening, l / LargestCondition, μ);
        if (!IsProbe)
            flattest = Math.Min(flattest, leastL / LongStepConstants.LeastCondition);
        double gradient = PooledPoint.LengthOf(at.Gradient);
        double size = PooledPoint.LengthOf(at.X);
        double rounding = at.Adaptation.Rounding;
        double hidden = Math.Min(flattest, at.Adaptation.FlattestBeside(l));
        bool isAtRest = gradient <= rounding * (at.Spread + leastL * size);
        double length =
            isAtRest ? 2 * Math.Max(Length, ProbeLength)
            : IsProbe ? ProbeLength
            : Math.Round(Stretch * Math.Sqrt(l / μ));
        return this with
        {
            L = l,
            Mu = μ,
            LeastL = leastL,
            Start = time,
            Length = length,
            Value = at.Value,
            HasMomentum = false,
            IsAtRest = isAtRest,
            Left = gradient * gradient / (2 * flattest),
            // The rounding of float32 can hide a real gradient.
            Most = isAtRest && !at.Adaptation.IsSingle ? 0 : gradient * gradient / (2 * hidden),
            Noise = 100 * rounding * (at.Spread + l * size),
            Blur = 10 * rounding * ((double.IsNaN(at.Value) ? 0 : Math.Abs(at.Value)) + l * size * size),
        };
    }

    private AdaptiveStage AfterSuccess(double steepest, double step, double curvature)
    {
        if (IsProbe)
            return AfterProbe(steepest);
        steepest = Math.Min(steepest, MostRiseOfL * L);
        // Steps within the noise show no secants, however steep the objectives are.
        double leastL = Hold == 0 && L * step > 100 * Noise ? L / MostFallOfL : L;
        return this with
        {
            L = Math.Max(Caution * Math.Max(steepest, Steepest), leastL),
            Mu = IsAtRest ? Mu : Math.Max(curvature / Flattening, Mu / MostFallOfMu),
            Steepest = steepest,
            Hold = Math.Max(0, Hold - 1),
        };
    }

    private AdaptiveStage AfterFailure(double steepest)
    {
        if (IsProbe)
            return AfterProbe(steepest);
        steepest = Math.Min(steepest, MostRiseOfL * L);
        // Momentum may overshoot, and at rest the loss cannot fall. Any other failure says that the steps were too long.
        bool hasOtherCause = HasMomentum || IsAtRest;
        bool isUnexplained = !hasOtherCause && steepest < L;
        double caution = isUnexplained ? Wariness * Caution : Caution;
        bool wasHidden = steepest > L && Cut * Steepest < L;
        return this with
        {
            L = Math.Max(caution * steepest, hasOtherCause ? L : Wariness * L),
            // A larger L alone makes the stage longer, so that it would go the same way again.
            Mu = isUnexplained ? Wariness * Wariness * Mu : Mu,
            Caution = caution,
            Steepest = steepest,
            Hold = wasHidden ? StagesHeld : Hold,
        };
    }

    private AdaptiveStage AfterProbe(double steepest) =>
        steepest == 0 ? this with { L = IsAtRest ? L : L / ProbeJump, Mu = Largest }
        : IsCutBy(steepest) ? this with { L = Margin * steepest, Mu = Largest }
        : this with { L = Margin * steepest, Mu = Largest, LeastL = Margin * steepest, Steepest = steepest };
}

/// <summary>How a node's gradient g has changed between two points.</summary>
/// <param name="Square">|Δg|².</param>
/// <param name="Inner">⟨Δg, Δx⟩.</param>
internal readonly record struct Secant(double Square, double Inner);
