using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;
using MathNet.Numerics.Distributions;

namespace Gossip.Runs.Families.Fits;

/// <summary>What the user should know of a fit, a sentence each.</summary>
internal static class FitNotes
{
    private const int FewClusters = 20;

    public static IEnumerable<string> Before(Experiment experiment)
    {
        bool isOfRows = experiment.Problem.Program is null;
        string way = isOfRows ? "all rows and ends by method.tolerance" : "all nodes and ends by stop.excess-loss";
        // These keys only steer other methods to the same optimum, so one file can serve both.
        (string Key, bool IsGiven)[] steering =
        [
            ("stop.error", experiment.Stop.Error is not null),
            ("problem.batch", experiment.Problem.Batch is not null),
            ("problem.mu", experiment.Problem is { Mu: not null, Program: null }),
            ("problem.l", experiment.Problem.L is not null),
            ("record.optimum", experiment.Source.Has("record.optimum")),
            ("edge-rates", experiment.Rates != new RateSettings()),
            (
                "start",
                experiment.Start.Kind != StartSettings.Zero
                    || (isOfRows && experiment.Start is not ({ From: StartSettings.Auto or StartSettings.Origin } or { IsModel: true }))
            ),
        ];
        if (steering.Where(each => each.IsGiven).Select(each => each.Key).ToArray() is [_, ..] unused)
            yield return $"{experiment.Method.Name} sums over {way}, so it does not use {string.Join(", ", unused)}";
    }

    public static IEnumerable<string> After(FitSetup setup, FitResult result)
    {
        (FitFacts facts, ProblemSettings problem) = (result.Facts, setup.Experiment.Problem);
        if (facts.LacksDataOf.Count > 0)
            yield return $"the model lacks the data of {string.Join(", ", facts.LacksDataOf)}; all numbers refer to the other sites";
        if (Named(facts, FitCoefficient.Aliased) is [_, ..] aliased)
            yield return $"aliased, so left at 0: {WordList.Of(aliased, 8)}; each is constant, or a combination of earlier columns"
                + (
                    problem.Reference is null && setup.Parts.Columns.Features.Categories.Count > 0
                        ? "; problem.reference chooses the levels to leave out"
                        : ""
                );
        if (Named(facts, FitCoefficient.Separating) is [_, ..] separating)
            yield return $"no finite estimate exists for {WordList.Of(separating, 8)}: "
                + (
                    setup.Parts.Loss.Labels == Labels.Counts ? "these columns mark rows whose counts are all 0"
                    : facts.IsPartial ? "these columns mark rows without events, or order the events perfectly"
                    : "these columns separate the classes"
                )
                + "; merge or drop them, or set problem.l2 above 0";
        if (facts.StandardErrors != StandardErrors.None && !setup.Parts.Problem.Penalty.IsZero && !problem.ChoosesL2)
            yield return "the penalty shrinks coefficients and standard errors, so no tests or intervals are shown; problem.l2: 0 gives them";
        // The weights of counts may be frequencies, which multiply χ² without any overdispersion.
        if (IsOverdispersed(facts) && problem is not { OfRows.Labels: Labels.Counts, RowWeights: not null })
            yield return $"overdispersion: Pearson's χ² is {NumberFormat.Number(facts.PearsonDispersion!.Value)} times its degrees of freedom, "
                + "so the standard errors are too small; method.standard-errors: sandwich allows for that";
        if (facts.Clusters < FewClusters)
            yield return $"with only {facts.Clusters} clusters, sandwich errors tend to be too small";
        if (facts is { Events: > 0, Auc: null, IsPenalised: true } && setup.Parts.Problem.Shape.HasHistogram)
            yield return "the AUC is left out: the predictions lie too close together for their histogram";
        if (facts.Clusters is not null && setup.Parts.HasSites)
            yield return $"clusters stay within sites: rows of two sites with one value of {((NewtonOptions)setup.Method).Cluster} are two clusters";
        if (facts.IsPartial && setup.Parts is { IsSplit: true, Strata: [] } && !setup.Experiment.Source.IsDefault("graph"))
            yield return "one file has one baseline hazard, so the first node has all its rows; strata(…) in problem.formula gives several";
        if (setup.ErrorsFollowWeights && facts.StandardErrors == StandardErrors.Sandwich)
            yield return "some weights are no whole numbers, so the errors are sandwich errors, as in R's coxph; method.standard-errors chooses";
        if (setup.Method is LbfgsOptions && setup.Parts.Problem.Penalty.IsZero)
            yield return "without a penalty, lbfgs does not notice aliased columns or separable classes; newton names them";
        if (result.Reason == StopReason.Time)
            yield return $"the model is not the optimum yet: {Remedy(setup, result)}";
    }

