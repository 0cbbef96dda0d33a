using Gossip.Core;
using Gossip.Experiments.Report;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Fits;
using Gossip.Objectives;

namespace Gossip.Experiments.Families.Fits;

/// <summary>What the user should know of a fit, a sentence each.</summary>
internal static class FitNotes
{
    public static IEnumerable<string> Before(Experiment experiment)
    {
        // These keys only steer other methods to the same optimum, so one file can serve both.
        (string Key, bool IsGiven)[] steering =
        [
            ("stop.error", experiment.Stop.Error is not null),
            ("problem.batch", experiment.Problem.Batch is not null),
            ("problem.mu", experiment.Problem.Mu is not null),
            ("problem.l", experiment.Problem.L is not null),
            ("record.optimum", experiment.Source.Has("record.optimum")),
            ("edge-rates", experiment.Rates != new RateSettings()),
            ("start", experiment.Start is not { Kind: StartSettings.Zero, From: StartSettings.Auto or StartSettings.Origin }),
        ];
        if (steering.Where(each => each.IsGiven).Select(each => each.Key).ToArray() is [_, ..] unused)
            yield return $"{experiment.Method.Name} sums over all rows and ends by method.tolerance, so it does not use {string.Join(", ", unused)}";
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
                    setup.Parts.Loss.Labels == Labels.Counts
                        ? "these columns mark rows whose counts are all 0"
                        : "these columns separate the classes"
                )
                + "; merge or drop them, or set problem.l2 above 0";
        if (facts.StandardErrors != StandardErrors.None && !setup.Parts.Problem.Penalty.IsZero)
            yield return "the penalty shrinks coefficients and standard errors, so tests and intervals are approximate; problem.l2: 0 gives the usual ones";
        if (setup.Method is LbfgsOptions && setup.Parts.Problem.Penalty.IsZero)
            yield return "without a penalty, lbfgs does not notice aliased columns or separable classes; newton names them";
        if (result.Reason == StopReason.Time)
            yield return $"the model is not the optimum yet: {Remedy(setup, result)}";
    }

    /// <summary>What would leave a site during a fit, as lines for a person.</summary>
    public static IEnumerable<string> Disclosure(Experiment experiment)
    {
        string matrix = experiment.Method is NewtonOptions ? "its Hessian" : "in the first and last passes a summary of its curvature";
        string receiver =
            experiment.Exchange.Secure == true ? "the first site would get, only in the total of all sites," : "a neighbour would get";
        yield return $"In each pass, {receiver} this site's loss, accuracy and gradient, and {matrix}.";
        yield return "These are weighted sums of features and of their products. For a rare category, they can reveal its rows.";
        yield return "At the end, it would get the confusion matrix or sums of the targets; for sandwich errors, one more sum of products.";
        yield return "No row would leave the site.";
    }

    /// <summary>How a fit ended, in a sentence without its subject.</summary>
    public static string Ending(Experiment experiment, Outcome run, FitFacts facts)
    {
        string passes = $"{Display.Count(facts.Passes)} passes";
        string distance = $"{(facts.IsEstimate ? "about " : "")}{NumberFormat.Number(facts.Distance ?? double.NaN)} standard errors";
        string away = facts.Distance is null ? "" : $", {distance} from the optimum";
        string ending = run.Reason switch
        {
            StopReason.Diverged =>
                "could not begin: all row weights are 0, or sums overflow; problem.standardise: true shrinks large columns",
            StopReason.Error when Named(facts, FitCoefficient.Separating) is [_, ..] =>
                $"reached the least loss in {passes}, but some coefficients have no finite optimum",
            StopReason.Error => $"reached the pooled fit in {passes}{away}",
            StopReason.Goal => $"reached stop.{experiment.Stop.Reached(run.Last)?.Key} in {passes}{away}",
            StopReason.Interrupted => $"interrupted after {passes}{away}",
            _ => $"stopped after {passes}{away}{experiment.Stop.Missed(run.Last)}",
        };
        return facts.LacksDataOf.Count == 0 ? ending : $"{ending}; the model lacks the data of {string.Join(", ", facts.LacksDataOf)}";
    }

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
