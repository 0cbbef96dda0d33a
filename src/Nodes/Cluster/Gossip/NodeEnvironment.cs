using Gossip.Nodes.Cluster.Node;
using Gossip.Objectives;

namespace Gossip.Nodes.Live;

/// <summary>What surrounds a node's actor in its process.</summary>
/// <param name="Objective">The node's objective.</param>
/// <param name="Clock">The process's clock.</param>
/// <param name="Arrivals">Counts the messages that wait for the node.</param>
/// <param name="Speed">1, or less for a node that is to be slower than its machine.</param>
/// <param name="Incarnation">The node's present incarnation.</param>
/// <param name="Digest">SHA-256 of the experiment.</param>
/// <param name="Checkpoints">Has checkpoints written, or null.</param>
/// <param name="Units">Learns how long things take.</param>
/// <param name="ExpectedSeconds">How long a gradient is taken to last until one has been timed.</param>
internal sealed record NodeEnvironment(IObjective Objective, MethodClock Clock, Inbox Arrivals, double Speed, uint Incarnation, ReadOnlyMemory<byte> Digest,
    CheckpointWriter? Checkpoints, TimeScaleController Units, double ExpectedSeconds)
{
    /// <inheritdoc cref="LiveRun.CorrectsSpeed"/>
    public bool CorrectsSpeed { get; init; }

    /// <summary>Whether numbers travel in 32 bits.</summary>
    public bool Float32 { get; init; }

    /// <summary>Watches the node's rows where nobody measures the run; else null.</summary>
    public RowWatch? Watch { get; init; }
}
