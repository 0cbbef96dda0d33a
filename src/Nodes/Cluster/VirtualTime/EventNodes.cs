using Gossip.Core;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.Events;
using Gossip.Nodes.Engines.State;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.VirtualTime;

/// <summary>
/// The nodes of one process of a run by events. Inside the process its own nodes are called 0, 1, …, ascending, and the others
/// come after, so that rows and slots are kept for its own alone.
/// </summary>
internal sealed class EventNodes : ProcessNodes
{
    private readonly ShardPool _supervisor;
    private readonly NodeStates _state;
    private readonly Dictionary<int, int> _own;
    private readonly IObjective[] _objectives;
    private readonly HashSet<int> _put = [];

    /// <summary>The time at which it last took rows. That happens when a run is resumed, and when a stage ends.</summary>
    private double _loadedAt = double.NegativeInfinity;

    /// <summary>Prepares the nodes; <paramref name="lost"/> is told of a process that is out of reach for longer than <paramref name="patience"/>.</summary>
    public EventNodes(VirtualEventRun definition, IEnumerable<HostedNode> own, ITransport lane, uint incarnation, ActorOptions options, TimeSpan patience, Action<RemoteProcess> lost)
    {
        HostedNode[] nodes = [.. own.OrderBy(o => o.Node)];
        _own = nodes.Select((o, k) => (o.Node, k)).ToDictionary();
        int[] global = [.. nodes.Select(o => o.Node), .. Enumerable.Range(0, definition.Nodes).Where(i => !_own.ContainsKey(i))];
        int[] numbers = new int[definition.Nodes];
        for (int k = 0; k < global.Length; k++) numbers[global[k]] = k;

        _objectives = [.. nodes.Select(o => o.Objective)];
        ClockTable all = new(definition.Schedule, definition.Seed, definition.Method.TakesGradients), clocks = all.Renumber(numbers);
        Graph graph = new(definition.Nodes, definition.Schedule.Union.Edges.Select(e => new Edge(numbers[e.I], numbers[e.J])));
        int nodesPerActor = options.NodesPerActor([.. _objectives.Select(StagedObjective.PlainOf)], definition.Dimension);
        Partition partition = new(graph, nodesPerActor, nodes.Length);
        _state = NodeStates.Of(definition.Method, definition.Dimension, [.. nodes.Select(o => o.Start)]).On(clocks);
        EdgeEnds ends = new(clocks, partition.ShardOf, definition.Dimension);
        Edges = new(ends, global, definition.Dimension, lane, incarnation, patience, lost);
        _supervisor = new(partition, _objectives, _state, clocks,
            EventSources.Split(clocks, definition.Recorded?.Bind(all), partition.ShardOf, partition.Nodes.Length), ends, options.ThreadCount, definition.Outbox);
    }

    /// <inheritdoc/>
    public override RemoteEdges Edges { get; }

    /// <inheritdoc/>
    public override IReadOnlyCollection<int> Nodes => _own.Keys;

    /// <inheritdoc/>
    public override long Gradients => _supervisor.Gradients;

    /// <inheritdoc/>
    public override long Exchanges => _supervisor.Exchanges;

    /// <inheritdoc/>
    public override async Task Run(double until)
    {
        if (!(until > Time)) return;
        await _supervisor.Run(until).ConfigureAwait(false);
        Time = until;
    }

    /// <inheritdoc/>
    public override (double[] Rows, double Time, long Gradients) Of(int node)
    {
        int k = _own[node];
        return (_objectives[k].Beside(_state.Take(k)), _state.Time(k), _state.GradientsOf(k));
    }

    /// <inheritdoc/>
    public override double[] Estimate(int node)
    {
        double[] x = new double[Padding.Of(_state.Dimension)];
        _state.Estimate(_own[node], x);
        return x[.._state.Dimension];
    }

    /// <inheritdoc/>
    public override void Put(int node, ReadOnlySpan<double> rows, double time, long gradients)
    {
        if (time <= _loadedAt || (Time > 0 && time != Time)) return;
        if (!_own.TryGetValue(node, out int k) || rows.Length != _state.NumbersOf(k) + _objectives[k].MemoryLength()) return;
        _state.Put(k, rows, time, gradients);
        _objectives[k].Recall(rows);
        _put.Add(node);
    }

    /// <inheritdoc/>
    public override int SkipTo(double time)
    {
        if (_loadedAt == time) return 0;
        if (_put.Count < _own.Count) return _own.Count - _put.Count;
        _put.Clear();
        if (_objectives[0] is StagedObjective { Stage: { } stage }) _state.Kernel = _state.Kernel.For(stage);
        _supervisor.SkipTo(time);
        Time = _loadedAt = time;
        return 0;
    }

    /// <inheritdoc/>
    public override void Dispose()
    {
        Edges.Dispose();
        _supervisor.Dispose();
        _state.Dispose();
    }
}
