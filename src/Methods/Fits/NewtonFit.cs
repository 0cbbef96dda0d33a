using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>
/// Damped proximal Newton (Lee, Sun and Saunders, 2014). The first pass expands each loss at its target, which gives a good first point
/// and a Hessian H₁ that is as regular as the features. Each step d minimises the model with H + μH₁, and a line search shortens it.
/// The certificate is Newton's decrement √(dᵀHd/τ) of the undamped step.
/// </summary>
internal sealed class NewtonFit(FitProblem problem, double tolerance) : Fit(problem)
{
    /// <summary>The least μ. It keeps a flat direction solvable, and moves no optimum.</summary>
    private const double LeastDamping = 1e-13;

    /// <summary>A column is aliased if the earlier columns leave a smaller share of its squares.</summary>
    public const double Aliasing = 1e-11;

    /// <summary>So many steps whose effect rounding hides end the fit.</summary>
    private const int MostIdleSteps = 4;

    private Symmetric _first = null!;
    private Symmetric? _hessian;
    private int[] _free = [];
    private double[] _target = [];
    private double[] _step = [];
    private double _earlierDistance = double.NaN;

    /// <summary>The parameters that are fitted. The others are aliased, and stay 0.</summary>
    public IReadOnlyList<int> Free => _free;

    /// <summary>
    /// The parameters that grow without end, because their features separate classes or mark only zero counts. The last step then still
    /// changes some predictions by about 1, where the curvature has vanished, and the decrement falls only linearly.
    /// </summary>
    public int[] Separating()
    {
        if (Problem.Family.HasDispersion || !Penalty.IsZero || _hessian is null || !HasConverged)
            return [];
        double change = _first.Form(_step);
        if (change < 0.1 * At.Weight / At.Rows || change < 15 * _hessian.Form(_step) || Distance < 0.4 * _earlierDistance)
            return [];
        Covariance regular = new(new(_first, _free), 1, null);
        double[] moves = [.. _step.Select((move, k) => move == 0 ? 0 : Math.Abs(move) / regular.StandardError(k, _step.Length))];
        return Array.FindAll(_free, k => moves[k] > 0.02 * moves.Max());
    }

    /// <summary>The covariance of the parameters: classical, or the sandwich around the lower triangle of a meat.</summary>
    public Covariance Covariance(ReadOnlySpan<double> meat) =>
        new(new(_hessian!, _free), Dispersion(_free.Length), meat.IsEmpty ? null : new(X.Length, meat));

    protected override IEnumerable<SumRequest> Steps()
    {
        Wanted expansion = Problem.Family.IsQuadratic ? Wanted.Gradient : Wanted.Gradient | Wanted.Hessian;
        yield return new(X, Wanted.Gradient | Wanted.Hessian | Wanted.FromTargets);
        _first = HessianOf(At);
        _free = Penalty.Kinks is null ? [.. new Factor(_first, Problem.ByPrecedence(), Aliasing).Kept] : Problem.ByPrecedence();
        double[] trial = Problem.Start is null ? Minimiser(_first) : WithoutAliased(X);
        yield return new(trial, expansion);
        if (Problem.Start is null && !Suffices(ValueAt(trial), 0))
            yield return new(trial = X, expansion);
        Accept(trial);

        double damping = LeastDamping;
        for (int idle = 0; !Certify() && idle < MostIdleSteps; )
        {
            (double[] target, double slope) = Damped(ref damping);
            double[] step = FitVectors.Along(target, -1, X);
            double size = 1;
            yield return new(trial = target, expansion);
            // The model of a quadratic loss is exact. Comparing its values would only see the rounding of large targets.
            while (!Problem.Family.IsQuadratic && !Suffices(ValueAt(trial), size * slope))
            {
                if (IsRounding(size * slope))
                    yield break;
                size *= Shortening(ValueAt(trial), size * slope);
                yield return new(trial = Penalty.Clamp(FitVectors.Along(X, size, step)), expansion);
            }
            // After a shortened step, μ adds the curvature that the model lacked along it.
            double lacking = (1 / size - 1) * (_hessian!.Form(step) / _first.Form(step) + damping);
            damping = size < 1 ? damping + lacking : Math.Max(LeastDamping, damping / 10);
            idle += (Problem.Family.IsQuadratic || IsRounding(slope)) && !(Distance < 0.9 * _earlierDistance) ? 1 : 0;
            Accept(trial);
        }
    }

    /// <summary>Measures the distance at the accepted point, and says whether it is small enough.</summary>
    private bool Certify()
    {
        _hessian = Problem.Family.IsQuadratic ? _first : HessianOf(At);
        Symmetric h = _hessian.Plus(LeastDamping, _first);
        _target = Minimiser(h);
        _step = FitVectors.Along(_target, -1, X);
        (_earlierDistance, Distance) = (Distance, Math.Sqrt(Math.Max(0, h.Form(_step)) / Scale(_free.Length)));
        return HasConverged = Distance <= tolerance;
    }

    /// <summary>The end of the damped step, and its first-order change of F. A model that promises a loss below zero is damped more.</summary>
    private (double[] Target, double Slope) Damped(ref double damping)
    {
        for (; ; damping *= 10)
        {
            double[] target = damping > LeastDamping ? Minimiser(_hessian!.Plus(damping, _first)) : _target;
            double slope = FitVectors.Dot(FitVectors.Along(target, -1, X), At.Gradient) + Penalty.KinkValue(target) - Penalty.KinkValue(X);
            if (!Problem.Family.IsNonnegative || damping >= 1 || -slope <= 4 * Value)
                return (target, slope);
        }
    }

    /// <summary>The minimiser of the model around <see cref="Fit.X"/> that has this Hessian.</summary>
    private double[] Minimiser(Symmetric h) =>
        Penalty.Kinks is { } kinks
            ? ProximalStep.Minimiser(h, At.Gradient.ToArray(), X, kinks, _free)
            : FitVectors.Along(X, -1, new Factor(h, _free).Solve(At.Gradient));

    private Symmetric HessianOf(RowTotals totals) => new Symmetric(X.Length, totals.Hessian).AddDiagonal(1, Penalty.L2);

    private double[] WithoutAliased(double[] x)
    {
        double[] kept = new double[x.Length];
        foreach (int k in _free)
            kept[k] = x[k];
        return kept;
    }
}
