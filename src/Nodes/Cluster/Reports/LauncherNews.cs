namespace Gossip.Nodes.Cluster.Reports;

/// <summary>What <c>gossip cluster</c> tells the processes that it has started, with each of its questions.</summary>
/// <param name="Uncounted">The units of time that passed while nodes were away. The nodes' clocks are so far ahead of the run's time.</param>
/// <param name="Lost">The nodes whose processes have ended, and will not be started again.</param>
internal sealed record LauncherNews(double Uncounted, int[] Lost)
{
    public static LauncherNews None { get; } = new(0, []);

    /// <summary>The nodes of processes that are starting again. The launcher knows of a death before the cluster does.</summary>
    public int[] Returning { get; init; } = [];

    /// <summary>The next measurement after a time, both on the nodes' clocks, by a schedule in the run's time.</summary>
    public double NextMeasurement(Func<double, double> after, double clock)
    {
        double time = after(Math.Max(0, clock - Uncounted));
        // Rounding may have led back to the measurement that was just taken.
        return (time + Uncounted > clock ? time : after(time)) + Uncounted;
    }
}
