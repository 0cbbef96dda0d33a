using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Models;
using MathNet.Numerics.Distributions;

namespace Gossip.Experiments.Families.Fits;

/// <summary>The statistics of a fit that has ended, in the units of the file.</summary>
/// <param name="setup">The experiment.</param>
/// <param name="fit">The method's state.</param>
/// <param name="closing">The total of the closing pass.</param>
internal sealed class FitStatistics(FitSetup setup, Fit fit, RowTotals closing)
{
    /// <summary>A summary lists at most so many sites.</summary>
    private const int MostSites = 100;

    private readonly FitProblem _problem = setup.Parts.Problem;
    private readonly FitColumns _columns = setup.Parts.Columns;
    private readonly NewtonFit? _newton = fit as NewtonFit;

    private int Rank => _newton?.Free.Count ?? fit.X.Length;

    private double Freedom => closing.Rows - Rank;

    /// <summary>Classical errors of least squares have Student's distribution.</summary>
    private bool IsStudent => _problem.Family.HasDispersion && setup.StandardErrors == StandardErrors.Classical;

    /// <summary>The facts that need no model.</summary>
    public static FitFacts Counts(FitProgress progress, FitMembers members) =>
        new()
        {
            Passes = progress.Passes,
            Sites = members.Sites.Count <= MostSites ? members.Sites : [],
            LacksDataOf = members.Lacking,
            IsMasked = members.IsMasked,
            GradientsSent = progress.Gradients,
            MatricesSent = progress.Matrices,
            NumbersSent = progress.Numbers,
        };

    public FitResult Result(StopReason reason, FitProgress progress, FitMembers members)
    {
        Deviances? deviances = _problem.Family.Deviances(closing, _problem.HasIntercept);
        bool hasErrors = fit.HasConverged && setup.StandardErrors != StandardErrors.None && (Freedom > 0 || !_problem.Family.HasDispersion);
        // With a penalty, the coefficients are fewer degrees of freedom than their number.
        bool countsFreedom = _problem.Penalty.IsZero && _newton is not null;
        FitFacts facts = Counts(progress, members) with
        {
            Distance = Summary.Known(fit.Distance),
            IsEstimate = fit.IsEstimate,
            HasConverged = fit.HasConverged,
            Rows = (long)closing.Rows,
            StandardErrors = hasErrors ? setup.StandardErrors : StandardErrors.None,
            Statistic = IsStudent ? "t" : "z",
            Ratio = _problem.Family.Ratio,
            Deviance = deviances?.Residual,
            NullDeviance = Summary.Known(deviances?.Null ?? double.NaN),
            DegreesOfFreedom = countsFreedom ? (long)Freedom : null,
            NullDegreesOfFreedom = (long)closing.Rows - (_problem.HasIntercept ? Math.Max(1, _problem.Shape.Classes - 1) : 0),
            Dispersion = _problem.Family is GaussianFamily && countsFreedom && Freedom > 0 ? closing.Loss / Freedom : null,
            Aic = countsFreedom && deviances is { Aic: var aic } && double.IsFinite(aic) ? aic + 2 * Rank : null,
            Coefficients = _newton is null ? [] : [.. Estimates(hasErrors ? _newton.Covariance(closing.Meat) : null)],
        };
        return new(reason, progress, facts)
        {
            X = fit.X,
            Confusion = _problem.Shape.Classes == 0 ? null : Rows(closing.TestWeight > 0 ? closing.TestConfusion : closing.Confusion),
            R2 =
                _problem is { Family: GaussianFamily, HasIntercept: true } && deviances!.Null > 0
                    ? 1 - deviances.Residual / deviances.Null
                    : null,
        };
    }

    /// <summary>The intercept and all features of each output, in the order of the file.</summary>
    private IEnumerable<FitCoefficient> Estimates(Covariance? covariance)
    {
        (FeatureMap features, int width) = (_columns.Features, _columns.Kept.Length);
        TrainedModel model = TrainedModel.Of(setup.Parts.Loss, features, _columns.Spread(fit.X));
        (HashSet<int> free, int[] separating) = ([.. _newton!.Free], _newton.Separating());
        IReadOnlyList<(string Column, string? Text)> origins = features.Origins;
        double quantile = covariance is not null && IsStudent ? StudentT.InvCDF(0, 1, Freedom, 0.975) : Normal.InvCDF(0, 1, 0.975);
        foreach ((int output, LinearOutput term) in model.Terms.Index())
        {
            string? of = model.Terms.Count > 1 ? term.Name : null;
            if (features.HasBias || term.Intercept != 0)
                yield return Tested(
                    new(FitCoefficient.Intercept, term.Intercept) { Output = of },
                    covariance?.StandardError(AtOrigin(output))
                );
            for (int feature = 0; feature < features.Columns.Count; feature++)
            {
                if (feature == _columns.Offset || feature == _columns.RowWeights)
                    continue;
                int k = Array.BinarySearch(_columns.Kept, feature) is >= 0 and var kept ? output * width + kept : -1;
                bool isBaseline = output == 0 && _problem.Family is MultinomialFamily && k >= 0 && free.Contains(k + width);
                string? state =
                    free.Contains(k) ? (separating.Contains(k) ? FitCoefficient.Separating : null)
                    : isBaseline || _columns.References.Contains(feature) ? FitCoefficient.Reference
                    : FitCoefficient.Aliased;
                FitCoefficient estimate = new(features.Columns[feature], term.Coefficients[feature])
                {
                    Output = of,
                    State = state,
                    Unit = origins[feature].Text is null ? UnitOf(features.Shifts[feature], features.Factors[feature]) : 1,
                };
                yield return Tested(
                    estimate,
                    free.Contains(k) ? covariance?.StandardError(k, fit.X.Length) * features.Factors[feature] : null
                );
            }
        }

        FitCoefficient Tested(FitCoefficient estimate, double? error)
        {
            if (!(error > 0))
                return estimate;
            double statistic = Math.Abs(estimate.Estimate / error.Value);
            return estimate with
            {
                StandardError = error,
                P = 2 * (IsStudent ? StudentT.CDF(0, 1, Freedom, -statistic) : Normal.CDF(0, 1, -statistic)),
                Low = estimate.Estimate - quantile * error,
                High = estimate.Estimate + quantile * error,
            };
        }
    }

    /// <summary>The prepared features of a row that is 0 in all columns of the file: its prediction is the intercept.</summary>
    private double[] AtOrigin(int output)
    {
        double[] row = new double[fit.X.Length];
        FeatureMap features = _columns.Features;
        foreach ((int k, int feature) in _columns.Kept.Index())
            row[output * _columns.Kept.Length + k] =
                feature == features.Columns.Count ? 1 : -features.Shifts[feature] * features.Factors[feature];
        return row;
    }

    /// <summary>The power of ten below a column's standard deviation; 1 for a column of zeros and ones.</summary>
    private static double UnitOf(double mean, double factor) =>
        factor == 0 || Math.Abs(mean * (1 - mean) * factor * factor - 1) < 1e-6 ? 1 : Math.Pow(10, Math.Floor(-Math.Log10(factor) + 1e-9));

    private long[][] Rows(Span<double> counts) => [.. counts.ToArray().Select(count => (long)count).Chunk(_problem.Shape.Classes)];
}
