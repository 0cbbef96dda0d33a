namespace Gossip.Methods.Linear;

/// <summary>
/// The rule by which DADAO measures L and μ as it runs (docs/methods/dadao.md). The run goes in stages, and each is plain DADAO with the
/// tuned factors. A stage leads from x₀ to the nodes' mean x₁. F is the pooled loss, and ε the relative rounding error of a gradient.
/// <code>
/// secant    = max |Δg|² / ⟨Δg, Δx⟩ over the nodes' successive gradients g          at most the true L
/// curvature = ⟨∇F(x₁) − ∇F(x₀), x₁ − x₀⟩ / |x₁ − x₀|²                              at least the true μ
///
/// A stage ends after Length = Stretch·√(L/Mu) units of time, or as soon as secant > Cut·L.
///
/// If F(x₁) is below F(x₀), the next stage starts at x₁, with
///     L    ← max(Margin·secant, Margin·LastSecant, L/MostFallOfL)                   L does not fall while HeldStages > 0
///     Mu   ← max(curvature/Flattening, Mu/MostFallOfMu)
///     Gain ← Gain + F(x₀) − F(x₁)
///     Gap  ← max(|∇F(x₁)|²/(2·Mu), F(x₀) − F(x₁))
///     and with the nodes' momentum, if that points downhill.
/// Otherwise it starts at x₀ again, with
///     L    ← max(Margin·secant, Wariness·L)                                         momentum or rest excuses the factor Wariness
///     and, if no secant was above L, Margin ← Wariness·Margin and Mu ← Wariness²·Mu.
///
/// A stage that a change of the nodes has disturbed may fail, or seem steep, for that reason. It then leaves L alone, and only
///     Mu   ← Wariness²·Mu                                                           if it has failed after half of its length
/// Any such stage takes Margin ← Margin/Wariness, since the delays that asked for the margin may have gone with the change.
///
/// IsAtRest where |∇F| ≤ ε·(mean |∇fᵢ| + LeastL·|x|). Each such stage lasts twice as long as the one before.
/// A change of a gradient below GradientNoise = 100·ε·(mean |∇fᵢ| + L·|x|) shows no secant.
/// A change of F below LossNoise = 10·ε·(|F| + L·|x|²) is judged by the slopes at x₀ and x₁ instead.
/// </code>
/// The first stages are probes: their steps are tiny, and only show secants. <see cref="ExcessLoss"/> says how much is left to gain.
/// <para>The rule takes only square roots and the four operations, so all machines get the same bits from the same sums.</para>
/// </summary>
internal sealed record AdaptiveStage
{
    /// <summary>The <see cref="Margin"/> of a run in which no stage has failed.</summary>
    private const double FirstMargin = 1.1;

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

    /// <summary>The first steps are this fraction of the model's length, or of 1. They only show secants.</summary>
    private const double ProbeStep = 1e-4;
    private const double ProbeLength = 3;

    /// <summary>The factor by which a probe's steps change if they were far too long, or too short to show a secant.</summary>
    private const double ProbeJump = 1e3;

    /// <summary>All numbers stay within the range of float32, in which they may travel.</summary>
    public const double Largest = 1e24;

    private const double LargestCondition = 1e12;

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
    public double Excess { get; init; }

    /// <summary>The coordinate that is furthest from its optimum at the first point; null where that is not known.</summary>
    public CoordinateLag? Lag { get; init; }

    /// <summary>Whether rounding explains the pooled gradient at its first point.</summary>
    public bool IsAtRest { get; init; }

    /// <summary>The steepest secant of the stage before.</summary>
    public double LastSecant { get; init; }

    /// <summary>The stages for which L may not fall.</summary>
    public int HeldStages { get; init; }

    /// <summary>L over the steepest secant of the last two stages.</summary>
    public double Margin { get; init; } = FirstMargin;

