using Gossip.Data.Tables;
using Gossip.Objectives;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Data.Preparation;

/// <summary>Whether rows ask for a parameter that is added to every prediction, found by fitting them with and without it.</summary>
internal static class Intercept
{
    /// <summary>Multiplications that the question may cost; of more rows a part is asked.</summary>
    private const double Work = 2e7;

    /// <summary>Rows that an answer needs for each parameter.</summary>
    private const int RowsEach = 3;

    /// <summary>Steps of a fit of counts, each of which may multiply them by e.</summary>
    private const int MostSteps = 25;

    /// <summary>The squared t-value that chance does not explain, and what may be left of the squared error.</summary>
    private const double Significant = 25, Worthwhile = 0.9;

    /// <summary>A mean of so many deviations makes up 99 % of the targets' squares.</summary>
    private const double FarMean = 10;

    /// <summary>The share of rows that are to be classified rightly in addition.</summary>
    private const double MoreRows = 0.05;

    /// <summary>
    /// A sentence where an intercept makes a linear model much better. Models are fitted by least squares: to the targets, or to
    /// indicators of <paramref name="classes"/>, which are the targets 0, 1, … or −1 and 1. Counts are fitted by Poisson's likelihood.
    /// </summary>
    public static IEnumerable<string> Note(IReadOnlyList<Table> tables, Labels labels, int classes)
    {
        // as many as there are targets: these are numbers, not classes
        if (classes == tables[0].Outputs) classes = 0;
        int width = tables[0].Width;
        long rows = tables.Sum(table => (long)table.Rows), step = Math.Max(1, (long)(rows * Math.Pow(width + 1, 2) / Work));
        if (rows / step < RowsEach * (width + 1L)) yield break;
        Matrix<double> a = Matrix<double>.Build.DenseOfRowArrays(Every(step, tables, (table, r) => (double[])[.. table.CopyOf(r), 1]));
        Matrix<double> b = Matrix<double>.Build.DenseOfRowArrays(Every(step, tables, (table, r) => Wanted(table.Target(r), classes)));
        if (!double.IsFinite(Squares(a) + Squares(b))) yield break;
        if (classes > 0)
        {
            double right = Right(Fit(a.RemoveColumn(width), b), b), more = Right(Fit(a, b), b);
            if (more - right > MoreRows)
                yield return FormattableString.Invariant($"an intercept would help: with problem.bias: true, a linear fit classifies {more:P0} of the rows correctly instead of {right:P0}");
            yield break;
        }
        double all = Misfit(a.RemoveColumn(width)), left = Misfit(a);
        if (left < Worthwhile * all && all - left > Significant * left / (a.RowCount - width - 1))
            yield return FormattableString.Invariant($"an intercept would help: with problem.bias: true, a linear fit has a mean {(labels == Labels.Counts ? "deviance" : "squared error")} of {left / a.RowCount:G3} instead of {all / a.RowCount:G3}");

        double Misfit(Matrix<double> rows) => labels == Labels.Counts ? b.EnumerateColumns().Sum(counts => Deviance(rows, counts)) : Squares(b - Fit(rows, b));
    }

    /// <summary>A sentence where targets lie so far from 0 that an intercept which is not free spoils the model, or its errors.</summary>
    /// <param name="tables">The rows.</param>
    /// <param name="l2">The penalty of least squares on standardised rows, whose best intercept is the targets' mean; else 0.</param>
    /// <param name="isStartFar">Whether the intercept starts at 0.</param>
    public static IEnumerable<string> OfFarTargets(IReadOnlyList<Table> tables, double l2, bool isStartFar)
    {
        ColumnSums targets = ColumnSums.Of(tables.SelectMany(table => table.Targets));
        double mean = Math.Abs(targets.Mean), deviation = Math.Sqrt(targets.Squares / targets.Count), off = mean * l2 / (2 + l2);
        if (off > 0.02 * deviation)
            yield return FormattableString.Invariant($"problem.l2 shrinks the intercept as well: predictions are off by {off:G3} on average, towards 0; problem.free-intercept: true prevents that");
        else if (isStartFar && deviation > 0 && mean > FarMean * deviation)
            yield return FormattableString.Invariant($"the target's mean is {mean / deviation:N0} standard deviations from 0, so steps, domains and errors mostly concern the intercept; problem.free-intercept: true centres the target");
    }

    private static IEnumerable<double[]> Every(long step, IReadOnlyList<Table> tables, Func<Table, int, double[]> row) =>
        tables.SelectMany(table => Enumerable.Range(0, table.Rows).Select(r => (table, r))).Where((_, k) => k % step == 0).Select(each => row(each.table, each.r));

    /// <summary>The target, or for each class whether it is this one, less what a guess would say.</summary>
    private static double[] Wanted(ReadOnlySpan<double> target, int classes)
    {
        if (classes == 0) return [.. target];
        double label = Math.Max(0, target[0]);
        return [.. Enumerable.Range(0, classes).Select(c => (label == c ? 1 : 0) - 1.0 / classes)];
    }

    /// <summary>What least squares predict; columns that are the same are kept apart by a trace of a ridge.</summary>
    private static Matrix<double> Fit(Matrix<double> a, Matrix<double> b)
    {
        Matrix<double> gram = a.TransposeThisAndMultiply(a);
        for (int k = 0; k < gram.RowCount; k++) gram[k, k] = 1e-300 + (1 + 1e-10) * gram[k, k];
        return a * gram.Cholesky().Solve(a.TransposeThisAndMultiply(b));
    }

    /// <summary>2Σ y log(y/μ) − y + μ at the best μ = exp(ax), found by Newton's steps that change no log μ by more than 1.</summary>
    private static double Deviance(Matrix<double> a, Vector<double> y)
    {
        Vector<double> μ = Vector<double>.Build.Dense(y.Count, 1);
        for (int turn = 0; turn < MostSteps; turn++)
        {
            Vector<double> root = μ.PointwiseSqrt();
            Vector<double> step = Fit(a.MapIndexed((r, _, value) => root[r] * value), ((y - μ) / root).ToColumnMatrix()).Column(0) / root;
            μ = μ.PointwiseMultiply((step / Math.Max(1, step.InfinityNorm())).PointwiseExp());
            if (step.InfinityNorm() < 0.01) break;
        }
        return 2 * y.Zip(μ, (count, mean) => (count > 0 ? count * Math.Log(count / mean) : 0) - count + mean).Sum();
    }

    /// <summary>|m|², entry by entry: the library's norm takes the product of all rows with each other.</summary>
    private static double Squares(Matrix<double> m) => m.Enumerate().Sum(v => v * v);

    private static double Right(Matrix<double> predicted, Matrix<double> wanted) =>
        predicted.EnumerateRows().Zip(wanted.EnumerateRows()).Average(row => row.First.MaximumIndex() == row.Second.MaximumIndex() ? 1.0 : 0);
}
