using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>Estimates when a run ends. Beside a goal, the time of <c>stop</c> is only a limit, and says nothing of that.</summary>
internal static class TimeLeft
{
    /// <summary>The units of time that a run will still take; null while that is unknown.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="points">The measurements so far.</param>
    /// <param name="now">The run's time.</param>
    /// <param name="limit">The time at which it ends at the latest.</param>
    public static double? Of(Experiment experiment, List<Row> points, double now, double limit)
    {
        if (experiment.Profile.HasOwnEnd)
            return null;
        Row last = points[^1];
        double end = limit;
        if (experiment.Stop.Error is { } target && last["relative_squared_distance"] is var error and not double.NaN)
        {
            if (Slope.Of(points) is not { } rate)
                return null;
            end = rate > 0 ? Math.Min(end, last.Time + Math.Log(error / target) / rate) : end;
        }
        foreach ((string name, double goal) in experiment.Stop.Goals ?? [])
        {
            // Only a count grows evenly.
            if (!Column.Of(name).IsCount || !(last[name] > 0))
                return null;
            end = Math.Min(end, last.Time * goal / last[name]);
        }
        return double.IsFinite(end) ? Math.Max(0, end - now) : null;
    }
}
