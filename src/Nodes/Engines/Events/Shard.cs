using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Terms;

namespace Gossip.Nodes.Engines.Events;

/// <summary>
/// Runs the events of some nodes, one or many, on one thread at a time. Each node takes its events strictly in order.
/// At an exchange with a node of another shard the node sends its message and waits for the peer's; meanwhile the
/// shard goes on with events of nodes that do not wait, putting off those that would overtake.
/// It cannot deadlock: the earliest pending event of all can always run.
/// </summary>
internal sealed unsafe class Shard : IDisposable
{
    private const int MostDeferred = 512, SecondLevelCache = 1 << 20, MostDataLines = 64;

    /// <summary>Batches whose nodes are asked for at once, and how many events lie between asking for a node's rows and going over them.</summary>
    private const int BatchesAhead = 8, EventsAhead = 16;

    /// <summary>The cache lines of a single node's shard with the small arrays that its constructor allocates right behind it.</summary>
    private const int OwnLines = 12;

    private readonly int _id, _batch, _pattern, _padded, _nodeSize, _spins;
    private readonly IObjective[] _objectives;
    private readonly NodeStates _state;
    private readonly IEventSource _source;
    private readonly EdgeEnds? _ends;
    private readonly Outbox? _outbox;
    private readonly IJumps? _jumps;
    private readonly PendingSteps[]? _pending;
    private readonly StartedGradients? _started;
    private readonly ClockEnds[] _clockEnds;
    private readonly int[] _shardOf, _localOf;

    private readonly AlignedBuffer _memory;
    private readonly NodeSlot* _slots;
    private readonly double* _rows, _firstRows, _spans, _entries, _lateEntries, _x, _v, _w;
    private readonly bool _isDual, _makesMessages;
    private readonly int[] _nodes, _firstSpan;
    private readonly Event[] _events;
    private readonly bool _prefetches, _isSingle;
    private readonly EdgeEnd[] _owed;
    private readonly List<EdgeEnd> _waiting = new(1);
    private readonly List<Deferred> _deferred = [];
    private LinearKernel _kernel;
    private Flow _flow;
    private int _count, _position, _taken, _stage;
    private double _until;

    /// <summary>
    /// A shard of <paramref name="nodes"/>. <paramref name="localOf"/> gives a node's place within its shard;
    /// <paramref name="ends"/> may be null where the shard owns every node; <paramref name="spins"/> is how often it
    /// looks for a message before it goes to sleep; <paramref name="outbox"/> is null where messages travel as they are.
    /// </summary>
    public Shard(int id, int[] nodes, IObjective[] objectives, NodeStates state, ClockTable clocks, IEventSource source, int[] shardOf, int[] localOf, EdgeEnds? ends, int spins, Outbox? outbox)
    {
        (_id, _nodes, _objectives, _state, _kernel, _source, _ends, _outbox) = (id, nodes, objectives, state, state.Kernel.OfStage(0), source, ends, outbox);
        _flow = _kernel.Method.Flow;
        (_clockEnds, _shardOf, _localOf, _spins) = (clocks.Ends, shardOf, localOf, spins);
        _batch = nodes.Length == 1 ? 8 : 32;
        _pattern = _flow.Pattern.Length;
        _padded = Padding.Of(state.Dimension);
        _nodeSize = _kernel.NodeSize;
        _rows = state.Rows(0);
        _owed = ends is null ? [] : new EdgeEnd[nodes.Length];

        // slots live here and not in one array of all nodes: the threads of neighbours would share its cache lines
        int slots = Padding.Of(nodes.Length * sizeof(NodeSlot) / sizeof(double)), spans = 2 * _batch, entries = 8 * _pattern;
        _memory = new AlignedBuffer(slots + spans + (spans / 8 + 1) * entries + 3 * _padded);
        _slots = (NodeSlot*)_memory.Pointer;
        _spans = _memory.Pointer + slots;
        _entries = _spans + spans;
        _lateEntries = _entries + spans / 8 * entries;
        _x = _lateEntries + entries;
        _v = _x + _padded;
        _w = _v + _padded;
        _isDual = _kernel.Method.IsDual;
        _jumps = _kernel.Method.Compression is { } compression ? new CodedJumps(compression, state, _clockEnds)
            : _kernel.Method.Distrust is { } distrust ? new ClippedJumps(distrust, state, clocks) : null;
        _makesMessages = _isDual || outbox is not null || _jumps is not null;
        _started = state.Started;
        _pending = _started is null ? PendingSteps.Of(nodes, objectives, state.Kernel.Method) : null;
        ReadState();
        _prefetches = Sse.IsSupported && nodes.Length * (long)_nodeSize * sizeof(double) > SecondLevelCache && _nodeSize <= 512;
        _isSingle = Sse.IsSupported && nodes.Length == 1 && ends is not null && _nodeSize <= 512;
        _firstRows = nodes.Length == 0 ? null : Rows(nodes[0]);
        int taken = _prefetches ? BatchesAhead * _batch : _batch;
        (_events, _firstSpan) = (new Event[taken], new int[taken]);
        if (_prefetches) FindData();
    }

