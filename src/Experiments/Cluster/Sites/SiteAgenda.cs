using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Studies;

/// <summary>
/// When members take their sums. Measurements follow <c>record.every</c>, but come later where they would cost too many bytes or too much
/// time. All members compute the same from the same totals.
/// </summary>
/// <param name="experiment">The experiment.</param>
/// <param name="measurementBytes">About the bytes of a measurement.</param>
/// <param name="pulseBytes">About the bytes of a pulse.</param>
internal sealed class SiteAgenda(Experiment experiment, double measurementBytes, double pulseBytes)
{
    /// <summary>Shares of the training's bytes; together they stay below a tenth.</summary>
    private const double ForMeasurements = 0.06,
        ForPulses = 0.02;

    /// <summary>Training lasts at least so many times as long as the measurement before it.</summary>
    private const double TimesAsLong = 4;

    private readonly MeasurementSchedule _grid = new(experiment.Record.Every, experiment.Record.At, double.PositiveInfinity);

    /// <summary>The time of the next measurement, with bytes in reserve for the last one.</summary>
    /// <param name="last">The last measurement.</param>
    /// <param name="measurements">How many there have been.</param>
    /// <param name="time">The time now.</param>
    /// <param name="counts">The counts now.</param>
    /// <param name="pulse">The last pulse.</param>
    public double NextMeasurement(double last, double measurements, double time, RunCounts counts, Pulse pulse)
    {
        double affordable =
            measurementBytes == 0 ? 0 : (measurements + 2) * measurementBytes / ForMeasurements / BytesPerUnit(time, counts);
        double rested = last + TimesAsLong * pulse.MeasuringSeconds / pulse.Unit;
        return Math.Max(_grid.After(last), Math.Max(affordable, rested));
    }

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
        time > 0 ? Math.Clamp(pulseBytes / ForPulses / BytesPerUnit(time, counts) * pulse.Unit, 1, 10) : 0.5;

    private static double BytesPerUnit(double time, RunCounts counts) =>
        time > 0 ? Math.Max(1, counts.Bytes - counts.SumBytes) / time : 1e-9;
}
