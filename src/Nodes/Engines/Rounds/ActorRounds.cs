using Akka.Actor;
using Gossip.Nodes.Engines.Events;
using Gossip.Nodes.Virtual;

namespace Gossip.Nodes.Engines.Rounds;

/// <summary>
/// One actor per node, or per group of nodes, which go through the parts of a round together. Bit-identical to
/// <see cref="SequentialRounds"/> for any number of threads.
/// </summary>
internal sealed class ActorRounds : RoundRuntime
{
    private readonly ActorSystem _system;
    private readonly RoundWorker[] _workers;
    private readonly IActorRef[] _actors;

    /// <summary>Runs a run from a state, which it changes in place.</summary>
    public ActorRounds(RoundRunDefinition definition, RoundState state, ActorOptions options = default) : base(definition, state)
    {
        Partition partition = new(definition.Weights.Union, options.NodesPerActor(definition.Objectives, definition.Dimension), definition.Nodes);
        _workers = [.. partition.Nodes.Select(nodes => new RoundWorker(Engine, nodes))];
        _system = ActorSystem.Create("rounds", ShardPool.Configuration(options.ThreadCount, _workers.Length));
        _actors = [.. _workers.Select(worker => _system.ActorOf(Props.Create(() => new RoundActor(worker)).WithDispatcher("shards")))];
    }

    /// <inheritdoc/>
    public override string Name => "actors";

    /// <inheritdoc/>
    public override void Dispose()
    {
        _system.Terminate().GetAwaiter().GetResult();
        foreach (RoundWorker worker in _workers) worker.Dispose();
        base.Dispose();
    }

    private protected override void Run(double until)
    {
        RoundSlice slice = new(Engine, _actors);
        slice.Begin();
        slice.Completion.GetAwaiter().GetResult();
    }
}
