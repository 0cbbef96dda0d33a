using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>
/// L-BFGS on a linear model, preconditioned by sums over its rows. It ends when <see cref="DecrementBound"/> certifies the distance to the
/// optimum. Until then, that distance is an estimate: the larger of the quasi-Newton decrement and of the distance that the last fifth of
/// the steps has covered.
/// </summary>
internal sealed class LbfgsFit(FitProblem problem, double tolerance) : LbfgsDescent(problem, problem.IsWide ? LongMemory : Memory)
{
    /// <summary>The pairs that are kept. Beside the passes over a wide dense table, more cost little, and halve the passes.</summary>
    private const int Memory = 10,
        LongMemory = 64;

    /// <summary>The step after which the preconditioner is measured anew. The curvature changes little afterwards.</summary>
    private const int Refresh = 8;

    /// <summary>The fewest steps over which the decrease is taken.</summary>
    private const int LeastWindow = 3;

    /// <summary>A weak penalty gives a loose bound. An estimate so many times below the tolerance ends the fit without a certificate.</summary>
    private const double Loosest = 100;

    /// <summary>Within so many tolerances, the next step may be the last.</summary>
    private const double LastStep = 2;

    /// <summary>The Gram matrix takes about as long as a pass for each so many columns.</summary>
    private const int ColumnsPerPass = 16;

    private readonly List<double> _values = [];
    private DecrementBound? _bound;
    private bool _isWithinTolerance;
    private int _steps;

    /// <summary>
    /// The step from which on gradients are whitened. That of a wide table waits until the steps have cost as much, since most are
    /// certified before. An estimate cannot end the wait, since it does not see the flat valleys between correlated columns.
    /// </summary>
    private int _whiteningStep = problem is { IsWide: true, Penalty.IsZero: false } ? problem.Shape.Width / ColumnsPerPass : 0;

    protected override IEnumerable<SumRequest> Steps()
    {
        // At the start, all residuals may lie where Huber's loss has no curvature. At the targets, none does.
        bool mayBeFlat = Problem.Family is { HasDispersion: true, IsQuadratic: false };
        yield return new(X, Wanted.Gradient | Preconditioner.Needs(ProblemIn(0)) | (mayBeFlat ? Wanted.FromTargets : Wanted.None));
        Preconditioner = Preconditioner.Of(ProblemIn(0), At, Penalty.L2, null);
        _bound = DecrementBound.For(Problem, Penalty.L2);
        if (mayBeFlat)
        {
            yield return new(X, Wanted.Gradient);
            Accept(X);
        }
        foreach (SumRequest request in Descent())
            yield return request;
        HasConverged = _isWithinTolerance;
    }

    protected override Wanted WantedIn(int step) =>
        Wanted.Gradient | (Refreshes(step) ? Preconditioner.Needs(ProblemIn(step)) : ForCertificate());

    /// <summary>The first step promises no more than the whole loss.</summary>
    protected override double FirstSize(double reach, double decrement) =>
        Pairs.Count == 0 && Problem.Family.IsNonnegative ? Math.Min(reach, 2 * Value / decrement) : reach;

    protected override double Judge(double[] trial, double slope)
    {
        double value = ValueAt(trial);
        return Suffices(value, slope) ? Accepted
            : IsRounding(slope) ? Hopeless
            : Shortening(value, slope);
    }

    protected override void EndStep(int step)
    {
        _steps = step;
        if (!Refreshes(step))
            return;
        Preconditioner = Preconditioner.Of(ProblemIn(step), At, Penalty.L2, Preconditioner);
        if (!ProblemIn(step).Whitens)
            return;
        // The steps so far have not seen the valleys, and say nothing of what is left.
        Pairs.Clear();
        _values.Clear();
    }

    protected override bool Ends(double decrement)
    {
        _values.Add(Value);
        int window = Math.Max(LeastWindow, _values.Count / 5);
        double decrease = _values[Math.Max(0, _values.Count - 1 - window)] - Value;
        double estimate = InStandardErrors(Math.Max(Math.Max(0, decrement), 2 * decrease));
        double certified = InStandardErrors(_bound?.Of(Slopes, At) ?? double.PositiveInfinity);
        IsEstimate = !(certified <= tolerance);
        Distance = IsEstimate ? estimate : certified;
        _isWithinTolerance = Distance <= tolerance && (!IsEstimate || _values.Count > window || decrement == 0);
        bool awaitsCertificate = IsEstimate && _bound is not null && estimate > tolerance / Loosest;
        bool isStuck = !(decrement > 0) || (_values.Count > 4 * window && IsRounding(decrease));
        bool ends = isStuck || (_isWithinTolerance && !awaitsCertificate);
        if (!IsEstimate || !Problem.Whitens || _steps >= _whiteningStep)
            return ends;
        (_whiteningStep, _isWithinTolerance) = (ends ? _steps + 1 : _whiteningStep, false);
        return !(decrement > 0);
    }

    private FitProblem ProblemIn(int step) => Problem with { Whitens = Problem.Whitens && step >= _whiteningStep };

    private bool Refreshes(int step) => ProblemIn(step).Whitens ? step == _whiteningStep : step == Refresh && !Problem.Family.IsQuadratic;

    /// <summary>The further sums with which the next point could be certified.</summary>
    private Wanted ForCertificate() =>
        _bound is { Needs: not Wanted.None } && InStandardErrors(_bound.Least(Slopes)) <= LastStep * tolerance ? _bound.Needs : Wanted.None;

    private double InStandardErrors(double squaredDecrement) => Math.Sqrt(squaredDecrement / Scale(0));
}
