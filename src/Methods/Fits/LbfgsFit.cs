using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>
/// Preconditioned L-BFGS with backtracking. With absolute values or bounds, a step stays within its orthant and stops at zero exactly, as in
/// OWL-QN (Andrew and Gao, 2007). It ends when <see cref="DecrementBound"/> certifies the distance to the optimum. Until then, that
/// distance is an estimate: the larger of the quasi-Newton decrement and of the distance that the last fifth of the steps has covered.
/// </summary>
internal sealed class LbfgsFit(FitProblem problem, double tolerance) : Fit(problem)
{
    /// <summary>The step after which the preconditioner is measured anew. The curvature changes little afterwards.</summary>
    private const int Refresh = 8;

    /// <summary>The fewest steps over which the decrease is taken.</summary>
    private const int LeastWindow = 3;

    /// <summary>The share of its slope that a step must not keep.</summary>
    private const double Steep = 0.9;

    /// <summary>A weak penalty gives a loose bound. An estimate so many times below the tolerance ends the fit without a certificate.</summary>
    private const double Loosest = 100;

    /// <summary>Within so many tolerances, the next step may be the last.</summary>
    private const double LastStep = 2;

    private readonly CurvaturePairs _pairs = new(problem.Shape.Dimension);
    private readonly List<double> _values = [];
    private readonly double[] _slopes = new double[problem.Shape.Dimension];
    private readonly double[] _uphill = new double[problem.Shape.Dimension];
    private DecrementBound? _bound;
    private bool _isWithinTolerance;

    protected override IEnumerable<SumRequest> Steps()
    {
        foreach (SumRequest request in Descent())
            yield return request;
        HasConverged = _isWithinTolerance;
    }

    private IEnumerable<SumRequest> Descent()
    {
        Wanted curvature = Preconditioner.Needs(Problem);
        // At the start, all residuals may lie where Huber's loss has no curvature. At the targets, none does.
        bool mayBeFlat = Problem.Family is { HasDispersion: true, IsQuadratic: false };
        yield return new(X, Wanted.Gradient | curvature | (mayBeFlat ? Wanted.FromTargets : Wanted.None));
        Preconditioner preconditioner = Preconditioner.Of(Problem, At, Penalty.L2, null);
        _bound = DecrementBound.For(Problem, Penalty.L2);
        if (mayBeFlat)
        {
            yield return new(X, Wanted.Gradient);
            Accept(X);
        }
        double reach = 1;
        for (int step = 1; ; step++)
        {
            double decrement = Direct(preconditioner);
            if (Ends(decrement))
                yield break;
            bool refreshes = step == Refresh && !Problem.Family.IsQuadratic && !Problem.Whitens;
            Wanted wanted = Wanted.Gradient | (refreshes ? curvature : ForCertificate());
            // The first step promises no more than the whole loss.
            double size = _pairs.Count == 0 && Problem.Family.IsNonnegative ? Math.Min(reach, 2 * Value / decrement) : reach;
            while (true)
            {
                double[] trial = Trial(size);
                yield return new(trial, wanted);
                double value = ValueAt(trial);
                if (Suffices(value, -size * decrement))
                {
                    Move(trial, value);
                    break;
                }
                if (IsRounding(size * decrement))
                    yield break;
                size *= Shortening(value, -size * decrement);
            }
            // Where the slope has hardly changed, the step was too short (Wolfe's condition), so the next one tries a longer one.
            reach = Penalty.Kinks is null && Reals.Dot(At.Gradient, _uphill) > Steep * decrement ? 4 * size : 1;
            if (refreshes)
                preconditioner = Preconditioner.Of(Problem, At, Penalty.L2, preconditioner);
        }
    }

    /// <summary>Finds the direction of the next step, and returns the decrease that its slope promises.</summary>
    private double Direct(Preconditioner preconditioner)
    {
        At.Gradient.CopyTo(_slopes);
        Kink[] kinks = Penalty.Kinks ?? [];
        for (int k = 0; k < kinks.Length; k++)
            _slopes[k] = kinks[k].Slope(X[k], _slopes[k]);
        _slopes.CopyTo(_uphill, 0);
        _pairs.Solve(_uphill, preconditioner);
        // A coordinate that rests may leave only downhill.
        for (int k = 0; k < kinks.Length; k++)
            _uphill[k] = kinks[k].Holds(X[k]) && _uphill[k] * _slopes[k] <= 0 ? 0 : _uphill[k];
        return Reals.Dot(_slopes, _uphill);
    }

    /// <summary>Finds the distance to the optimum, and returns whether no further step is to be taken.</summary>
    private bool Ends(double decrement)
    {
        _values.Add(Value);
        int window = Math.Max(LeastWindow, _values.Count / 5);
        double decrease = _values[Math.Max(0, _values.Count - 1 - window)] - Value;
        double estimate = InStandardErrors(Math.Max(Math.Max(0, decrement), 2 * decrease));
        double certified = InStandardErrors(_bound?.Of(_slopes, At) ?? double.PositiveInfinity);
        IsEstimate = !(certified <= tolerance);
        Distance = IsEstimate ? estimate : certified;
        _isWithinTolerance = Distance <= tolerance && (!IsEstimate || _values.Count > window || decrement == 0);
        bool awaitsCertificate = IsEstimate && _bound is not null && estimate > tolerance / Loosest;
        bool isStuck = !(decrement > 0) || (_values.Count > 4 * window && IsRounding(decrease));
        return isStuck || (_isWithinTolerance && !awaitsCertificate);
    }

    /// <summary>The further sums with which the next point could be certified.</summary>
    private Wanted ForCertificate() =>
        _bound is { Needs: not Wanted.None } && InStandardErrors(_bound.Least(_slopes)) <= LastStep * tolerance
            ? _bound.Needs
            : Wanted.None;

    private double InStandardErrors(double squaredDecrement) => Math.Sqrt(squaredDecrement / Scale(0));

    private double[] Trial(double size)
    {
        double[] trial = Reals.Along(X, -size, _uphill);
        for (int k = 0; k < Penalty.Kinks?.Length; k++)
            trial[k] = Penalty.Kinks[k].Stop(X[k], trial[k]);
        return trial;
    }

    private void Move(double[] trial, double value)
    {
        (double[] from, RowTotals before) = (X, At);
        Accept(trial, value);
        _pairs.Add(from, X, before.Gradient, At.Gradient, ofMovingOnly: Penalty.Kinks is not null);
    }
}
