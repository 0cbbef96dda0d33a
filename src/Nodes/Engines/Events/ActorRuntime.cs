using Gossip.Nodes.Engines.Events;
using Gossip.Nodes.Engines.State;

namespace Gossip.Nodes.Virtual;

/// <summary>
/// One actor per node, or per group of nodes, each with the gradient and gossip clocks of its nodes; no global clock
/// and nobody in the middle. Bit-identical to <see cref="SequentialRuntime"/> for any number of threads.
/// </summary>
public sealed class ActorRuntime : VirtualRuntime
{
    private readonly ShardPool _supervisor;

    /// <summary>Runs a run from a state, which it changes in place.</summary>
    public ActorRuntime(RunDefinition definition, NodeStates state, ActorOptions options = default) : base(definition, state)
    {
        Partition partition = new(definition.Schedule.Union, options.NodesPerActor(definition.Objectives, definition.Dimension), definition.Nodes);
        EdgeEnds ends = new(Clocks, partition.ShardOf, state.Dimension);
        _supervisor = new(partition, [.. Definition.Objectives], state, Clocks,
            EventSources.Split(Clocks, definition.Recorded?.Bind(Clocks), partition.ShardOf, partition.Nodes.Length, definition.Machines), ends, options.ThreadCount, definition.Outbox);
    }

    /// <inheritdoc/>
    public override string Name => "actors";

    /// <summary>Number of actors.</summary>
    public int Actors => _supervisor.Count;

    /// <inheritdoc/>
    public override void Dispose()
    {
        _supervisor.Dispose();
        base.Dispose();
    }

    private protected override void SkipTo(double time) => _supervisor.SkipTo(time);

    private protected override (long Gradients, long Exchanges) Run(double until)
    {
        (long gradients, long exchanges) = (_supervisor.Gradients, _supervisor.Exchanges);
        _supervisor.Run(until).GetAwaiter().GetResult();
        return (_supervisor.Gradients - gradients, _supervisor.Exchanges - exchanges);
    }
}
