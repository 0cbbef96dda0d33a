using Akka.Actor;
using Akka.Configuration;
using Gossip.Methods.Messages;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Objectives;

namespace Gossip.Nodes.Engines.Events;

/// <summary>The shards of a process, each with an actor around it, and the threads that run them.</summary>
internal sealed class ShardPool : IDisposable
{
    private readonly ActorSystem _system;
    private readonly Shard[] _shards;
    private readonly IActorRef[] _actors;
    private readonly EdgeEnds _ends;
    private Slice? _last;

    /// <summary>Actors for the shards of a partition, each with a source of its events.</summary>
    public ShardPool(Partition partition, IObjective[] objectives, NodeStates state, ClockTable clocks, IEventSource[] sources, EdgeEnds ends, int threads, Outbox? outbox)
    {
        int count = partition.Nodes.Length, spins = count <= threads && threads > 1 ? 50 : 0;
        _ends = ends;
        _shards = [.. partition.Nodes.Select((nodes, s) =>
            new Shard(s, nodes, objectives, state, clocks, sources[s], partition.ShardOf, partition.LocalOf, ends.IsEmpty ? null : ends, spins, outbox))];
        _system = ActorSystem.Create("shards", Configuration(threads, count));
        _actors = [.. _shards.Select(shard => _system.ActorOf(Props.Create(() => new ShardActor(shard)).WithDispatcher("shards").WithMailbox("shard-mailbox")))];
        ends.Assign(_actors);
    }

    /// <summary>Number of actors.</summary>
    public int Count => _actors.Length;

    /// <summary>Gradient events up to the end of the last slice.</summary>
    public long Gradients => _last?.Gradients ?? 0;

    /// <summary>Exchanges up to the end of the last slice, each counted where its lower-numbered node lives.</summary>
    public long Exchanges => _last?.Exchanges ?? 0;

    /// <summary>Runs all events before a time; fails with what an objective throws.</summary>
    public Task Run(double until)
    {
        Slice slice = _last = new(until, _actors.Length);
        foreach (IActorRef actor in _actors) actor.Tell(slice, ActorRefs.NoSender);
        return slice.Completion;
    }

    /// <summary>Takes the events before a time as done.</summary>
    public void SkipTo(double time)
    {
        foreach (Shard shard in _shards) shard.SkipTo(time);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _system.Terminate().GetAwaiter().GetResult();
        foreach (Shard shard in _shards) shard.Dispose();
        _ends.Dispose();
    }

    /// <summary>
    /// The thread pool's queues are last in, first out and keep caches warm, but cannot be held below the number of
    /// cores; for fewer threads, where there are more actors than that, there is a pool of our own.
    /// </summary>
    internal static Config Configuration(int threads, int actors) => ConfigurationFactory.ParseString($$"""
        akka {
          loglevel = OFF
          stdout-loglevel = OFF
          log-dead-letters = off
          coordinated-shutdown.run-by-clr-shutdown-hook = off
        }
        shards {
          type = Dispatcher
          executor = "{{(threads >= Math.Min(actors, Environment.ProcessorCount) ? "default-executor" : typeof(SleepingThreads).AssemblyQualifiedName)}}"
          throughput = 10
          latest-first = on
          thread-count = {{threads}}
        }
        shard-mailbox.mailbox-type = "{{typeof(ShardMailbox).AssemblyQualifiedName}}"
        """);
}
