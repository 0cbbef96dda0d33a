using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Engines.Clocks;

/// <summary>
/// The events of another source, where gradients take time as on a real cluster. A tick of a free node starts a gradient.
/// Up to <see cref="UnitRule.MostWaitingTicks"/> ticks wait while the node is busy, and further ones are dropped. Exchanges go on meanwhile.
/// The events of a node's gradient clock are thus a start, an end, a start, and so on.
/// </summary>
/// <param name="ticks">Ticks of gradient clocks, and exchanges.</param>
/// <param name="durations">The units of time that a gradient takes, by node.</param>
internal sealed class TimedGradients(IEventSource ticks, double[] durations) : IEventSource
{
    private const int Batch = 256;

    private readonly PriorityQueue<int, End> _ends = new();

    /// <summary>Takes the place of the heap where all durations are equal, since gradients then end in the order of their starts.</summary>
    private readonly Queue<End>? _endsInOrder = durations.AsSpan().ContainsAnyExcept(durations[0]) ? null : new();
    private readonly bool[] _isBusy = new bool[durations.Length];
    private readonly int[] _waiting = new int[durations.Length];
    private readonly List<Event> _events = [];
    private int _taken;

    /// <inheritdoc/>
    public ReadOnlySpan<Event> Next(double until, int most)
    {
        if (_taken == _events.Count)
            Fill(until);
        int count = Math.Min(most, _events.Count - _taken);
        _taken += count;
        return CollectionsMarshal.AsSpan(_events).Slice(_taken - count, count);
    }

    /// <summary>Lists the next events before a time; none if there are no more.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Fill(double until)
    {
        _events.Clear();
        _taken = 0;
        while (_events.Count == 0)
        {
            ReadOnlySpan<Event> batch = ticks.Next(until, Batch);
            if (batch.IsEmpty)
            {
                EndUpTo(Math.BitDecrement(until));
                return;
            }
            foreach (Event tick in batch)
                Take(tick);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Take(Event tick)
    {
        EndUpTo(tick.Time);
        // node i's gradient clock is clock i, and the clocks of edges follow
        if (tick.Clock >= durations.Length)
            _events.Add(tick);
        else if (_isBusy[tick.Clock])
            _waiting[tick.Clock] = Math.Min(UnitRule.MostWaitingTicks, _waiting[tick.Clock] + 1);
        else
            Start(tick.Clock, tick.Time);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Start(int node, double time)
    {
        _isBusy[node] = true;
        _events.Add(new(time, node));
        End end = new(time + durations[node], node);
        if (_endsInOrder is null)
            _ends.Enqueue(node, end);
        else
            _endsInOrder.Enqueue(end);
    }

    /// <summary>Ends the gradients that are due at a time or earlier, and starts those whose tick has waited.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void EndUpTo(double time)
    {
        while ((_endsInOrder is null ? _ends.TryPeek(out _, out End end) : _endsInOrder.TryPeek(out end)) && end.Time <= time)
        {
            int node = _endsInOrder?.Dequeue().Node ?? _ends.Dequeue();
            _events.Add(new(end.Time, node));
            _isBusy[node] = false;
            if (_waiting[node] == 0)
                continue;
            _waiting[node]--;
            Start(node, end.Time);
        }
    }

    /// <summary>The end of a gradient. It compares faster than a tuple, which must allow for NaN.</summary>
    private readonly record struct End(double Time, int Node) : IComparable<End>
    {
        public int CompareTo(End other) =>
            Time < other.Time ? -1
            : Time > other.Time ? 1
            : Node - other.Node;
    }
}
