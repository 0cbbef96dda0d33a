using Gossip.Methods.Fits;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Running;

/// <summary>What a summary says of a fit by <c>newton</c> or <c>lbfgs</c>. A statistic is null where it does not apply.</summary>
public sealed record FitFacts
{
    /// <summary>Sums over all rows, with the closing one that scores the model.</summary>
    public int Passes { get; init; }

    /// <summary>The distance to the optimum in standard errors. It bounds that distance for every coefficient.</summary>
    public double? Distance { get; init; }

    /// <summary>Whether <see cref="Distance"/> was estimated from the last steps, and is no bound.</summary>
    public bool IsEstimate { get; init; }

    /// <summary>Whether <see cref="Distance"/> is within <c>method.tolerance</c>.</summary>
    public bool HasConverged { get; init; }

    /// <summary>The training rows with a weight above 0.</summary>
    public long Rows { get; init; }

    /// <summary>The outcome that is modelled, such as <c>died = 1</c>.</summary>
    public string? Response { get; init; }

    /// <summary>What divides the rows of Cox's model into strata, each with its own baseline hazard: <c>site</c> and columns. Empty for one baseline.</summary>
    public IReadOnlyList<string>? Strata { get; init; }

    /// <summary>The training rows with the positive outcome, or the weighted sum of counts or proportions.</summary>
    public double? Events { get; init; }

    /// <summary>The area under the ROC curve of the training rows, from histograms of their predictions.</summary>
    public double? Auc { get; init; }

    /// <summary>Whether the fit has a penalty or bounds, under which Wald's tests do not hold.</summary>
    public bool IsPenalised { get; init; }

    /// <summary>The number of clusters of sandwich errors.</summary>
    public long? Clusters { get; init; }

    /// <summary>Pearson's χ² per degree of freedom, of counts or proportions. The likelihood expects 1.</summary>
    public double? PearsonDispersion { get; init; }

    /// <summary>The kind of the standard errors.</summary>
    public StandardErrors StandardErrors { get; init; } = StandardErrors.None;

    /// <summary>The name of a coefficient over its standard error: z or t.</summary>
    public string Statistic { get; init; } = "z";

    /// <summary>The name of exp(coefficient), such as odds ratio.</summary>
    public string? Ratio { get; init; }

    /// <summary>The residual deviance.</summary>
    public double? Deviance { get; init; }

    /// <summary>Rows less fitted coefficients, without a penalty.</summary>
    public long? DegreesOfFreedom { get; init; }

    /// <summary>The deviance of the model with only an intercept and the offset.</summary>
    public double? NullDeviance { get; init; }

    /// <summary>Rows less intercepts.</summary>
    public long NullDegreesOfFreedom { get; init; }

    /// <summary>The residual variance of least squares.</summary>
    public double? Dispersion { get; init; }

    /// <summary>Akaike's information criterion, without a penalty.</summary>
    public double? Aic { get; init; }

    /// <summary>What the reader should know of the result, a sentence each.</summary>
    public IReadOnlyList<string> Cautions { get; init; } = [];

    /// <summary>The sites or nodes that were absent at the end.</summary>
    public IReadOnlyList<string> LacksDataOf { get; init; } = [];

    /// <summary>Whether masks hid each site's share of the sums.</summary>
    public bool IsMasked { get; init; }

    /// <summary>The gradients that a site sent if it took part throughout.</summary>
    public int GradientsSent { get; init; }

    /// <summary>The Hessians and other cross-products of features that such a site sent.</summary>
    public int MatricesSent { get; init; }

    /// <summary>All numbers that such a site sent toward the first site.</summary>
    public long NumbersSent { get; init; }

    /// <summary>The sites at the end; empty for more than 100.</summary>
    public IReadOnlyList<FitSite> Sites { get; init; } = [];

    /// <summary>What was noted of the data before the fit, for the report above several models.</summary>
    internal IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>How a fit of a user's objectives has ended, in words; null for a fit of rows.</summary>
    internal string? Ending { get; init; }

    /// <summary>The first table, for the report.</summary>
    internal IReadOnlyList<DescriptiveRow> Descriptives { get; init; } = [];

    /// <summary>The coefficients of <c>newton</c>; empty for <c>lbfgs</c>.</summary>
    public IReadOnlyList<FitCoefficient> Coefficients { get; init; } = [];

    /// <summary>Whether the deviances are those of Cox's partial likelihood, of which only the difference has a meaning.</summary>
    internal bool IsPartial => Ratio == Objectives.Likelihoods.CoxFamily.HazardRatio;

    /// <summary>The strata of Cox's model, for a reader; null for other models.</summary>
    internal string? StrataText =>
        Strata is [] ? "none"
        : Strata is null ? null
        : string.Join(" and ", Strata);

    /// <summary>What follows the name of a stratified fit in a sentence; empty for others.</summary>
    internal string Stratified => Strata is [_, ..] ? $", stratified by {StrataText}," : "";

    /// <summary>The kind of the standard errors, for a reader.</summary>
    internal string KindOfErrors =>
        StandardErrors != StandardErrors.Sandwich ? "classical"
        : Clusters is { } clusters ? $"sandwich (HC0, {clusters} clusters)"
        : "sandwich (HC0)";
}
