using System.Runtime.CompilerServices;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Losses;

namespace Gossip.Methods.Fits;

/// <summary>The inverse of a matrix near the Hessian.</summary>
internal abstract class Preconditioner
{
    /// <summary>The most features of <see cref="KroneckerPreconditioner"/>, and the most numbers in its factors.</summary>
    private const long MostFeatures = 2000,
        MostNumbers = 50_000_000;

    /// <summary>For a loss of which nothing is known.</summary>
    public static Preconditioner Identity { get; } = new Unscaled();

    /// <summary>The sums that the preconditioner of a problem is made of.</summary>
    public static Wanted Needs(FitProblem problem) => problem.Whitens || SuitsKronecker(problem) ? Wanted.Kronecker : Wanted.Diagonal;

    public static Preconditioner Of(FitProblem problem, RowTotals totals, double[] l2, Preconditioner? earlier) =>
        problem.Whitens ? new Whitened(problem.Shape, totals, l2)
        : SuitsKronecker(problem) ? new KroneckerPreconditioner(problem.Shape, totals, l2)
        : new Diagonal(problem, totals.Diagonal, l2, earlier as Diagonal);

    /// <summary>result ← c·P⁻¹v. Both may be the same array.</summary>
    public abstract void Solve(double c, double[] v, double[] result);

    private static bool SuitsKronecker(FitProblem problem) =>
        problem is { Shape: { Outputs: > 1, Width: <= (int)MostFeatures } shape, Penalty.Kinks: null }
        && problem.FarColumns.All(column => Math.Abs(column.Deviations) <= FarColumn.Hiding)
        && shape.Outputs * RowTotals.Triangle(shape.Width) <= MostNumbers;

    private sealed class Unscaled : Preconditioner
    {
        public override void Solve(double c, double[] v, double[] result)
        {
            for (int k = 0; k < v.Length; k++)
                result[k] = c * v[k];
        }
    }

    /// <summary>The Hessian's diagonal, in coordinates that centre the far columns.</summary>
    private sealed class Diagonal : Preconditioner
    {
        private readonly double[] _inverses;
        private readonly FarColumn[] _far;
        private readonly int _width;

        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        public Diagonal(FitProblem problem, ReadOnlySpan<double> diagonal, double[] l2, Diagonal? earlier)
        {
            (_far, _width) = ([.. problem.FarColumns], problem.Shape.Width);
            _inverses = [.. diagonal];
            for (int first = 0; first < l2.Length; first += _width)
                foreach (FarColumn column in _far)
                    _inverses[first + column.Place] /= 1 + column.Deviations * column.Deviations;
            for (int k = 0; k < l2.Length; k++)
            {
                // The curvature of Huber's loss can vanish at a point, though the feature does not.
                double curvature = _inverses[k] + l2[k];
                _inverses[k] = curvature > 0 ? 1 / curvature : earlier?._inverses[k] ?? 0;
            }
        }

        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        public override void Solve(double c, double[] v, double[] result)
        {
            v.CopyTo(result, 0);
            for (int first = 0; first < v.Length; first += _width)
            {
                Span<double> g = result.AsSpan(first, _width);
                foreach (FarColumn column in _far)
                    g[column.Place] -= column.Mean * g[^1];
                for (int k = 0; k < g.Length; k++)
                    g[k] = c * _inverses[first + k] * g[k];
                foreach (FarColumn column in _far)
                    g[^1] -= column.Mean * g[column.Place];
            }
        }
    }

    /// <summary>The whitening that DADAO has too. Its Gram matrix comes with the first pass, weighted by the curvatures there.</summary>
    private sealed class Whitened : Preconditioner
    {
        private readonly FullWhitening _whitening;

        public Whitened(ModelShape shape, RowTotals totals, double[] l2)
        {
            double trace = 0;
            for (int o = 1; o <= shape.Outputs; o++)
                trace += totals.OutputFactor[(int)RowTotals.Triangle(o) - 1];
            // Classes lose most of their first curvature during the fit. Numbers keep theirs.
            double share =
                shape.Classes > 0 && trace > 0
                    ? Whitening.TypicalCurvature(hasClasses: true, shape.Outputs) * totals.Weight / trace
                    : 1.0 / shape.Outputs;
            _whitening = new([.. totals.FeatureFactor], share, new(l2[..shape.Width], shape.Outputs), seeksShortest: false);
        }

        public override void Solve(double c, double[] v, double[] result)
        {
            for (int k = 0; k < v.Length; k++)
                result[k] = c * v[k];
            _whitening.Precondition(result);
        }
    }
}
