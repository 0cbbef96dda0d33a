using Gossip.Experiments.Measures;
using Gossip.Objectives;

namespace Gossip.Experiments.Running;

/// <summary>
/// The one loop that follows a run in real time to its end. The members of a job measure by sums, and <c>gossip cluster</c> from outside,
/// where it knows the optimum. So both end a run by the same rules.
/// </summary>
/// <param name="experiment">The experiment.</param>
/// <param name="problem">The objectives, for their rounding floor; null where there are none.</param>
internal sealed class RunFollower(Experiment experiment, Problem? problem)
{
    private readonly StopRule _rule = new(experiment);
    private readonly RoundingFloor? _floor = RoundingFloor.Of(experiment, problem);

    /// <summary>Measures, judges and waits in turn, and returns why the run has ended.</summary>
    public async Task<StopReason> Follow<T>(IFollowedRun<T> run)
        where T : RunReading
    {
        while (true)
        {
            await foreach (T reading in run.MeasureDue())
            {
                if (await run.Record(reading, Judge(reading, run.Start, run.Rows)) is { } end)
                    return end;
            }
            if (await run.Wait() is { } halt)
                return halt;
        }
    }

    private StopReason? Judge(RunReading reading, Row start, IReadOnlyList<Row> earlier)
    {
        bool counts = reading is { MayReachGoals: true, ByCounts: not StopReason.Diverged };
        StopReason? reason = (counts ? _rule.Reached(AbsentWork.Without(reading.Row)) : null) ?? reading.ByCounts;
        if (reason is null && counts && _floor?.Holds([.. earlier, reading.Row], reading.Largest) == true)
            reason = StopReason.Stalled;
        return _rule.Verdict(start, reading.Row, reading.Largest, reason);
    }
}

/// <summary>A run as a <see cref="RunFollower"/> sees it.</summary>
internal interface IFollowedRun<T>
    where T : RunReading
{
    /// <summary>The first measurement.</summary>
    Row Start { get; }

    /// <summary>The measurements that are recorded.</summary>
    IReadOnlyList<Row> Rows { get; }

    /// <summary>Learns how far the processes are, and takes the measurements that are due by now.</summary>
    IAsyncEnumerable<T> MeasureDue();

    /// <summary>Keeps a measurement. Returns the verdict on it, or null where the run goes on in spite of that.</summary>
    Task<StopReason?> Record(T reading, StopReason? verdict);

    /// <summary>Lets the nodes train until the next look. Returns why the run ends without a further measurement; null while it goes on.</summary>
    Task<StopReason?> Wait();
}

/// <summary>One measurement of a run in real time.</summary>
/// <param name="Row">Its measures and counts.</param>
/// <param name="Largest">The largest entry of the models.</param>
/// <param name="MayReachGoals">Whether it can end the run by a goal of <c>stop</c>. It cannot while some nodes are awaited.</param>
/// <param name="ByCounts">Why the run ends whatever was measured, such as by its time; null for no reason.</param>
internal abstract record RunReading(Row Row, Func<double> Largest, bool MayReachGoals, StopReason? ByCounts);
