using Gossip.Methods.Linear;
using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>
/// L-BFGS on objectives of which only values and gradients are known, by their <see cref="Objectives.Programs.ObjectiveSums"/>.
/// The fit ends when at most a goal of the first excess loss is left, by the smaller of two figures:
/// <code>
/// a bound, where the objectives state μ:  |∇F|²/(2μ)
/// an estimate:                            the largest of the next step's promise, the last step's gain, and κ·max ρ²
/// </code>
/// The steps know only the directions that they have taken. So the estimate also asks each coordinate, as <see cref="ExcessLoss"/> does:
/// ρ is its gradient over the largest that it has had, and κ is the assumed condition number after each coordinate is scaled.
/// After a steep start, all these figures are tiny wherever the fit is. So a doubtful end begins a new descent, which forgets them.
/// </summary>
internal sealed class ObjectiveFit : LbfgsDescent
{
    /// <summary>The most pairs. A user's gradient is dear, so a small model keeps more of them than a linear fit does.</summary>
    private const int MostMemory = 100,
        LeastMemory = 10;

    /// <summary>The pairs may have so many numbers, or those of <see cref="LeastMemory"/>.</summary>
    private const int MemoryNumbers = 1 << 22;

    /// <summary>The fewest passes without progress after which the fit gives up.</summary>
    private const int Patience = 30;

    /// <summary>The ρ that the rounding of float32 explains.</summary>
    private const double SingleRounding = 1e-6;

    /// <summary>The relative length of the step to <see cref="BesideInUnmoved"/>.</summary>
    private const double ProbeStep = 1e-2;

    /// <summary>A descent began on a cliff if it has gained so many times the size of its last loss, or of 1.</summary>
    private const double Cliff = 1e3;

    private readonly double[] _origin;
    private readonly double _goal;
    private readonly bool _isSingle;
    private SlopeCheck _check;
    private double[] _scales = [];
    private double _mu;
    private double _gain;
    private double _lastGain;
    private int _trials;
    private int _failures;
    private bool _hasNoStep;
    private Mark _progress = new(0, 0, 1);

    /// <param name="shape">The size of the model.</param>
    /// <param name="origin">The start of the run, to which the excess loss refers.</param>
    /// <param name="best">The parameters of an earlier attempt; null begins at the origin.</param>
    /// <param name="goal">The fraction of the first excess loss that may remain.</param>
    /// <param name="isSingle">Whether the objectives compute in float32.</param>
    public ObjectiveFit(ModelShape shape, double[] origin, double[]? best, double goal, bool isSingle)
        : base(
            new(new UnknownFamily(), shape, HasIntercept: false, new(new double[origin.Length])) { Start = best ?? origin },
            Math.Clamp(MemoryNumbers / 2 / origin.Length, LeastMemory, MostMemory)
        )
    {
        (_origin, _goal, _isSingle) = (origin, goal, isSingle);
        _check = NewCheck();
    }

    /// <summary>The fraction of the first excess loss that is left at <see cref="Fit.X"/>. A restart counts as the first point.</summary>
    public double Excess { get; private set; } = 1;

    /// <summary>The coordinate whose gradient has fallen least; null before the first step.</summary>
    public CoordinateLag? Lag { get; private set; }

    /// <summary>Whether all objectives together state a μ above 0 that no step has refuted.</summary>
    public bool IsConvex => _mu > 0;

    /// <summary>The coordinates that have never had a gradient. The point may be a saddle in them.</summary>
    public int Unmoved => _scales.AsSpan().Count(0.0);

    /// <summary>The change of the values over what the gradient says of it, once the two are known to differ; else null.</summary>
    public double? WrongRatio { get; private set; }

    /// <summary>Whether the loss has fallen to the edge of the numbers of float32, without a minimum.</summary>
    public bool IsUnbounded => !HasConverged && Value < -AdaptiveStage.Largest * Math.Max(1, At.Weight);

    /// <summary>Whether a point without a finite loss or gradient has been tried since the last progress.</summary>
    public bool IsAtWall { get; private set; }

