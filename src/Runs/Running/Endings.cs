using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;

namespace Gossip.Runs.Running;

/// <summary>How a run of models ended, in a sentence without its subject.</summary>
internal static class Endings
{
    /// <summary>The sentence; <paramref name="advice"/> in brackets is for one that diverged, and <paramref name="saved"/> for one that was interrupted.</summary>
    public static string Of(Outcome run, Summary summary, StopSettings stop, string advice, string saved = "the state is saved")
    {
        Row last = run.Last;
        string with = With(last), at = $"at time {NumberFormat.Number(last.Time)}";
        string text = run.Reason switch
        {
            StopReason.Error => $"reached error {NumberFormat.Number(last["relative_squared_distance"])} {at}",
            StopReason.Goal when stop.Reached(last) is { } goal => $"reached {(goal.IsCount ? $"{Display.Count(last.Count(goal.Name))} {goal.Title}" : $"{Summaries.TitleOf(goal, summary)} {NumberFormat.Number(last[goal.Name])}")} {at}",
            StopReason.Stalled => $"stopped {at}: {RoundingFloor.Explain(stop, last)}",
            StopReason.Budget => $"spent its privacy budget {at}, with {with}",
            StopReason.EventsExhausted => $"replayed all recorded events, to {with}",
            StopReason.Interrupted => $"interrupted {at} with {with}; {(run.Cluster is null ? saved : "its processes have ended")}",
            StopReason.StoppedByOperator => $"stopped on request {at} with {with}",
            StopReason.LostQuorum => $"{run.Why} {at} with {with}",
            StopReason.Diverged => $"diverged: {Size(run)} {at}{advice}",
            _ => $"stopped {at} with {with}{stop.Missed(last, goal => Summaries.TitleOf(goal, summary))}",
        };
        return run.Missing.Length == 0 ? text : $"{text} ({run.Missing})";
    }

    /// <summary>The end of a run as all its dashboards show it. The <paramref name="lack"/> names rows that its model misses.</summary>
    public static RunEnd ForPages(Summary summary, StopSettings stop, string? lack = null) =>
        ForPages(summary.StopReason, FiguresOf(summary), MissesTarget(summary, stop), [summary.Outcome, summary.Advice], lack);

    /// <summary>The same from a member of <c>gossip cluster</c>, which leaves the summary to its launcher.</summary>
    public static RunEnd ForPages(Outcome run, Setup setup, string? lack)
    {
        bool isMissed = MissesTarget(run.Reason, run.Last.Cells(), setup.Experiment.Stop, setup.HasTolerance);
        return ForPages(run.Reason, run.Last.Cells(), isMissed, [$"ended at time {NumberFormat.Number(run.Last.Time)}"], lack);
    }

    /// <summary>Whether a run has used up its time, a count or its budget, before its model was as good as asked.</summary>
    public static bool MissesTarget(Summary summary, StopSettings stop) =>
        MissesTarget(summary.StopReason, FiguresOf(summary), stop, isFit: summary is not { Fit: null, Models: null });

    private static RunEnd ForPages(StopReason reason, Dictionary<string, double> figures, bool isMissed, string?[] words, string? lack)
    {
        (string State, string? Remark) end = reason switch
        {
            StopReason.Diverged or StopReason.LostQuorum => (RunEnd.Failed, null),
            StopReason.Interrupted or StopReason.StoppedByOperator => (RunEnd.Stopped, null),
            _ when lack is not null => (RunEnd.Failed, lack),
            _ when isMissed => (RunEnd.Missed, "the target is not reached"),
            _ => (RunEnd.Done, null),
        };
        return new(end.State, string.Join("; ", words.Prepend(end.Remark).OfType<string>())) { Figures = figures };
    }

    private static bool MissesTarget(StopReason reason, Dictionary<string, double> figures, StopSettings stop, bool isFit)
    {
        Column[] goals = [.. (stop.Goals ?? []).Keys.Select(Column.Of)];
        double error = figures.GetValueOrDefault("relative_squared_distance", ValueOf(StopRule.ErrorBound));
        Column[] targets = [.. goals.Where(goal => goal.Kind is not (MeasureKind.Count or MeasureKind.Budget))];
        bool isShort = (error > stop.Error || targets.Length > 0) && !targets.Any(IsReached);
        return reason switch
        {
            StopReason.Stalled => true,
            // A fit has its tolerance as a target.
            StopReason.Time when isFit => true,
            StopReason.Time or StopReason.Rounds or StopReason.Budget => isShort,
            StopReason.Goal => isShort && goals.Any(goal => goal.IsCount && IsReached(goal)),
            _ => false,
        };

        double ValueOf(string column) => figures.GetValueOrDefault(column, double.NaN);

        bool IsReached(Column goal) => goal.Reaches(ValueOf(goal.Name), stop.GoalOf(goal)!.Value);
    }

    private static Dictionary<string, double> FiguresOf(Summary summary)
    {
        Dictionary<string, double?> figures = new()
        {
            ["time"] = summary.Time,
            [Columns.Passes] = summary.Fit?.Passes ?? summary.Models?.Values.Sum(fit => fit.Passes),
            ["gradients"] = summary.Gradients,
            [summary.Updates is null ? "exchanges" : "updates"] = summary.Updates ?? summary.Communications,
            // The column counts the rounds of all learners together.
            ["rounds"] = summary.Regret is null ? summary.Rounds : summary.Gradients,
            ["bytes"] = summary.BytesSent,
            ["relative_squared_distance"] = summary.Error,
            ["optimum_distance"] = summary.Fit?.Distance,
            ["suboptimality"] = summary.Suboptimality,
            ["consensus_distance"] = summary.ConsensusDistance,
            ["loss"] = summary.Loss,
            ["accuracy"] = summary.Accuracy,
            ["r2"] = summary.R2,
            ["test_loss"] = summary.TestLoss,
            ["test_accuracy"] = summary.TestAccuracy,
            ["regret"] = summary.Regret,
        };
        foreach (string name in summary.Measures?.Keys.ToArray() ?? [])
            figures[name] = summary.MeasureOf(name);
        return figures.Where(each => each.Value is not (null or double.NaN)).ToDictionary(each => each.Key, each => each.Value!.Value);
    }

    private static string With(Row last)
    {
        List<string> parts = [];
        if (!double.IsNaN(last["loss"])) parts.Add($"loss {NumberFormat.Number(last["loss"])}");
        if (!double.IsNaN(last["relative_squared_distance"])) parts.Add($"error {NumberFormat.Number(last["relative_squared_distance"])}");
        string test = parts.Count > 0 && !double.IsNaN(last["loss"]) && !double.IsNaN(last["test_accuracy"]) ? $", test accuracy {NumberFormat.Number(last["test_accuracy"])}" : "";
        return string.Join(" and ", parts.DefaultIfEmpty("numbers that are not finite")) + test;
    }

    private static string Size(Outcome run)
    {
        bool isOfLoss = !double.IsNaN(run.Points[0]["loss"]);
        double value = isOfLoss ? run.Last["loss"] : Divergence.GrowthOfError(run.Points[0], run.Last);
        string limit = value > Divergence.Above ? $" (the limit is {Divergence.Above:0e0})" : "";
        return $"the {(isOfLoss ? "loss" : "error")} is {(!double.IsFinite(value) ? "no longer a finite number" : isOfLoss ? $"{NumberFormat.Number(value)}, up from {NumberFormat.Number(run.Points[0]["loss"])}," : $"{NumberFormat.Number(value)} times its initial value{limit}")}";
    }
}
