using Gossip.Nodes.Live;

namespace Gossip.Experiments.Cluster.Launch;

/// <summary>The time of a run that is followed from outside. As in a job, it stands still while the nodes train without one that is away.</summary>
/// <param name="end">The time at which the run ends; +∞ for none.</param>
internal sealed class RunClock(double end)
{
    private bool _wasAnyAway;

    /// <summary>How far the nodes' clocks are ahead. It is a whole number, so that a time converts back and forth without rounding.</summary>
    public double Uncounted { get; private set; }

    /// <summary>Takes the latest reports and the run's time before them. Returns whether all nodes were there since the last ones.</summary>
    public bool Take(IReadOnlyList<ProcessReport> reports, double time)
    {
        bool isAnyAway = reports.Any(report => report.Away.Count > 0);
        bool counts = !isAnyAway && !_wasAnyAway;
        _wasAnyAway = isAnyAway;
        double clock = reports.Select(report => report.Time).DefaultIfEmpty().Max();
        if (!counts)
            Uncounted = Math.Max(Uncounted, Math.Ceiling(clock - time));
        return counts;
    }

    /// <summary>A report with the run's times in the place of those on its clocks.</summary>
    public ProcessReport InRunTime(ProcessReport report) =>
        Uncounted == 0
            ? report
            : report with
            {
                Time = Math.Max(0, TimeAt(report.Time)),
                Nodes = [.. report.Nodes.Select(node => node with { Time = Math.Max(0, TimeAt(node.Time)) })],
                Snapshots = report.Snapshots?.Select(snapshot => snapshot with { Time = TimeAt(snapshot.Time) }).ToArray(),
            };

    /// <summary>The nodes stop at the rounded sum, which must count as the end.</summary>
    private double TimeAt(double clock) => clock == end + Uncounted ? end : clock - Uncounted;
}
