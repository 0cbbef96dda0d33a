using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Engines.State;

/// <summary>Where a runtime's events come from: drawn, or recorded.</summary>
internal static class EventSources
{
    /// <summary>All events of a run in one source.</summary>
    public static IEventSource Whole(RunDefinition definition, ClockTable clocks) => definition.Recorded is null
        ? Drawn(clocks, [[.. Enumerable.Range(0, clocks.Count)]], definition.Machines)[0]
        : new RecordedSource(definition.Recorded.Bind(clocks));

    /// <summary>
    /// A source for each set of nodes: the events that touch one of them. An exchange between two sets comes from both.
    /// Nodes of shard −1 are none of ours.
    /// </summary>
    public static IEventSource[] Split(ClockTable clocks, Event[]? recorded, int[] shardOf, int shards, Machines? machines = null)
    {
        if (recorded is null)
            return Drawn(clocks, clocks.ByShard(shardOf, shards), machines);
        List<Event>[] events = [.. Enumerable.Range(0, shards).Select(_ => new List<Event>())];
        foreach (Event e in recorded)
        {
            (int nodeI, int nodeJ) = clocks.Ends[e.Clock];
            int i = shardOf[nodeI], j = nodeJ < 0 ? i : shardOf[nodeJ];
            if (i >= 0) events[i].Add(e);
            if (j >= 0 && j != i) events[j].Add(e);
        }
        return [.. events.Select(list => new RecordedSource([.. list]))];
    }

    /// <summary>A source for each set of clocks: their ticks, and what the machines make of them.</summary>
    public static IEventSource[] Drawn(ClockTable clocks, int[][] sets, Machines? machines)
    {
        IEnumerable<IEventSource> ticks = sets.Select(set => Attended(new PoissonSource(clocks, set), clocks, machines));
        if (machines?.PlannedRounds is { } rounds) return [.. ticks.Select(source => new PlannedRounds(source, machines.Speeds, rounds))];
        if (machines is not { TimesGradients: true }) return [.. ticks];
        double[] durations = machines.Durations(clocks.Schedule);
        return [.. ticks.Select(source => new TimedGradients(source, durations))];
    }

    private static IEventSource Attended(PoissonSource all, ClockTable clocks, Machines? machines) =>
        machines is { HasAbsences: true } ? new AvailableEvents(all, clocks, machines) : all;
}
