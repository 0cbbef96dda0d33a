using System.ComponentModel;
using System.Runtime.CompilerServices;
using Gossip.Methods.Online;
using Gossip.Nodes.Virtual;
using Gossip.Objectives.Streams;
using Gossip.Topology;

namespace Gossip.Nodes.Online;

public sealed partial class PoissonNetwork
{
    /// <summary>The earlier constructor, whose runtime takes a <see cref="Swarm"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    [OverloadResolutionPriority(-1)]
    public PoissonNetwork(
        Schedule schedule,
        JointStream streams,
        LearnerMethod method,
        NetworkMixing mixing,
        Comparators comparators,
        ulong seed,
        ReadOnlySpan<double> start = default,
        ActorOptions? actors = null,
        Func<Swarm, SwarmState, IRuntime>? runtime = null
    )
        : this(
            (TimeVaryingGraph)schedule,
            streams,
            method,
            mixing,
            comparators,
            seed,
            start,
            actors,
            runtime is null ? null : (definition, state) => runtime(definition, state),
            outbox: null
        ) { }
}