    /// <summary>The least L so far; 0 during the probe. Kinks and rounding only raise L, so the result is judged by this one.</summary>
    public double LeastL { get; init; }

    /// <summary>How much the pooled loss has fallen since the start of the run.</summary>
    public double Gain { get; init; }

    /// <summary>F − F* at the first point, if no direction is flatter than those that the run has seen.</summary>
    public double Gap { get; init; }

    /// <summary>A change of a node's gradient below this length is rounding.</summary>
    public double GradientNoise { get; init; }

    /// <summary>A change of the pooled loss below this size is rounding.</summary>
    public double LossNoise { get; init; }

    /// <summary>Whether no secant has told L yet.</summary>
    private bool IsProbe => LeastL == 0;

    /// <summary>The first stage of a run.</summary>
    public static AdaptiveStage First(PooledPoint at, double time)
    {
        double l = PooledPoint.LengthOf(at.Gradient) / (ProbeStep * Math.Max(1, PooledPoint.LengthOf(at.X)));
        return new AdaptiveStage { L = l > 0 ? l : 1, Mu = Largest }.From(at, time);
    }

    /// <summary>|Δg|²/⟨Δg, Δx⟩, which is at most L for a convex function. Diverging rows count as a steep secant.</summary>
    public double SteepnessOf(Secant secant)
    {
        if (!double.IsFinite(secant.Square + secant.Inner))
            return ProbeJump * L;
        if (secant.Square <= GradientNoise * GradientNoise)
            return 0;
        double steepness = secant.Inner > 0 ? Math.Min(secant.Square / secant.Inner, ProbeJump * L) : 0;
        return secant.Square > MostGrowth * 2 * L * Gap ? Math.Max(steepness, FirstMargin * Cut * L) : steepness;
    }

    /// <summary>Whether a secant is too steep for this stage. Its gradient must not move any row.</summary>
    public bool IsCutBy(double steepness) => steepness > Cut * L;

    /// <summary>Whether the values show a fall, so that <see cref="Next"/> needs no gradient at the first point.</summary>
    public bool IsClearlyAbove(PooledPoint end) => end.IsFinite && end.Value < Value - LossNoise;

    /// <summary>The stage after this one, and whether it starts at <paramref name="start"/>, because this one is undone.</summary>
    /// <param name="start">The first point. Its gradient may be empty where <see cref="IsClearlyAbove"/> holds.</param>
    /// <param name="end">The nodes' mean.</param>
    /// <param name="momentum">The mean of x̃ − x, in the coordinates of the points.</param>
    /// <param name="secant">The largest <see cref="SteepnessOf"/> at any node.</param>
    /// <param name="time">The time now.</param>
    /// <param name="isDisturbed">Whether nodes have come, gone or moved during the stage.</param>
    public (AdaptiveStage Stage, bool IsUndone) Next(
        PooledPoint start,
        PooledPoint end,
        ReadOnlyMemory<double> momentum,
        double secant,
        double time,
        bool isDisturbed
    )
    {
        double slopeAtEnd = end.SlopeAlong(start, end);
        double rise = end.Value - start.Value;
        // The trapezoid rule ties the two slopes to the rise. It is exact for a quadratic, and so near the optimum, where values blur.
        double slopeAtStart = start.Gradient.Length == 0 ? 2 * rise - slopeAtEnd : start.SlopeAlong(start, end);
        bool isBlurred = !(Math.Abs(rise) > LossNoise && rise >= slopeAtStart && rise <= slopeAtEnd);
        if (isBlurred && start.Gradient.Length > 0)
            rise = (slopeAtStart + slopeAtEnd) / 2;
        bool hasOverflown = !end.IsFinite || (double.IsNaN(end.Value) && !double.IsNaN(start.Value));
        // Far from the optimum, the trapezoid rule may be wrong. But a convex loss rises by the slope at the end at most.
        bool isDoubtful = double.IsNaN(end.Value) && slopeAtEnd > Doubt * Gain;
        // A change of members may end a stage before it has shown anything.
        bool isTelling = IsCutBy(secant) ? !isDisturbed : time - Start > Length / 2;
        if (hasOverflown || isDoubtful || !(rise < 0))
        {
            AdaptiveStage again =
                !isTelling ? this
                : isDisturbed ? this with { Mu = Wariness * Wariness * Mu }
                : AfterFailure(secant);
            return (again.From(start, time), true);
        }

        double length = end.DistanceFrom(start);
        double curvature = (slopeAtEnd - slopeAtStart) / length / length;
        AdaptiveStage next = isTelling ? AfterSuccess(secant, length, curvature) : this;
        next = (next with { Gain = Gain - rise }).From(end, time, curvature);
        // What the last stage has gained counts as left. So a flat direction has one more stage to show itself.
        double gap = Math.Max(next.Gap, isTelling ? -rise : Gap + rise);
        bool keepsMomentum = !IsProbe && end.SlopeAlong(momentum) < 0;
        return (next with { Gap = gap, HasMomentum = keepsMomentum }, false);
    }