    /// <summary>Gradient events of this shard so far.</summary>
    public long Gradients { get; private set; }

    /// <summary>Exchanges of this shard so far; one that crosses to another shard counts at its lower-numbered node.</summary>
    public long Exchanges { get; private set; }

    /// <summary>
    /// Runs the events earlier than <paramref name="until"/> as far as messages allow. True when all are done; false
    /// when it waits for messages, and then it is woken by the next of them.
    /// </summary>
    public bool Run(double until)
    {
        if (_isSingle) PrefetchOwn();
        // a shard that has no event of a stage left begins the next, whatever the others do
        for (double end; (end = _state.Kernel.EndOf(_stage)) < until; EndStage(end))
            if (!RunInStage(end)) return false;
        return RunInStage(until);
    }

    private void EndStage(double end)
    {
        foreach (int node in _nodes)
        {
            _state.Kernel.EndStage(_stage, Rows(node), Slot(node)->Time);
            Slot(node)->Time = end;
        }
        Enter(_stage + 1);
    }

    private void Enter(int stage)
    {
        (_stage, _kernel) = (stage, _state.Kernel.OfStage(stage));
        _flow = _kernel.Method.Flow;
    }

    private bool RunInStage(double until)
    {
        _until = until;
        bool exhausted = false;
        while (true)
        {
            if (CompleteArrived() && _deferred.Count > 0) RunDeferred();
            while (!exhausted && _waiting.Count < _nodes.Length && _deferred.Count < MostDeferred)
            {
                if (_position == _count) exhausted = !Fetch();
                if (!exhausted) RunBatch();
            }
            if (_waiting.Count == 0)
            {
                if (!exhausted) continue;
                WriteState();
                return true;
            }
            if (!Spin() && ArmAll()) return false;
        }
    }

    /// <summary>Takes the events before a time as done, and the nodes' times and the constants from the state.</summary>
    public void SkipTo(double time)
    {
        while (!_source.Next(time, int.MaxValue).IsEmpty)
        {
        }
        while (_state.Kernel.EndOf(_stage) < time) _stage++;
        Enter(_stage);
        ReadState();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _memory.Dispose();
        _jumps?.Dispose();
    }

    /// <summary>
    /// Prepares the next batch of events: the spans of time since their nodes' last events, and the flow entries of all
    /// spans, eight at a time.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool Fetch()
    {
        if (_count == _taken) Take();
        int spans = 0, first = _count;
        _count = Math.Min(first + _batch, _taken);
        for (int k = first; k < _count; k++)
        {
            (double time, int clock) = _events[k];
            (int i, int j) = _clockEnds[clock];
            _firstSpan[k] = spans;
            if (Owns(i)) _spans[spans++] = Pass(i, time);
            if (j >= 0 && Owns(j)) _spans[spans++] = Pass(j, time);
        }
        if (_pattern > 0)
            for (int s = 0; s < spans; s += 8)
                _flow.Evaluate(Vector512.LoadAligned(_spans + s), _entries + s * _pattern);
        return _count > first;
    }

    /// <summary>Takes the next events from the clocks.</summary>
    private void Take()
    {
        ReadOnlySpan<Event> events = _source.Next(_until, _events.Length);
        events.CopyTo(_events);
        (_taken, _count, _position) = (events.Length, 0, 0);
        if (!_prefetches) return;
        PrefetchSlots();
        for (int k = 0; k < Math.Min(EventsAhead, _taken); k++) Prefetch(_events[k].Clock);
    }

    /// <summary>Moves a node's clock to an event and returns how long it had been since its last.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double Pass(int node, double time)
    {
        NodeSlot* slot = Slot(node);
        double span = time - slot->Time;
        slot->Time = time;
        return span;
    }

