using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>
/// A minimisation that sees the rows only through sums. Its driver takes <see cref="Request"/> to all members and hands the total to
/// <see cref="Take"/>, until there is no request. It works with F(x) = Σ wφ + Σw·r(x), and knows no member, clock or thread.
/// </summary>
internal abstract class Fit(FitProblem problem)
{
    /// <summary>The share of the predicted decrease that a step must achieve (Armijo's rule).</summary>
    protected const double Sufficient = 1e-4;

    /// <summary>The relative error of a sum of losses.</summary>
    private const double Rounding = 1e-13;

    private IEnumerator<SumRequest>? _steps;
    private double _leastScale;

    /// <summary>Whether the next total is the first at the start.</summary>
    private bool _begins = true;

    /// <summary>The sums that are needed next; null when the fit has ended.</summary>
    public SumRequest? Request
    {
        get => _steps is null ? field = First() : field;
        private set;
    }

    /// <summary>The best parameters so far.</summary>
    public double[] X { get; private set; } = problem.Penalty.Clamp(problem.Start ?? new double[problem.Shape.Dimension]);

    /// <summary>The sums at <see cref="X"/>.</summary>
    public RowTotals At { get; private set; } = null!;

    /// <summary>F(<see cref="X"/>).</summary>
    public double Value { get; private set; }

    /// <summary>The distance from <see cref="X"/> to the optimum, in standard errors; NaN while it is unknown.</summary>
    public double Distance { get; protected set; } = double.NaN;

    /// <summary>Whether <see cref="Distance"/> is an estimate, and no bound.</summary>
    public bool IsEstimate { get; protected set; }

    /// <summary>Whether the fit has ended within its tolerance.</summary>
    public bool HasConverged { get; protected set; }

    protected FitProblem Problem => problem;

    /// <summary>Σw·r.</summary>
    protected Penalty Penalty { get; private set; } = problem.Penalty;

    /// <summary>The total of the last request.</summary>
    protected RowTotals Totals { get; private set; } = null!;

    /// <summary>Takes the total of <see cref="Request"/> over all members.</summary>
    public void Take(RowTotals totals)
    {
        Totals = totals;
        if (_begins)
        {
            _begins = false;
            Penalty = problem.Penalty.Times(totals.Weight);
            Accept(X);
            _leastScale = 1e-22 * Scale(0) + 1e-300;
        }
        Request = _steps!.MoveNext() ? _steps.Current : null;
    }

    /// <summary>
    /// τ, by which F is divided to be a negative log-likelihood: 1 without a dispersion, else Σwφ′²/Σwφ″ per degree of freedom.
    /// That is 2σ² for least squares.
    /// </summary>
    protected double Dispersion(int rank)
    {
        if (!problem.Family.HasDispersion)
            return 1;
        double meanCurvature = Math.Max(At.Curvatures / At.Weight, 1 / At.Rows);
        return At.SquaredSlopes / meanCurvature / Math.Max(1, At.Rows - rank);
    }

    /// <summary>
    /// τ as the unit of distances. A perfect fit has a floor, since its residuals are rounding. With more coefficients than rows, residuals
    /// say nothing of the noise. Then σ² is F for each row, which maximises the marginal likelihood of ridge regression.
    /// </summary>
    protected double Scale(int rank)
    {
        bool interpolates = problem.Family.IsQuadratic && problem.Shape.Width > At.Rows && Penalty.Kinks is null;
        double ofEvidence = interpolates ? 2 * Value / At.Rows / problem.Shape.Outputs : 0;
        return Math.Max(Math.Max(Dispersion(rank), ofEvidence), _leastScale);
    }

    /// <summary>The requests, one after another. The first is at <see cref="X"/>. After each, <see cref="Totals"/> has its total.</summary>
    protected abstract IEnumerable<SumRequest> Steps();

    /// <summary>F at the point of the last request.</summary>
    protected double ValueAt(double[] x) => Totals.Loss + Penalty.Value(x);

    /// <summary>Moves to the point of the last request. The gradient in <see cref="At"/> then includes that of the squares in r.</summary>
    protected void Accept(double[] x, double? value = null)
    {
        if (At == Totals)
            return;
        (X, At, Value) = (x, Totals, value ?? ValueAt(x));
        Penalty.AddSlopes(x, At.Gradient);
    }

    /// <summary>Whether a value is low enough for a step whose first-order change is <paramref name="slope"/> &lt; 0.</summary>
    protected bool Suffices(double value, double slope) => value <= Value + Sufficient * slope + Rounding * Math.Abs(Value);

    /// <summary>Whether a change of F is too small to be seen.</summary>
    protected bool IsRounding(double change) => !(Math.Abs(change) > Rounding * Math.Abs(Value));

    /// <summary>The factor for a step that did not suffice: the minimiser of the parabola through what is known, within [0.1, 0.5].</summary>
    protected double Shortening(double value, double slope) => ShorteningOfRise(value - Value, slope);

    /// <summary>The same for a step by which F rises so much.</summary>
    protected static double ShorteningOfRise(double rise, double slope) =>
        double.IsFinite(rise) ? Math.Clamp(-slope / (2 * (rise - slope)), 0.1, 0.5) : 0.1;

    /// <summary>A model in other units saturates the loss. No curvature is left there, so a fit could stall or seem to have arrived.</summary>
    private IEnumerable<SumRequest> TryGuess()
    {
        if (problem.Guess is null)
            yield break;
        double[] guess = problem.Penalty.Clamp(problem.Guess);
        yield return new(X, Wanted.Gradient);
        yield return new(guess, Wanted.Gradient);
        if (ValueAt(guess) < Value)
        {
            Accept(guess);
            problem = problem with { Start = guess };
        }
        _begins = true;
    }

    private SumRequest First()
    {
        _steps = TryGuess().Concat(Steps()).GetEnumerator();
        _steps.MoveNext();
        return _steps.Current;
    }
}
