using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Terms;

namespace Gossip.Nodes.Virtual;

/// <summary>How actors share the work. None of it changes a bit of the result.</summary>
/// <param name="Threads">Threads that run actors; 0: as many as cores.</param>
/// <param name="NodesEach">
/// Nodes per actor; 0: as many as pay. One node each where its events take longer than a message between threads (d ≥ 1000, or a
/// gradient that reads 256 kB or is asked of another program or a GPU), else one actor with all of them, which is as fast as a single loop.
/// </param>
public readonly record struct ActorOptions(int Threads = 0, int NodesEach = 0)
{
    private const int LongVector = 1000;
    private const long MuchData = 1 << 18;

    internal int ThreadCount => Threads > 0 ? Threads : Environment.ProcessorCount;

    /// <summary>Nodes that gossip with each other.</summary>
    internal int NodesPerActor(IReadOnlyList<IObjective> objectives, int dimension) => NodesEach > 0
        ? Math.Min(NodesEach, objectives.Count)
        : dimension >= LongVector || objectives.Any(f => Composite.SmoothOf(f) is IPrefetchable { Data.Bytes: >= MuchData } or ITrainer || DeviceObjective.Behind(Composite.SmoothOf(f)) is not null) ? 1 : objectives.Count;

    /// <summary>Clients of a server, which do not wait for each other: one each, or as few actors as there are threads.</summary>
    internal int ClientsPerActor(int clients, int dimension) => NodesEach > 0
        ? Math.Min(NodesEach, clients)
        : dimension >= LongVector ? 1 : (clients + ThreadCount - 1) / ThreadCount;
}
