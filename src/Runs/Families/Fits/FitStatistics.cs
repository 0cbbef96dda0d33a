using System.Runtime.InteropServices;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Models;
using MathNet.Numerics.Distributions;

namespace Gossip.Runs.Families.Fits;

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

    /// <summary>The parameters that Newton's method has fitted; null for other methods.</summary>
    private readonly IReadOnlyList<int>? _free = (fit as NewtonFit)?.Free ?? (fit as PilotedFit)?.Free;

    private int Rank => _free?.Count ?? fit.X.Length;

    private double Freedom => closing.Rows - Rank;

    /// <summary>Classical errors of least squares have Student's distribution.</summary>
    private bool IsStudent => _problem.Family.HasDispersion && setup.StandardErrors == StandardErrors.Classical;

    private StandardErrors Errors =>
        setup.ErrorsFollowWeights && CoxFamily.HasFractionalWeights(closing) ? StandardErrors.Sandwich : setup.StandardErrors;

    private bool HasErrors =>
        fit.HasConverged && setup.StandardErrors != StandardErrors.None && (Freedom > 0 || !_problem.Family.HasDispersion);

    private bool HasProportions => _problem.Family is BinomialFamily && BinomialFamily.HasProportions(closing);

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
        (FitCoefficient Estimate, double[]? Combination)[] estimates = _free is null ? [] : [.. Estimates()];
        FitCovariance? covariance = HasErrors ? Test(estimates) : null;
        FitFacts facts = Completed(Counts(progress, members), deviances) with
        {
            Coefficients = [.. estimates.Select(each => each.Estimate)],
        };
        return new(reason, progress, facts)
        {
            X = setup.Parts.Uncentred(fit.X),
            Covariance = covariance,
            Confusion =
                _problem.Shape.Classes == 0 || HasProportions
                    ? null
                    : Rows(closing.TestWeight > 0 ? closing.TestConfusion : closing.Confusion),
            R2 =
                _problem is { Family: GaussianFamily, HasIntercept: true } && deviances!.Null > 0
                    ? 1 - deviances.Residual / deviances.Null
                    : null,
            TestR2 = _problem is { Family: GaussianFamily, HasIntercept: true } ? TestR2(closing) : null,
        };
    }

    /// <summary>The counts of the fit with the statistics of the whole model.</summary>
    private FitFacts Completed(FitFacts counts, Deviances? deviances)
    {
        // With a penalty, the coefficients are fewer degrees of freedom than their number.
        bool countsFreedom = _problem.Penalty.IsZero && _newton is not null;
        bool hasPearson = countsFreedom && fit.HasConverged && Freedom > 0 && _problem.Family.MayBeOverdispersed(closing);
        // A penalty can shrink predictions into a few bins, however well they order the rows.
        bool hasAuc = _problem.Shape.HasHistogram && (_problem.Penalty.IsZero || !RiskHistogram.IsCoarse(closing.Histogram));
        return counts with
        {
            Distance = Summary.Known(fit.Distance),
            IsEstimate = fit.IsEstimate,
            HasConverged = fit.HasConverged,
            Response = Response(),
            Rows = (long)closing.Rows,
            Events = _problem.Family.Events(closing),
            IsPenalised = !_problem.Penalty.IsZero,
            Clusters = closing.Clusters is [var clusters] ? (long)clusters : null,
            Auc = hasAuc ? Summary.Known(RiskHistogram.Auc(closing.Histogram, closing.Weight)) : null,
            PearsonDispersion = hasPearson ? Summary.Known(closing.SquaredSlopes / Freedom) : null,
            StandardErrors = HasErrors ? Errors : StandardErrors.None,
            Statistic = IsStudent ? "t" : "z",
            Ratio = _problem.Family.Ratio,
            Deviance = deviances?.Residual,
            NullDeviance = Summary.Known(deviances?.Null ?? double.NaN),
            DegreesOfFreedom = countsFreedom ? (long)Freedom : null,
            NullDegreesOfFreedom = (long)closing.Rows - (_problem.HasIntercept ? Math.Max(1, _problem.Shape.Classes - 1) : 0),
            Dispersion = _problem.Family is GaussianFamily && countsFreedom && Freedom > 0 ? closing.Loss / Freedom : null,
            Aic = countsFreedom && deviances is { Aic: var aic } && double.IsFinite(aic) ? aic + 2 * Rank : null,
        };
    }

    /// <summary>R² of the held-out rows; null without any, and where their targets are all alike.</summary>
    private static double? TestR2(RowTotals totals)
    {
        Span<double> moments = totals.TestMoments;
        double spread = moments[1] - moments[0] * moments[0] / totals.TestWeight;
        return spread > 1e-13 * moments[1] ? 1 - totals.TestLoss / spread : null;
    }

    /// <summary>The intercept and all features of each output, in the order of the file. A fitted one is a combination of parameters.</summary>
    private IEnumerable<(FitCoefficient Estimate, double[]? Combination)> Estimates()
    {
        (FeatureMap features, int width) = (_columns.Features, _columns.Kept.Length);
        TrainedModel model = TrainedModel.Of(setup.Parts.Loss, features, _columns.Spread(setup.Parts.Uncentred(fit.X)));
        (HashSet<int> free, int[] separating) = ([.. _free!], _newton?.Separating() ?? []);
        IReadOnlyList<(string Column, string? Text)> origins = features.Origins;
        foreach ((int output, LinearOutput term) in model.Terms.Index())
        {
            string? of = model.Terms.Count > 1 ? term.Name : null;
            if (features.HasBias || (term.Intercept != 0 && _problem.Family is not CoxFamily))
                yield return (new(FitCoefficient.Intercept, term.Intercept) { Output = of }, AtOrigin(output));
            foreach (int feature in Enumerable.Range(0, features.Columns.Count).Where(_columns.HasEstimate))
            {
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
                double[]? combination = free.Contains(k) ? new double[fit.X.Length] : null;
                combination?[k] = features.Factors[feature];
                yield return (estimate, combination);
            }
        }
    }

    /// <summary>Gives each fitted estimate its error, test and interval, and returns the covariance of these estimates.</summary>
    private FitCovariance Test((FitCoefficient Estimate, double[]? Combination)[] all)
    {
        int[] fitted = [.. Enumerable.Range(0, all.Length).Where(k => all[k].Combination is not null)];
        double[] triangle = _newton!
            .Covariance(Errors == StandardErrors.Sandwich ? closing.Meat : [])
            .Of([.. fitted.Select(k => all[k].Combination!)]);
        FitCovariance covariance = new([.. fitted.Select(k => all[k].Estimate.Label)], [.. MemoryMarshal.AsBytes(triangle.AsSpan())]);
        double quantile = IsStudent ? StudentT.InvCDF(0, 1, Freedom, 0.975) : Normal.InvCDF(0, 1, 0.975);
        foreach ((int place, int k) in fitted.Index())
        {
            (FitCoefficient estimate, double error) = (all[k].Estimate, Math.Sqrt(covariance.Between(place, place)));
            if (!(error > 0))
                continue;
            double statistic = Math.Abs(estimate.Estimate / error);
            all[k].Estimate = estimate with
            {
                StandardError = error,
                P = 2 * (IsStudent ? StudentT.CDF(0, 1, Freedom, -statistic) : Normal.CDF(0, 1, -statistic)),
                Low = estimate.Estimate - quantile * error,
                High = estimate.Estimate + quantile * error,
            };
        }
        return covariance;
    }

    /// <summary>The fitted features of a row that is 0 in all columns of the file: its prediction is the intercept.</summary>
    private double[] AtOrigin(int output)
    {
        double[] row = new double[fit.X.Length];
        FeatureMap features = _columns.Features;
        foreach ((int k, int feature) in _columns.Kept.Index())
            row[output * _columns.Kept.Length + k] =
                feature == features.Columns.Count
                    ? 1
                    : -features.Shifts[feature] * features.Factors[feature] - (setup.Parts.Centres?[feature] ?? 0);
        return row;
    }

    /// <summary>The target, with its positive class and its time where it has them.</summary>
    private string Response()
    {
        FeatureMap features = _columns.Features;
        string target = features.Targets.Count == 0 ? "the target" : string.Join(", ", features.Targets);
        if (setup.Parts.Loss.Labels != Labels.Signs || HasProportions)
            return target;
        string positive = $"{target} = {features.Classes[1]}";
        return _columns.Time < 0 ? positive : $"{features.Columns[_columns.Time]} until {positive}";
    }

    /// <summary>The power of ten below a column's standard deviation; 1 for a column of zeros and ones.</summary>
    private static double UnitOf(double mean, double factor) =>
        factor == 0 || Math.Abs(mean * (1 - mean) * factor * factor - 1) < 1e-6 ? 1 : Math.Pow(10, Math.Floor(-Math.Log10(factor) + 1e-9));

    private long[][] Rows(ReadOnlySpan<double> counts) => [.. counts.ToArray().Select(count => (long)count).Chunk(_problem.Shape.Classes)];
}
