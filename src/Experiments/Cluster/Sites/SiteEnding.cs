using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Report;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Studies;

/// <summary>The keys of <c>stop</c> for members that know no optimum.</summary>
internal static class SiteEnding
{
    /// <summary>Why the run ends by its time, its counts, its budget or an order; null where it does not.</summary>
    public static StopReason? ByCounts(SiteModel model, Row now, Pulse pulse) =>
        now.Time >= model.Experiment.Stop.Time * (1 - 1e-12) ? StopReason.Time
        : pulse.Rounds >= model.Rounds ? StopReason.Rounds
        : model.Experiment.Stop.IsReached(now) ? StopReason.Goal
        : pulse.IsBudgetSpent ? StopReason.Budget
        : pulse.IsStopping ? StopReason.StoppedByOperator
        : null;

    /// <summary>Why the run ends by what was measured of its model; null where it does not.</summary>
    public static StopReason? ByMeasures(Experiment experiment, Row now, double[] model) =>
        !(Divergence.Of(model) < 1e100) || now["loss"] > 1e100 ? StopReason.Diverged
        : now[SiteMeter.ErrorBound] <= experiment.Stop.Error ? StopReason.Error
        : experiment.Stop.IsReached(now) ? StopReason.Goal
        : null;

    /// <summary>Refuses a run that asks for a measure which sites do not have, or that nothing would end.</summary>
    public static void RequireEnd(Experiment experiment, Row measured, SiteModel model)
    {
        if (experiment.Privacy is not null || !measured.Values.Any(double.IsFinite) || double.IsNaN(measured["loss"]))
            return;
        if (experiment.Stop.Goals?.Keys.FirstOrDefault(name => double.IsNaN(measured[name])) is { } unknown)
        {
            IEnumerable<string> keys = measured.Columns.Names.Where(name => !double.IsNaN(measured[name]) && Column.Of(name).IsGoal);
            throw experiment.Refusal(
                $"stop.{Column.Of(unknown).Key}",
                $"a measure that these sites have: {string.Join(", ", keys.Select(name => Column.Of(name).Key))}"
            );
        }
        if (model.Learner is null && experiment.Stop is { Time: null, Goals: null } && double.IsNaN(measured[SiteMeter.ErrorBound]))
            throw InputException.At(
                experiment.Place("stop", "time"),
                "nothing",
                "a time: at sites, stop.error needs exact gradients and a strongly convex loss, such as one with problem.l2"
            );
    }

    /// <summary>How the run ended, in a sentence without its subject.</summary>
    public static string Words(Experiment experiment, SiteResult result, Row last)
    {
        string at = $"at time {NumberFormat.Number(last.Time)}";
        string[] measures =
        [
            .. ((string[])["loss", "accuracy", "test_accuracy", "epsilon"])
                .Where(name => double.IsFinite(last[name]))
                .Select(name => $"{Column.Of(name).Title} {NumberFormat.Number(last[name])}"),
        ];
        string with = measures.Length == 0 ? "" : $" with {string.Join(", ", measures)}";
        string ending = result.Reason switch
        {
            StopReason.Error => $"reached an error of at most {NumberFormat.Number(last[SiteMeter.ErrorBound])} {at}{with}",
            StopReason.Goal => $"reached stop.{experiment.Stop.Reached(last)?.Key} {at}{with}",
            StopReason.Rounds => $"played {Display.Count(last.Count("rounds"))} rounds at each site{with}",
            StopReason.Budget => $"spent its privacy budget {at}{with}",
            StopReason.StoppedByOperator => $"stopped on request {at}{with}",
            StopReason.Diverged => $"diverged {at}; a smaller step size, or problem.standardise: true, may help",
            _ => $"stopped {at}{with}{experiment.Stop.Missed(last)}{MissedError(experiment, last, result.Model.Length)}",
        };
        return result.Lacking.Count == 0 ? ending : $"{ending}; the model lacks the data of {string.Join(", ", result.Lacking)}";
    }

    /// <summary>A sentence if a run without <c>stop.error</c> has used up its time, and no bound shows its model near the optimum; else null.</summary>
    public static string? Advice(Experiment experiment, SiteResult result, Row last)
    {
        double bound = last[SiteMeter.ErrorBound];
        if (result.Reason != StopReason.Time || experiment is not { Stop.Error: null, Nodes.Attack: null } || !(bound > FarFromOptimum.Far))
            return null;
        string most = bound < 1 ? $", with an error of up to {NumberFormat.Number(bound)}" : "";
        return $"the model may be far from the optimum{most}: {Remedy(experiment, result.Model.Length)}";
    }

    private static string MissedError(Experiment experiment, Row last, int dimension) =>
        experiment.Stop.Error is null || double.IsNaN(last[SiteMeter.ErrorBound]) ? ""
        : last[SiteMeter.ErrorBound] < 1
            ? $"; stop.error is not reached: the error is at most {NumberFormat.Number(last[SiteMeter.ErrorBound])}"
        : $"; stop.error is not reached, and the model may be far from the optimum: {Remedy(experiment, dimension)}";

    private static string Remedy(Experiment experiment, int dimension) =>
        FarFromOptimum.FitFor(experiment, dimension) is { } fit ? $"raise stop.time, or set method: {fit}" : "raise stop.time";
}