    /// <summary>Steps may also creep along the edge of the loss's domain, where most of the tried points fail.</summary>
    private bool HasStalled => _trials > _progress.Trials + Math.Max(Patience, _progress.Trials / 4) || _failures > Patience + _trials / 4;

    /// <summary>The largest gain that does not make a start a cliff.</summary>
    private double UsualGain => Cliff * Math.Max(1, Math.Abs(Value));

    /// <summary>Whether the last descent may have ended only because of the curvatures and scales of distant points.</summary>
    private bool IsEndInDoubt =>
        WrongRatio is null && Lag is { Fraction: > 0 } && (_gain > UsualGain || _hasNoStep || (HasKeptSlope && Excess <= _goal));

    protected override IEnumerable<SumRequest> Steps()
    {
        // A later attempt asks at its best point first, since members keep the point of the first request.
        if (!X.AsSpan().SequenceEqual(_origin))
            yield return new(X, Wanted.Gradient);
        yield return new(_origin, Wanted.Gradient | Wanted.Diagonal);
        _scales = [.. Totals.Diagonal];
        _gain = Math.Max(0, Totals.Loss - Value);
        _mu = Totals.Curvatures;
        foreach (SumRequest request in Descent().Concat(Restarts()))
            yield return request;
        if (Excess <= _goal && Unmoved > 0)
        {
            // A goal must not end the run before this last test.
            double reached = Excess;
            Excess = 1;
            yield return new(BesideInUnmoved(), Wanted.Gradient);
            bool hasSlope = Enumerable.Range(0, _scales.Length).Any(c => _scales[c] == 0 && Totals.Gradient[c] != 0);
            if (!hasSlope && Math.Abs(Totals.Loss - Value) > Math.Max(10 * _check.NoiseOf(Value), _goal * _gain))
                WrongRatio = double.PositiveInfinity;
            else
                Excess = reached;
        }
        HasConverged = Excess <= _goal && WrongRatio is null;
    }

    /// <summary>Nothing tells the scale of the first step, so it has the length 1.</summary>
    protected override double FirstSize(double reach, double decrement) =>
        Pairs.Count == 0 && reach == 1 ? 1 / Math.Sqrt(decrement)
        : Pairs.HasLast ? 1
        : reach;

    /// <summary>A pair must have the step that the objectives have seen.</summary>
    protected override double[] Trial(double size) =>
        _isSingle ? Array.ConvertAll(base.Trial(size), each => (double)(float)each) : base.Trial(size);

    protected override double Judge(double[] trial, double slope)
    {
        _trials++;
        double[] step = FitVectors.Along(trial, -1, X);
        double atStart = FitVectors.Dot(At.Gradient, step);
        double atEnd = FitVectors.Dot(Totals.Gradient, step);
        if (!double.IsFinite(Totals.Loss + atEnd))
        {
            IsAtWall = true;
            _failures++;
            return HasStalled ? Hopeless : Shortening(double.NaN, slope);
        }
        _hasNoStep = !(atStart < 0);
        if (_hasNoStep)
            return Hopeless;
        double rise = _check.Rise(Value, Totals.Loss, atStart, atEnd, _gain);
        WrongRatio = _check.WrongRatio;
        if (WrongRatio is not null)
            return Hopeless;
        if (_check.IsInDoubt)
            return SlopeCheck.Shrinking;
        if (rise > Sufficient * atStart)
            return HasStalled ? Hopeless : ShorteningOfRise(rise, atStart);
        // Short steps show rounding, and no curvature.
        if (-rise > _check.NoiseOf(Value) && atEnd - atStart < _mu / 2 * FitVectors.Dot(step, step))
            _mu = 0;
        _lastGain = -rise;
        _gain += _lastGain;
        return Accepted;
    }

