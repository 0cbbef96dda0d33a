using System.Runtime.CompilerServices;
using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>The inverse of a matrix near the Hessian. This one has the Hessian's diagonal.</summary>
internal class Preconditioner
{
    /// <summary>The most features of <see cref="KroneckerPreconditioner"/>, and the most numbers in its factors.</summary>
    private const long MostFeatures = 2000,
        MostNumbers = 50_000_000;

    private readonly double[] _inverses = [];

    protected Preconditioner() { }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Preconditioner(ReadOnlySpan<double> diagonal, double[] l2, Preconditioner? earlier)
    {
        _inverses = new double[l2.Length];
        for (int k = 0; k < l2.Length; k++)
        {
            // The curvature of Huber's loss can vanish at a point, though the feature does not.
            double curvature = diagonal[k] + l2[k];
            _inverses[k] = curvature > 0 ? 1 / curvature : earlier?._inverses[k] ?? 0;
        }
    }

    /// <summary>The sums that the preconditioner of a problem is made of.</summary>
    public static Wanted Needs(FitProblem problem) =>
        problem is { Shape: { Outputs: > 1, Width: <= (int)MostFeatures } shape, Penalty.Kinks: null }
        && shape.Outputs * RowTotals.Triangle(shape.Width) <= MostNumbers
            ? Wanted.Kronecker
            : Wanted.Diagonal;

    public static Preconditioner Of(FitProblem problem, RowTotals totals, double[] l2, Preconditioner? earlier) =>
        totals.Diagonal.IsEmpty ? new KroneckerPreconditioner(problem.Shape, totals, l2) : new Preconditioner(totals.Diagonal, l2, earlier);

    /// <summary>result ← c·P⁻¹v. Both may be the same array.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public virtual void Solve(double c, double[] v, double[] result)
    {
        for (int k = 0; k < v.Length; k++)
            result[k] = c * _inverses[k] * v[k];
    }
}
