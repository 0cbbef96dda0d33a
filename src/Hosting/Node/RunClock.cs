using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Hosting.Node;

/// <summary>
/// The time that counts towards a run's <c>stop</c>. It stands still while nodes train without one that is away, and when their
/// clocks jump.
/// </summary>
/// <param name="end">The time at which the run ends; +∞ for none.</param>
internal sealed class RunClock(double end)
{
    public double Time { get; private set; }

    /// <summary>The reading from which the time goes on.</summary>
    public ClockReading Last { get; private set; } = ClockReading.None;

    /// <summary>How far the nodes' clocks are ahead of the run's time.</summary>
    public double Ahead => Math.Max(0, Last.Clock - Time);

    /// <summary>
    /// Goes on from a time and a reading that are known from elsewhere. After <see cref="ClockReading.None"/>, the next reading adds
    /// nothing.
    /// </summary>
    public void Continue(double time, ClockReading last)
    {
        Time = time;
        Last = last;
    }

    /// <summary>Takes a reading. The nodes may be waiting at the time <paramref name="stop"/>.</summary>
    public void Take(ClockReading now, double stop = double.PositiveInfinity)
    {
        if (now == ClockReading.None)
            return;
        // Processes that all begin again set their clocks on to the run's time.
        double passed = Math.Min(now.Clock - Math.Max(Last.Clock, Time), now.WithAll - Last.WithAll);
        if (Last != ClockReading.None && passed > 0)
            Time += passed;
        // A sum of differences may miss such a time in its last digits.
        if (Math.Abs(Time / end - 1) <= 1e-9)
            Time = end;
        else if (Math.Abs(Time / stop - 1) <= 1e-9)
            Time = stop;
        Last = now with { Clock = Math.Max(now.Clock, Last.Clock) };
    }
}
