using System.Runtime.InteropServices;
using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Engines.Clocks;

/// <summary>
/// The events of another source, where learners follow the <see cref="SpeedRule"/>. Each spreads its rounds over the time that the slowest
/// needs, so a tick is worth no round, one, or two.
/// </summary>
/// <param name="ticks">Ticks of the learners' clocks, and exchanges.</param>
/// <param name="speeds">The ticks of each learner in a unit of time.</param>
/// <param name="rounds">The rounds of each learner.</param>
internal sealed class PlannedRounds(IEventSource ticks, IReadOnlyList<double> speeds, long rounds) : IEventSource
{
    private const int Batch = 256;

    private readonly double _end = rounds / speeds.Min();
    private readonly long[] _played = new long[speeds.Count];
    private readonly double[] _credit = new double[speeds.Count];
    private readonly List<Event> _events = [];
    private int _taken;

    /// <inheritdoc/>
    public ReadOnlySpan<Event> Next(double until, int most)
    {
        while (_taken == _events.Count)
        {
            ReadOnlySpan<Event> batch = ticks.Next(until, Batch);
            if (batch.IsEmpty)
                return [];
            _events.Clear();
            _taken = 0;
            foreach (Event tick in batch)
                _events.AddRange(Enumerable.Repeat(tick, tick.Clock < speeds.Count ? RoundsOf(tick) : 1));
        }
        int count = Math.Min(most, _events.Count - _taken);
        _taken += count;
        return CollectionsMarshal.AsSpan(_events).Slice(_taken - count, count);
    }

    private int RoundsOf(Event tick)
    {
        int node = tick.Clock;
        double ticksLeft = (_end - tick.Time) * speeds[node];
        int due = SpeedRule.RoundsDue(ref _credit[node], SpeedRule.RoundRate(rounds - _played[node], ticksLeft));
        due = (int)Math.Min(due, rounds - _played[node]);
        _played[node] += due;
        return due;
    }
}