    /// <summary>Names the goals that no pass has measured. <c>gossip run</c> refuses them, but a job takes them.</summary>
    public static IEnumerable<string> OfGoals(SumSetup setup, FitResult result)
    {
        Row[] passes = [.. result.Progress.Rows.Select(values => new Row(setup.Columns, values))];
        string[] unmeasured =
        [
            .. (setup.Experiment.Stop.Goals ?? [])
                .Keys.Where(goal => Array.TrueForAll(passes, pass => double.IsNaN(pass[goal])))
                .Select(goal => $"stop.{Column.Of(goal).Key}"),
        ];
        if (unmeasured is [_, ..] && result.Reason is not (StopReason.Diverged or StopReason.Interrupted))
            yield return $"this fit does not measure {WordList.Of(unmeasured)}, so its model may fall short of that";
    }

    /// <summary>What would leave a site during a fit, as lines for a person.</summary>
    public static IEnumerable<string> Disclosure(Experiment experiment)
    {
        string matrix = experiment.Method is NewtonOptions ? "its Hessian" : "in the first and last passes a summary of its curvature";
        string receiver =
            experiment.Exchange.Secure == true ? "the first site would get, only in the total of all sites," : "a neighbour would get";
        if (experiment.Problem.Program is not null)
        {
            yield return $"In each pass, {receiver} the program's loss, its gradient, and all else that it measures.";
            yield return "It would also get the program's mu, and once the absolute values of its gradient at the start.";
            yield return "Gradients can reveal the data behind them.";
            yield break;
        }
        yield return $"In each pass, {receiver} this site's loss, accuracy and gradient, and {matrix}.";
        yield return "These are weighted sums of features and of their products, over groups of at least --min-count rows.";
        yield return "At the end, it would get the confusion matrix or sums of the targets; for sandwich errors, one more sum of products.";
        if (experiment.Problem.OfRows is LogisticLoss)
            yield return "For the AUC, it would get a histogram of predicted risks by outcome, in bins of at least --min-count rows.";
        if (experiment.Problem.OfRows is CoxLoss)
            yield return "Risk sets would stay here: of the times, only the sums above would leave, and the number of events.";
        if (experiment.Problem.ParsedFormula?.Strata.ToArray() is [_, ..] strata)
            yield return $"The strata of {WordList.Of(strata)} would stay here too: only the total over all of them would leave.";
        if (experiment.Method is NewtonOptions { Cluster: { } cluster })
            yield return $"Of column {cluster}, only the number of clusters would leave. The sum of products would be that of the clusters.";
        yield return "No row would leave the site.";
    }

    /// <summary>The kinds of numbers that only some fits send, for a site's log. Each ends with a comma.</summary>
    public static string FurtherSums(Experiment experiment) =>
        (experiment.Problem.OfRows is LogisticLoss ? "a histogram of predicted risks, " : "")
        + (experiment.Problem.OfRows is CoxLoss ? "the number of events, " : "")
        + (experiment.Method is NewtonOptions { Cluster: not null } ? "the number of clusters, " : "");

    /// <summary>How a fit ended, in a sentence without its subject.</summary>
    public static string Ending(Experiment experiment, Outcome run, FitFacts facts)
    {
        string passes = $"{Display.Count(facts.Passes)} passes";
        string distance = $"{(facts.IsEstimate ? "about " : "")}{NumberFormat.Number(facts.Distance ?? double.NaN)} standard errors";
        string away = facts.Distance is null ? "" : $", {distance} from the optimum";
        string ending = run.Reason switch
        {
            StopReason.Diverged => "could not begin: all row weights are 0, or sums overflow; give the largest column a larger unit",
            StopReason.Error when Named(facts, FitCoefficient.Separating) is [_, ..] =>
                $"reached the least loss in {passes}, but some coefficients have no finite optimum",
            StopReason.Error => $"reached the pooled fit{facts.Stratified} in {passes}{away}",
            StopReason.Goal => $"reached stop.{experiment.Stop.Reached(run.Last)?.Key} in {passes}{away}",
            StopReason.Interrupted => $"interrupted after {passes}{away}",
            _ => $"stopped after {passes}{away}{experiment.Stop.Missed(run.Last)}",
        };
        return facts.LacksDataOf.Count == 0 ? ending : $"{ending}; the model lacks the data of {string.Join(", ", facts.LacksDataOf)}";
    }

    /// <summary>Whether the variance exceeds the likelihood's by a quarter, and by more than chance explains.</summary>
    private static bool IsOverdispersed(FitFacts facts) =>
        facts is { StandardErrors: StandardErrors.Classical, PearsonDispersion: > 1.25 and var ratio, DegreesOfFreedom: { } freedom }
        && ChiSquared.CDF(freedom, ratio * freedom) > 0.99;

    private static string Remedy(FitSetup setup, FitResult result)
    {
        bool isOutOfTime = result.Progress.Rows.Count > setup.Experiment.Stop.Time;
        string other = setup.Method is LbfgsOptions && setup.Dimension <= FitOptions.MostForNewton ? ", or set method: newton" : "";
        string scaling = setup.Experiment.Problem.Standardise ? "" : ", or set problem.standardise: true";
        return isOutOfTime
            ? $"raise stop.time{other}"
            : $"rounding hides further progress; raise method.tolerance or problem.l2{scaling}{other}";
    }

    private static string[] Named(FitFacts facts, string state) =>
        [.. facts.Coefficients.Where(each => each.State == state).Select(each => each.Name).Distinct()];
}