    /// <summary>
    /// Asks for what leads to the nodes of all events taken. Each loop's misses overlap instead of waiting for one another.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void PrefetchSlots()
    {
        Span<Event> events = _events.AsSpan(0, _taken);
        foreach (Event e in events) Sse.Prefetch0(Unsafe.AsPointer(ref _clockEnds[e.Clock]));
        foreach (Event e in events)
        {
            (int i, int j) = _clockEnds[e.Clock];
            Sse.Prefetch0(Slot(i));
            Sse.Prefetch0(j < 0 ? Unsafe.AsPointer(ref _objectives[i]) : Slot(j));
        }
    }

    /// <summary>
    /// Asks for all that a single node needs when it wakes. Among thousands of shards, none of that is in a cache any more, and
    /// misses that overlap cost a fraction of those in turn.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void PrefetchOwn()
    {
        PrefetchObject(this, OwnLines);
        PrefetchObject(_source, 2);
        PrefetchObject(_nodes, 1);
        Sse.Prefetch0(_slots);
        for (int k = 0; k < _nodeSize; k += 8) Sse.Prefetch0(_firstRows + k);
        for (double* line = _entries; line < _entries + 8 * _pattern; line += 8) Sse.Prefetch0(line);
        for (double* line = _x; line < _w; line += 8) Sse.Prefetch0(line);
        for (int k = _position; k < Math.Min(_position + 2, _count); k++)
        {
            int clock = _events[k].Clock;
            Sse.Prefetch0(Unsafe.AsPointer(ref _clockEnds[clock]));
            if (clock < _objectives.Length) PrefetchObject(_objectives[_nodes[0]], 2);
            else PrefetchObject(_ends!.AtFirstNode(clock), 3);
        }
    }

    /// <summary>Asks for the lines at the address that a reference is; should the object move in between, nothing is lost.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void PrefetchObject(object? target, int lines)
    {
        byte* address = *(byte**)Unsafe.AsPointer(ref target);
        for (int line = 0; line < lines; line++) Sse.Prefetch0(address + 64 * line);
    }

