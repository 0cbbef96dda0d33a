using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Processes;

/// <summary>A cluster measured at one moment.</summary>
/// <param name="Point">Measured against the optimum of the nodes that take part or are <see cref="Away"/>.</param>
/// <param name="State">Where the cluster stands.</param>
/// <param name="Members">The nodes that take part.</param>
/// <param name="Epoch">The epoch they are in.</param>
/// <param name="IsWhole">Whether all of them have been heard: only then can the run have reached anything.</param>
internal sealed record Measurement(Row Point, ClusterState State, IReadOnlyList<int> Members, ulong Epoch, bool IsWhole)
{
    /// <summary>Events by then, by which speed is told.</summary>
    public required long Events { get; init; }

    /// <summary>The nodes that are set aside in this epoch. Their rows still count.</summary>
    public IReadOnlyList<int> Away { get; init; } = [];

    /// <summary>The largest entry of the models, see <see cref="Divergence"/>; 0 for learners.</summary>
    public double Largest { get; init; }
}
