using Gossip.Experiments.Measures;
using Gossip.Experiments.Report;
using Gossip.Experiments.Settings;

namespace Gossip.Experiments.Running;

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