    /// <summary>Asks for all that an event will go over: rows, and of a gradient the objective with its data.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Prefetch(int clock)
    {
        (int i, int j) = _clockEnds[clock];
        if (Owns(i)) PrefetchRows(i);
        if (j >= 0)
        {
            if (Owns(j)) PrefetchRows(j);
            return;
        }
        PrefetchObject(_objectives[i], 2);
        NodeSlot* slot = Slot(i);
        byte* data = (byte*)slot->Data;
        for (int line = 0; line < slot->DataLines; line++) Sse.Prefetch0(data + 64 * line);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void PrefetchRows(int node)
    {
        double* rows = Rows(node);
        for (int k = 0; k < _nodeSize; k += 8) Sse.Prefetch0(rows + k);
    }

    /// <summary>Learns where the objectives' data lie, so that they can be fetched ahead together with the rows.</summary>
    private void FindData()
    {
        foreach (int node in _nodes)
        {
            if (_objectives[node] is not IPrefetchable resident) continue;
            (nint address, long bytes) = resident.Data;
            (Slot(node)->Data, Slot(node)->DataLines) = (address, (int)Math.Min((bytes + 63) / 64, MostDataLines));
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool Owns(int node) => _ends is null || _shardOf[node] == _id;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private NodeSlot* Slot(int node) => _slots + _localOf[node];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void RunBatch()
    {
        while (_position < _count)
        {
            if (_waiting.Count == _nodes.Length) return;
            int k = _position++, span = _firstSpan[k];
            if (_prefetches && k + EventsAhead < _taken) Prefetch(_events[k + EventsAhead].Clock);
            Event e = _events[k];
            if (_waiting.Count > 0 && IsBlocked(e.Clock))
            {
                _deferred.Add(new(e, _spans[span], span + 1 < 2 * _batch ? _spans[span + 1] : 0));
                Mark(e.Clock, blocked: true);
            }
            else
            {
                Execute(e, Entries(span), Entries(span + 1));
            }
        }
    }

    /// <summary>Goes through the put-off events in order and runs those whose nodes are free of waiting and of earlier ones.</summary>
    private void RunDeferred()
    {
        foreach (Deferred late in _deferred) Mark(late.Event.Clock, blocked: false);
        foreach (EdgeEnd end in _waiting) Slot(end.Node)->IsBlocked = true;
        int kept = 0;
        for (int k = 0; k < _deferred.Count; k++)
        {
            Deferred late = _deferred[k];
            if (IsBlocked(late.Event.Clock))
            {
                Mark(late.Event.Clock, blocked: true);
                _deferred[kept++] = late;
                continue;
            }
            if (_pattern > 0)
                _flow.Evaluate(Vector512<double>.Zero.WithElement(0, late.First).WithElement(1, late.Second), _lateEntries);
            Execute(late.Event, _lateEntries, _lateEntries + 1);
        }
        _deferred.RemoveRange(kept, _deferred.Count - kept);
    }

    /// <summary>One event whose nodes are ready; <paramref name="second"/> serves an exchange within the shard.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Execute(in Event e, double* first, double* second)
    {
        (int i, int j) = _clockEnds[e.Clock];
        if (j < 0 && _pending is not null)
        {
            Postpone(i, e.Time);
        }
        else if (j < 0 && _started is not null)
        {
            StartOrEnd(i, first, e.Time);
        }
        else if (j < 0)
        {
            double* rows = Settled(i);
            _kernel.Estimate(rows, first, _x);
            Step(i, rows, first, e.Time);
        }
        else if (_ends?.Of(_id, e.Clock) is { } end)
        {
            Send(e, end, first);
            if (end.Node == i) Exchanges++;
            if (end.HasArrived)
            {
                Complete(end);
                return;
            }
            _waiting.Add(end);
            Slot(end.Node)->IsBlocked = true;
        }
        else
        {
            if (_makesMessages) ExchangeMessages(e, i, first, j, second);
            else _kernel.Exchange(Settled(i), first, Settled(j), second);
            Exchanges++;
        }
    }

    /// <summary>Flows a node's rows to a time, and applies the gradient at <see cref="_x"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Step(int node, double* rows, double* entries, double time)
    {
        _objectives[node].Gradient(new(_x, _padded), Slot(node)->Gradients++, new(_v, _padded));
        double weight = _state.Weights?[node] ?? 1;
        _kernel.Step(rows, entries, _v, time, weight);
        if (_objectives[node] is Composite composite) _kernel.Prox(rows, composite.Term, _v, time, weight);
        Gradients++;
    }

    /// <summary>An event of <see cref="TimedGradients"/>: a start notes the node's x, and an end applies the gradient there.</summary>
    private void StartOrEnd(int node, double* entries, double time)
    {
        double* rows = Settled(node);
        Span<double> x = new(_x, _padded);
        ref bool isBusy = ref _started!.IsBusy[node];
        if (isBusy)
        {
            _started.PointOf(node).CopyTo(x);
            Step(node, rows, entries, time);
        }
        else
        {
            _kernel.Estimate(rows, entries, _x);
            _kernel.Flow(rows, entries, null);
            x.CopyTo(_started.PointOf(node));
        }
        isBusy = !isBusy;
    }

    /// <summary>A gradient event that the node's device takes later, together with the next ones.</summary>
    private void Postpone(int node, double time)
    {
        PendingSteps pending = _pending![_localOf[node]];
        if (pending.IsEmpty) Settled(node);
        pending.Add(Slot(node)->Gradients++, (_state.Weights?[node] ?? 1) * DeviceSteps.RateOf(_kernel.Method, time));
        Gradients++;
    }

    /// <summary>An exchange within the shard whose messages are more than a sum of rows.</summary>
    private void ExchangeMessages(in Event e, int i, double* first, int j, double* second)
    {
        double* rowsI = Settled(i), rowsJ = Settled(j);
        if (_jumps is CodedJumps coded && !_isDual && _outbox is null)
        {
            coded.WithMessages(_kernel, e, first, second);
            return;
        }
        _kernel.Message(rowsI, first, _x);
        _kernel.Message(rowsJ, second, _w);
        Finish(e, i, _x);
        Finish(e, j, _w);
        if (_jumps is not null)
        {
            _jumps.AtBoth(_kernel, e, _x, _w);
            return;
        }
        _kernel.Jump(rowsI, _x, _w);
        _kernel.Jump(rowsJ, _w, _x);
    }

    /// <summary>What a node's message becomes before it leaves.</summary>
    private void Finish(in Event e, int node, double* message)
    {
        if (_isDual) TakeGradient(node, message);
        _outbox?.Apply(new(message, _state.Dimension), 2L * e.Clock + (node == _clockEnds[e.Clock].I ? 0 : 1), BitConverter.DoubleToInt64Bits(e.Time));
    }

    /// <summary>m ← ∇f(m).</summary>
    private void TakeGradient(int node, double* message)
    {
        _objectives[node].Gradient(new(message, _padded), Slot(node)->Gradients++, new(_v, _padded));
        new Span<double>(_v, _padded).CopyTo(new(message, _padded));
        Gradients++;
    }

    /// <summary>Sends a node's message; a jump that the node owes is taken in the same pass over its rows.</summary>
    private void Send(in Event e, EdgeEnd end, double* entries)
    {
        NodeSlot* slot = Slot(end.Node);
        double* rows = Rows(end.Node);
        _pending?[_localOf[end.Node]].Take(new(rows, _padded));
        if (slot->OwesJump)
        {
            EdgeEnd owed = _owed[_localOf[end.Node]];
            _kernel.JumpMessage(rows, entries, end.Next, owed.Last, owed.PeersMessage);
            slot->OwesJump = false;
        }
        else
        {
            _kernel.Message(rows, entries, end.Next);
        }
        if (_makesMessages) Finish(e, end.Node, end.Next);
        end.Event = e;
        end.Publish();
    }

    /// <summary>Both messages of an exchange are there. A plain jump is left for the node's next event, which goes over the rows anyway.</summary>
    private void Complete(EdgeEnd end)
    {
        _jumps?.AtOne(_kernel, end.Event, end.Node, end.Last, end.PeersMessage);
        Slot(end.Node)->OwesJump = _jumps is null;
        _owed[_localOf[end.Node]] = end;
    }

    /// <summary>A node's rows, after a jump or steps that it may owe. It never owes both.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double* Settled(int node)
    {
        NodeSlot* slot = Slot(node);
        double* rows = Rows(node);
        _pending?[_localOf[node]].Take(new(rows, _padded));
        if (!slot->OwesJump) return rows;
        EdgeEnd owed = _owed[_localOf[node]];
        _kernel.Jump(rows, owed.Last, owed.PeersMessage);
        slot->OwesJump = false;
        return rows;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double* Rows(int node) => _rows + (long)node * _nodeSize;

    /// <summary>Finishes the exchanges whose messages have come; true when there were any.</summary>
    private bool CompleteArrived()
    {
        int kept = 0;
        for (int k = 0; k < _waiting.Count; k++)
        {
            EdgeEnd end = _waiting[k];
            if (!end.HasArrived)
            {
                _waiting[kept++] = end;
                continue;
            }
            end.Disarm();
            Complete(end);
            Slot(end.Node)->IsBlocked = false;
        }
        bool any = kept < _waiting.Count;
        _waiting.RemoveRange(kept, _waiting.Count - kept);
        return any;
    }

    private void ReadState()
    {
        for (int k = 0; k < _nodes.Length; k++)
            (_slots[k].Time, _slots[k].Gradients) = (_state.Times[_nodes[k]], _state.Gradients[_nodes[k]]);
    }

    private void WriteState()
    {
        foreach (int node in _nodes)
            if (_pending?[_localOf[node]].CanWait != true || !_state.MayOweSteps) Settled(node);
        for (int k = 0; k < _nodes.Length; k++)
            (_state.Times[_nodes[k]], _state.Gradients[_nodes[k]]) = (_slots[k].Time, _slots[k].Gradients);
    }

    /// <summary>Looks out for a message for some microseconds, which is cheaper than sleeping; whoever else has work for the core gets it in between.</summary>
    private bool Spin()
    {
        for (int k = 0; k < _spins; k++)
        {
            foreach (EdgeEnd end in _waiting)
                if (end.HasArrived) return true;
            Thread.Yield();
        }
        return false;
    }

    /// <summary>Asks to be woken for every message waited for; false when one has come in the meantime.</summary>
    private bool ArmAll()
    {
        bool armed = true;
        foreach (EdgeEnd end in _waiting) armed &= end.Arm();
        return armed;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double* Entries(int span) => _entries + (span & ~7) * _pattern + (span & 7);

    private bool IsBlocked(int clock) => IsBlockedHere(_clockEnds[clock].I) || (_clockEnds[clock].J >= 0 && IsBlockedHere(_clockEnds[clock].J));

    private bool IsBlockedHere(int node) => Owns(node) && Slot(node)->IsBlocked;

    private void Mark(int clock, bool blocked)
    {
        (int i, int j) = _clockEnds[clock];
        if (Owns(i)) Slot(i)->IsBlocked = blocked;
        if (j >= 0 && Owns(j)) Slot(j)->IsBlocked = blocked;
    }

    /// <summary>An event put off, with the spans of its first and second node of this shard.</summary>
    private readonly record struct Deferred(Event Event, double First, double Second);
}