    /// <summary>The same after a change of the nodes.</summary>
    public AdaptiveStage Disturbed() => this with { Margin = Math.Max(FirstMargin, Margin / Wariness) };

    /// <summary>A stage with these constants, which starts at rest from a point.</summary>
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
            Gap = gradient * gradient / (2 * flattest),
            GradientNoise = 100 * rounding * (at.Spread + l * size),
            LossNoise = 10 * rounding * ((double.IsNaN(at.Value) ? 0 : Math.Abs(at.Value)) + l * size * size),
        };
    }

    private AdaptiveStage AfterSuccess(double secant, double step, double curvature)
    {
        if (IsProbe)
            return AfterProbe(secant);
        secant = Math.Min(secant, MostRiseOfL * L);
        // Steps within the noise show no secants, however steep the objectives are.
        double leastL = HeldStages == 0 && L * step > 100 * GradientNoise ? L / MostFallOfL : L;
        return this with
        {
            L = Math.Max(Margin * Math.Max(secant, LastSecant), leastL),
            Mu = IsAtRest ? Mu : Math.Max(curvature / Flattening, Mu / MostFallOfMu),
            LastSecant = secant,
            HeldStages = Math.Max(0, HeldStages - 1),
        };
    }

    private AdaptiveStage AfterFailure(double secant)
    {
        if (IsProbe)
            return AfterProbe(secant);
        secant = Math.Min(secant, MostRiseOfL * L);
        // Momentum may overshoot, and at rest the loss cannot fall. Any other failure says that the steps were too long.
        bool hasOtherCause = HasMomentum || IsAtRest;
        bool isUnexplained = !hasOtherCause && secant < L;
        double margin = isUnexplained ? Wariness * Margin : Margin;
        bool wasHidden = secant > L && Cut * LastSecant < L;
        return this with
        {
            L = Math.Max(margin * secant, hasOtherCause ? L : Wariness * L),
            // A larger L alone makes the stage longer, so that it would go the same way again.
            Mu = isUnexplained ? Wariness * Wariness * Mu : Mu,
            Margin = margin,
            LastSecant = secant,
            HeldStages = wasHidden ? StagesHeld : HeldStages,
        };
    }

    private AdaptiveStage AfterProbe(double secant) =>
        secant == 0 ? this with { L = IsAtRest ? L : L / ProbeJump, Mu = Largest }
        : IsCutBy(secant) ? this with { L = FirstMargin * secant, Mu = Largest }
        : this with { L = FirstMargin * secant, Mu = Largest, LeastL = FirstMargin * secant, LastSecant = secant };
}

/// <summary>How a node's gradient g has changed between two points.</summary>
/// <param name="Square">|Δg|².</param>
/// <param name="Inner">⟨Δg, Δx⟩.</param>
internal readonly record struct Secant(double Square, double Inner);
