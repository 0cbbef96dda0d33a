using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>The fit of a sample of the rows, which is near that of all.</summary>
/// <param name="X">Its parameters.</param>
/// <param name="At">The sample's last sums with a Hessian.</param>
internal sealed record Pilot(double[] X, RowTotals At)
{
    /// <summary>The Hessian of so many rows for each coefficient is right within about a tenth.</summary>
    public const int RowsPerCoefficient = 100;

    /// <summary>A larger share of the rows saves too little.</summary>
    private const int LeastThinning = 4;

    private const int MostPasses = 12;

    /// <summary>Least squares needs one Hessian. Of fewer coefficients, that is cheaper than the gradients that follow a sample.</summary>
    private const int LeastOfSquares = 48;

    /// <summary>Whether a table has enough rows for a sample.</summary>
    public static bool Pays(long rows, long coefficients, bool isQuadratic) =>
        rows >= LeastThinning * RowsPerCoefficient * coefficients && (!isQuadratic || coefficients >= LeastOfSquares);

    /// <summary>Whether a sample can stand for the rows of a problem. Without a penalty, Newton's method names aliased columns.</summary>
    public static bool Suits(FitProblem problem) =>
        problem is { Family: not CoxFamily, Penalty: { Kinks: null, IsZero: false }, Start: null, Guess: null };

    /// <summary>The fit of a sample with so many rows; null where it does not settle soon.</summary>
    public static Pilot? Of(FitProblem problem, int rows, double thinning, Func<SumRequest, RowTotals> sum)
    {
        // The penalty weighs as much as one row of the sample, lest a rare column separates the classes there.
        double[] l2 = Array.ConvertAll(problem.Penalty.L2, each => Math.Min(thinning * each, Math.Max(each, 1.0 / rows)));
        NewtonFit fit = new(problem with { Penalty = new(l2) }, tolerance: 1);
        RowTotals? curved = null;
        for (int pass = 0; pass < MostPasses && fit.Request is { } request; pass++)
        {
            RowTotals totals = sum(request);
            if (pass == 0 && !(totals.Weight > 0 && Array.TrueForAll(totals.Numbers, double.IsFinite)))
                return null;
            fit.Take(totals);
            curved = request.Wants(Wanted.Hessian) ? totals : curved;
        }
        return fit.HasConverged ? new(fit.X, curved!) : null;
    }
}

/// <summary>
/// Newton's method with the Hessian of a sample. It starts at the sample's optimum, asks all rows only for gradients, and corrects that
/// Hessian by their changes, as L-BFGS does. So it ends at the optimum of all rows. It gives up if the sample proves to be unlike them.
/// </summary>
internal sealed class PilotedFit(FitProblem problem, Pilot pilot, double tolerance) : LbfgsDescent(problem with { Start = pilot.X }, Memory)
{
    private const int Memory = 10;

    /// <summary>After so many passes, each further one must have halved the distance, on average.</summary>
    private const int FreePasses = 3;

    private int _passes;
    private double _firstDistance = double.NaN;

    /// <inheritdoc cref="NewtonFit.Free"/>
    public IReadOnlyList<int> Free { get; private set; } = [];

    protected override IEnumerable<SumRequest> Steps()
    {
        yield return new(X, Wanted.Gradient);
        double[] triangle = new double[pilot.At.Hessian.Length];
        FitVectors.Add(At.Weight / pilot.At.Weight, pilot.At.Hessian, triangle);
        Symmetric hessian = new Symmetric(X.Length, triangle).AddDiagonal(1, Penalty.L2);
        Factor factor = new(hessian, Problem.ByPrecedence(), NewtonFit.Aliasing);
        (Free, Preconditioner) = (factor.Kept, new ByFactor(factor));
        // Only the intercepts of softmax have a direction without a penalty or a curvature.
        if (Free.Count < X.Length - (Problem is { Family: MultinomialFamily, HasIntercept: true } && Penalty.L2[^1] == 0 ? 1 : 0))
            yield break;
        foreach (SumRequest request in Descent())
            yield return request;
    }

    protected override double FirstSize(double reach, double decrement) => 1;

    protected override double Judge(double[] trial, double slope) =>
        ++_passes > FreePasses + Math.Log2(_firstDistance / Distance) ? Hopeless
        : Suffices(ValueAt(trial), slope) ? Accepted
        : Shortening(ValueAt(trial), slope);

    protected override bool Ends(double decrement)
    {
        (Distance, IsEstimate) = (Math.Sqrt(decrement / Scale(Free.Count)), true);
        if (_passes == 0)
            _firstDistance = Distance;
        HasConverged = Distance <= tolerance;
        return HasConverged || !double.IsFinite(Distance);
    }

    private sealed class ByFactor(Factor factor) : Preconditioner
    {
        public override void Solve(double c, double[] v, double[] result)
        {
            double[] solved = factor.Solve(v);
            for (int k = 0; k < solved.Length; k++)
                result[k] = c * solved[k];
        }
    }
}
