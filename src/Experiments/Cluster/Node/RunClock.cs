using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Cluster.Node;

/// <summary>
/// The time that counts towards a run's <c>stop</c>, for the members of a job and for the launcher alike. It stands still while nodes train
/// without one that is away, and when their clocks jump.
/// </summary>
/// <param name="end">The time at which the run ends; +∞ for none.</param>
internal sealed class RunClock(double end)
{
    public double Time { get; private set; }

    /// <summary>The reading from which the time goes on.</summary>
    public ClockReading Last { get; private set; } = ClockReading.None;

    /// <summary>How far the nodes' clocks are ahead of the run's time.</summary>
    public double Ahead => Math.Max(0, Last.Clock - Time);

    /// <summary>The same as a whole number that never falls, by which a time converts back and forth without rounding.</summary>
    public double Uncounted { get; private set; }

    /// <summary>
    /// Goes on from a time and a reading that are known from elsewhere. After <see cref="ClockReading.None"/>, the next reading adds
    /// nothing.
    /// </summary>
    public void Continue(double time, ClockReading last)
    {
        Time = time;
        Last = last;
    }

    public void Take(ClockReading now)
    {
        if (now == ClockReading.None)
            return;
        // Processes that all begin again set their clocks on to the run's time.
        double passed = Math.Min(now.Clock - Math.Max(Last.Clock, Time), now.WithAll - Last.WithAll);
        if (Last != ClockReading.None && passed > 0)
            Time += passed;
        // A sum of differences may miss the end in its last digits.
        if (Math.Abs(Time / end - 1) <= 1e-9)
            Time = end;
        Last = now with { Clock = Math.Max(now.Clock, Last.Clock) };
        Uncounted = Math.Max(Uncounted, Math.Round(Ahead));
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
