using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Results;

namespace Gossip.Hosting.Members;

/// <summary>
/// Schedules measurements within a budget of traffic and time. They follow <c>record.every</c>, but come later where they would exceed
/// it. All members compute the same from the same totals.
/// </summary>
/// <param name="experiment">The experiment.</param>
/// <param name="edges">The edges of the tree along which the members sum.</param>
/// <param name="bytes">About the bytes of a measurement along one edge, without its pulse.</param>
internal sealed class MemberAgenda(Experiment experiment, int edges, double bytes)
{
    /// <summary>A measurement up to this size along an edge is small: its bytes never delay it for long.</summary>
    private const double SmallBytes = 8_000;

    /// <summary>A small measurement is due after so many seconds, or after this share of the time so far if that comes first.</summary>
    private const double SmallSeconds = 2,
        SmallShare = 0.1;

    /// <summary>Shares of the training's bytes; together they stay below a tenth.</summary>
    private const double ForMeasurements = 0.06,
        ForPulses = 0.02;

    /// <summary>Training lasts at least so many times as long as the measurement before it.</summary>
    private const double TimesAsLong = 4;

    private const double CheapSeconds = 0.1;

    /// <summary>From this size on, a measurement's copies of the model cost the host more than the exchanges of as many bytes do.</summary>
    private const double LargeBytes = 8e6;

    /// <summary>A large measurement gets so many times less of the bytes and of the time.</summary>
    private readonly double _thrift = bytes < LargeBytes ? 1 : 6;

    private readonly MeasurementSchedule _grid = new(experiment.Record.Every, experiment.Record.At, double.PositiveInfinity);

    /// <summary>The time of the next measurement, with bytes in reserve for the last one.</summary>
    /// <param name="last">The last measurement.</param>
    /// <param name="measurements">How many there have been.</param>
    /// <param name="time">The time now.</param>
    /// <param name="counts">The counts now.</param>
    /// <param name="pulse">The last pulse.</param>
    public double NextMeasurement(double last, double measurements, double time, RunCounts counts, Pulse pulse)
    {
        double affordable = _thrift * (measurements + 2) * edges * (bytes + Pulse.Bytes) / ForMeasurements / BytesPerUnit(time, counts);
        if (bytes <= SmallBytes)
            affordable = Math.Min(affordable, last + Math.Min(SmallSeconds / pulse.Unit, SmallShare * last));
        double rested = last + _thrift * TimesAsLong * pulse.MeasuringSeconds / pulse.Unit;
        return Math.Max(_grid.After(last), Math.Max(affordable, rested));
    }

    /// <summary>
    /// The time at which nodes on a graph stop for their next measurement. Cheap measurements follow <c>record.every</c>, with a spacing
    /// that grows with the time.
    /// </summary>
    public double NextStop(double time, Pulse pulse) =>
        _grid.SparseAfter(time + (pulse.MeasuringSeconds > CheapSeconds ? TimesAsLong * pulse.MeasuringSeconds / pulse.Unit : 0));

    /// <summary>The time at which the first count of <c>stop</c> will be reached at the pace so far; +∞ where none is asked for.</summary>
    public double NextGoal(Row now, long? rounds)
    {
        IEnumerable<KeyValuePair<string, double>> goals = (experiment.Stop.Goals ?? []).Where(goal => Column.Of(goal.Key).IsCount);
        double[] shares = [.. goals.Select(goal => now[goal.Key] / goal.Value), rounds is { } all ? now["rounds"] / all : 0];
        double done = shares.Where(double.IsFinite).DefaultIfEmpty().Max();
        bool hasGoal = rounds is not null || goals.Any();
        return !hasGoal ? double.PositiveInfinity : Math.Max(now.Time + 1, done > 0 ? now.Time / done : 0);
    }

    /// <summary>The most seconds until the next pulse.</summary>
    public double PulseSeconds(double time, RunCounts counts, Pulse pulse) =>
        time > 0 ? Math.Clamp(edges * Pulse.Bytes / ForPulses / BytesPerUnit(time, counts) * pulse.Unit, 1, 10) : 0.5;

    private static double BytesPerUnit(double time, RunCounts counts) =>
        time > 0 ? Math.Max(1, counts.Bytes - counts.SumBytes) / time : 1e-9;
}