    protected override bool Ends(double decrement)
    {
        for (int c = 0; c < _scales.Length; c++)
            _scales[c] = Math.Max(_scales[c], Math.Abs(Slopes[c]));
        Lag = CoordinateLag.Of(Slopes, _scales);
        double ρ = Lag.Fraction;
        // Without a pair, the decrement has no unit.
        double promise = Pairs.Count > 0 || ρ == 0 ? Math.Abs(decrement) / 2 : double.PositiveInfinity;
        double ofCoordinates = _isSingle && ρ <= SingleRounding ? 0 : Math.Min(1, ExcessLoss.HiddenCondition * ρ * ρ);
        double estimate = ρ == 0 ? 0 : Math.Max(FractionOf(Math.Max(promise, _lastGain)), ofCoordinates);
        double bound = IsConvex ? FractionOf(Math.Max(promise, FitVectors.Dot(Slopes, Slopes) / (2 * _mu))) : 1;
        IsEstimate = !IsConvex || estimate < bound;
        Excess = Math.Min(estimate, bound);
        if (_gain > _progress.Gain + _check.NoiseOf(Value) || ρ < _progress.Fraction / 2)
        {
            _progress = new(_trials, _gain, ρ);
            IsAtWall &= HasStalled;
        }
        return Excess <= _goal || !(decrement > 0) || HasStalled;
    }

    /// <summary>New descents, as long as the last one has gained something and has a doubtful end.</summary>
    private IEnumerable<SumRequest> Restarts()
    {
        Ending? standing = null;
        bool hasGained = true;
        while (hasGained && IsEndInDoubt)
        {
            standing ??= new(Excess, IsEstimate, Value - _goal * Math.Min(_gain, UsualGain));
            double before = Value;
            Excess = 1;
            yield return new(X, Wanted.Gradient | Wanted.Diagonal);
            Forget();
            foreach (SumRequest request in Descent())
                yield return request;
            hasGained = before - Value > Math.Max(_check.NoiseOf(before), _goal * Math.Abs(before));
            if (Value < standing.LeastValue - _check.NoiseOf(Value))
                standing = null;
        }
        // A descent that starts at the minimum finds only rounding, and so confirms the end before it.
        if (standing is not null && standing.Excess < Excess)
            (Excess, IsEstimate) = (standing.Excess, standing.IsEstimate);
    }

    /// <summary>Drops what earlier points have shown. The last request must have the gradients' sizes at <see cref="Fit.X"/>.</summary>
    private void Forget()
    {
        Pairs.Clear();
        for (int c = 0; c < _scales.Length; c++)
            _scales[c] = Totals.Diagonal[c] > 0 ? Totals.Diagonal[c] : _scales[c];
        _gain = Math.Min(_gain, Math.Abs(Value));
        (_lastGain, _hasNoStep) = (0, false);
        _check = NewCheck();
        _progress = new(_trials, _gain, 1);
    }

    private SlopeCheck NewCheck() => new(_isSingle ? SingleRounding : 1e-13);

    /// <summary>A point that shows whether the loss depends on the coordinates that have had no gradient, and so no step.</summary>
    private double[] BesideInUnmoved() =>
        [.. X.Select((each, c) => _scales[c] == 0 ? each + ProbeStep * Math.Max(1, Math.Abs(each)) * (1 + Math.Sin(c) / 2) : each)];

    /// <summary>Some excess of the total as a fraction of the first.</summary>
    private double FractionOf(double excess) =>
        double.IsFinite(excess) ? Math.Min(1, ExcessLoss.FractionOf(excess, _gain, Value, counted: At.Weight)) : 1;

    /// <summary>The last moment at which the loss or the gradient fell clearly.</summary>
    private readonly record struct Mark(int Trials, double Gain, double Fraction);

    /// <summary>The end of a descent, which a value below <paramref name="LeastValue"/> refutes.</summary>
    private sealed record Ending(double Excess, bool IsEstimate, double LeastValue);

    /// <summary>A loss that has no rows, and may be negative.</summary>
    private sealed class UnknownFamily : GlmFamily
    {
        public override bool HasDispersion => false;

        public override bool IsNonnegative => false;

        public override Objectives.Losses.PredictionLoss LossOf(int outputs) => throw new NotSupportedException("an objective has no rows");
    }
}
