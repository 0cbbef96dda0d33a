using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>
/// Preconditioned L-BFGS with backtracking. With absolute values or bounds, a step stays within its orthant and stops at zero exactly, as in
/// OWL-QN (Andrew and Gao, 2007). A subclass adds what it knows of the loss: how a step is judged, and how far the optimum is.
/// </summary>
/// <param name="problem">The problem.</param>
/// <param name="memory">The most pairs that stand for the Hessian.</param>
internal abstract class LbfgsDescent(FitProblem problem, int memory) : Fit(problem)
{
    /// <summary>The verdicts of <see cref="Judge"/> that end a line search.</summary>
    protected const double Accepted = 1,
        Hopeless = 0;

    /// <summary>The share of its slope that a step must not keep.</summary>
    private const double Steep = 0.9;

    private readonly double[] _uphill = new double[problem.Shape.Dimension];

    protected CurvaturePairs Pairs { get; } = new(problem.Shape.Dimension, memory);

    /// <summary>The gradient at <see cref="Fit.X"/>, with the slopes of the kinks.</summary>
    protected double[] Slopes { get; } = new double[problem.Shape.Dimension];

    protected Preconditioner Preconditioner { get; set; } = Preconditioner.Identity;

    /// <summary>Whether the last step has hardly changed its slope, and so was too short (Wolfe's condition).</summary>
    protected bool HasKeptSlope { get; private set; }

    /// <summary>The steps from <see cref="Fit.X"/>, whose sums must be known.</summary>
    protected IEnumerable<SumRequest> Descent()
    {
        double reach = 1;
        HasKeptSlope = false;
        for (int step = 1; ; step++)
        {
            double decrement = Direct();
            if (Ends(decrement))
                yield break;
            Wanted wanted = WantedIn(step);
            double size = FirstSize(reach, decrement);
            while (true)
            {
                double[] trial = Trial(size);
                yield return new(trial, wanted);
                double factor = Judge(trial, -size * decrement);
                if (factor == Hopeless)
                    yield break;
                if (factor == Accepted)
                {
                    Move(trial);
                    break;
                }
                size *= factor;
            }
            HasKeptSlope = Penalty.Kinks is null && FitVectors.Dot(At.Gradient, _uphill) > Steep * decrement;
            reach = HasKeptSlope ? 4 * size : 1;
            EndStep(step);
        }
    }

    /// <summary>Finds how far the optimum is, and returns whether no further step is to be taken.</summary>
    /// <param name="decrement">The decrease that the slope of the next step promises.</param>
    protected abstract bool Ends(double decrement);

    /// <summary>The sums that a step needs. Steps count from 1.</summary>
    protected virtual Wanted WantedIn(int step) => Wanted.Gradient;

    /// <summary>The multiple of the direction that is tried first, given the one that the last step suggests.</summary>
    protected abstract double FirstSize(double reach, double decrement);

    /// <summary>The factor by which the last tried step shrinks; else <see cref="Accepted"/> or <see cref="Hopeless"/>.</summary>
    /// <param name="trial">The point of the last request.</param>
    /// <param name="slope">The step's first-order change of F, below 0.</param>
    protected abstract double Judge(double[] trial, double slope);

    /// <summary>Follows the move of a step.</summary>
    protected virtual void EndStep(int step) { }

    /// <summary>The point at a multiple of the direction.</summary>
    protected virtual double[] Trial(double size)
    {
        double[] trial = FitVectors.Along(X, -size, _uphill);
        for (int k = 0; k < Penalty.Kinks?.Length; k++)
            trial[k] = Penalty.Kinks[k].Stop(X[k], trial[k]);
        return trial;
    }

    /// <summary>Finds the direction of the next step, and returns the decrease that its slope promises.</summary>
    private double Direct()
    {
        At.Gradient.CopyTo(Slopes);
        Kink[] kinks = Penalty.Kinks ?? [];
        for (int k = 0; k < kinks.Length; k++)
            Slopes[k] = kinks[k].Slope(X[k], Slopes[k]);
        Slopes.CopyTo(_uphill, 0);
        Pairs.Solve(_uphill, Preconditioner);
        // A coordinate that rests may leave only downhill.
        for (int k = 0; k < kinks.Length; k++)
            _uphill[k] = kinks[k].Holds(X[k]) && _uphill[k] * Slopes[k] <= 0 ? 0 : _uphill[k];
        return FitVectors.Dot(Slopes, _uphill);
    }

    private void Move(double[] trial)
    {
        (double[] from, RowTotals before) = (X, At);
        Accept(trial);
        Pairs.Add(from, X, before.Gradient, At.Gradient, ofMovingOnly: Penalty.Kinks is not null);
    }
}
