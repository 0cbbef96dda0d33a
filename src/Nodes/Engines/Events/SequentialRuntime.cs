using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.Events;
using Gossip.Nodes.Engines.State;

namespace Gossip.Nodes.Virtual;

/// <summary>One shard with every node, run on the calling thread: one loop over all events in order.</summary>
public sealed class SequentialRuntime : VirtualRuntime
{
    private readonly Shard _shard;

    /// <summary>Runs a run from a state, which it changes in place.</summary>
    public SequentialRuntime(RunDefinition definition, NodeStates state) : base(definition, state)
    {
        int[] nodes = [.. Enumerable.Range(0, definition.Nodes)];
        IEventSource events = EventSources.Whole(definition, Clocks);
        _shard = new Shard(0, nodes, [.. Definition.Objectives], state, Clocks, events, new int[definition.Nodes], nodes,
            ends: null, spins: 0, definition.Outbox);
    }

    /// <inheritdoc/>
    public override string Name => "sequential";

    /// <inheritdoc/>
    public override void Dispose()
    {
        _shard.Dispose();
        base.Dispose();
    }

    private protected override void SkipTo(double time) => _shard.SkipTo(time);

    private protected override (long Gradients, long Exchanges) Run(double until)
    {
        (long gradients, long exchanges) = (_shard.Gradients, _shard.Exchanges);
        _shard.Run(until);
        return (_shard.Gradients - gradients, _shard.Exchanges - exchanges);
    }
}
