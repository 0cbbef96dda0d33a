using System.Runtime.CompilerServices;
using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>
/// An upper bound on Newton's squared decrement gᵀH⁻¹g that needs no Hessian, only H ⪰ Λ for the weights Λ of the l2 penalty.
/// With free intercepts, whose block of H is C and whose slopes are g₀, Schur's complement gives
/// <code>
/// gᵀH⁻¹g ≤ a + (√(gᵀΛ⁻¹g) + √(a t))²        a = g₀ᵀC⁺g₀        t = Σₖ Hₖₖ/Λₖ
/// </code>
/// where Λ and t leave out the intercepts, and Hₖₖ the penalty.
/// </summary>
internal sealed class DecrementBound
{
    /// <summary>The share of its curvature that an intercept must have of its own. The last intercept of softmax has none.</summary>
    private const double OwnCurvature = 1e-10;

    private readonly double[] _l2;
    private readonly int[] _free;

    /// <summary>The rank that C must have.</summary>
    private readonly int _rank;

    private DecrementBound(double[] l2, int[] free, int rank) => (_l2, _free, _rank) = (l2, free, rank);

    /// <summary>The sums that <see cref="Of"/> needs beside the gradient.</summary>
    public Wanted Needs => _free.Length == 0 ? Wanted.None : Wanted.Diagonal | Wanted.OutputFactor;

    /// <summary>The bound for a penalty; null where more than the intercepts lack an l2 weight.</summary>
    public static DecrementBound? For(FitProblem problem, double[] l2)
    {
        (int width, int outputs) = (problem.Shape.Width, problem.Shape.Outputs);
        int[] intercepts = problem.HasIntercept ? [.. Enumerable.Range(1, outputs).Select(o => o * width - 1)] : [];
        int[] free = [.. intercepts.Where(k => l2[k] == 0)];
        int rank = problem.Family is MultinomialFamily ? outputs - 1 : outputs;
        return l2.AsSpan().Count(0.0) == free.Length ? new(l2, free, rank) : null;
    }

    /// <summary>gᵀΛ⁻¹g, which the bound is never below.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double Least(double[] g)
    {
        double sum = 0;
        for (int k = 0; k < g.Length; k++)
            sum += _l2[k] > 0 ? g[k] * g[k] / _l2[k] : 0;
        return sum;
    }

    /// <summary>The bound at a point with the gradient g; infinite if its totals lack what the bound <see cref="Needs"/>.</summary>
    public double Of(double[] g, RowTotals at)
    {
        if (_free.Length == 0)
            return Least(g);
        if (at.Diagonal.IsEmpty || at.OutputFactor.IsEmpty)
            return double.PositiveInfinity;
        double[] g0 = [.. _free.Select(k => g[k])];
        Factor c = new(new(_free.Length, at.OutputFactor), [.. Enumerable.Range(0, _free.Length)], OwnCurvature);
        if (c.Kept.Count < _rank)
            return double.PositiveInfinity;
        double a = FitVectors.Dot(g0, c.Solve(g0));
        double root = Math.Sqrt(Least(g)) + Math.Sqrt(a * Trace(at.Diagonal));
        return a + root * root;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private double Trace(ReadOnlySpan<double> diagonal)
    {
        double t = 0;
        for (int k = 0; k < diagonal.Length; k++)
            t += _l2[k] > 0 ? diagonal[k] / _l2[k] : 0;
        return t;
    }
}
