using Gossip.Experiments.Running;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;

namespace Gossip.Experiments.Sweeps;

/// <summary>
/// A combination that a limit has stopped before it had spent as much as the first one needed, so it may be the better one.
/// The same <c>stop.time</c> allows unequal costs: rounds wait for absent nodes, and a poor graph gets more exchanges.
/// </summary>
/// <param name="Rival">The combination.</param>
/// <param name="Limit">The key that has stopped it.</param>
/// <param name="Costs">What it had spent and what the first one needed, in words.</param>
internal sealed record EarlyStop(SweepGroup Rival, string Limit, string Costs)
{
    /// <summary>Null where no higher limit can let the rival beat the first combination, or the ranking goes by no effort.</summary>
    public static EarlyStop? Of(Sweep sweep, SweepGroup rival, SweepGroup first, Quantity? effort)
    {
        if (
            effort is null
            || first.Reached == 0
            || rival.Runs.Select(run => LimitOf(rival, run)).OfType<string>().FirstOrDefault() is not { } limit
        )
            return null;
        double spent = LeastCostOf(rival);
        double needed = LeastCostOf(first);
        return spent < needed
            ? new(rival, limit, $"{Display.Number(spent)} {effort.Title}, below the {Display.Number(needed)} of the first in the ranking")
            : null;

        // The cost of a combination if each stopped run had reached the target in its next step.
        double LeastCostOf(SweepGroup group)
        {
            IEnumerable<double> costs = group.Runs.Select(run => LimitOf(group, run) is null ? effort.Needed(run) : effort.Of(run.Last));
            return sweep.EstimateOf(costs, ofLogarithms: false).Center;
        }

        // The key that has ended a run before its target; null for a run that has arrived or cannot go on.
        string? LimitOf(SweepGroup group, CellResult run) =>
            run.Reached is not null || double.IsNaN(run.Target)
                ? null
                : run.Summary.StopReason switch
                {
                    StopReason.Time => "stop.time",
                    StopReason.Rounds => "stop.rounds",
                    StopReason.Goal => CountOf(sweep.Experiments[group.Rows[0].Cell.Group]!),
                    _ => null,
                };
    }

    /// <summary>The keys of <c>stop</c> that limit a count, such as the gradients; null for none.</summary>
    private static string? CountOf(Experiment experiment)
    {
        Column[] counts = [.. (experiment.Stop.Goals ?? []).Select(goal => Column.Of(goal.Key)).Where(column => column.IsCount)];
        return counts.Length == 0 ? null : string.Join(" and ", counts.Select(count => $"stop.{count.Key}"));
    }
}
