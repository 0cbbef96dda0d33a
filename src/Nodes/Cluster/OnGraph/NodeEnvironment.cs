using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Process;
using Gossip.Objectives;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>What surrounds a node's actor in its process.</summary>
/// <param name="Objective">The node's objective.</param>
/// <param name="Pacer">Learns how long things take, and has the process's clock.</param>
/// <param name="SetAlarm">Has the node woken at some seconds of the wall clock.</param>
internal sealed record NodeEnvironment(IObjective Objective, GraphPacer Pacer, Action<double> SetAlarm)
{
    /// <summary>Counts the messages that wait for the node.</summary>
    public Inbox Arrivals { get; } = new(1024);

    /// <summary>1, or less for a node that is to be slower than its machine.</summary>
    public double Speed { get; init; } = 1;

    /// <summary>How long a gradient is taken to last until one has been timed.</summary>
    public double ExpectedSeconds { get; init; }

    /// <summary>Whether gradients run on the thread of the node, so that no exchange could go on during a span.</summary>
    public bool IsLight { get; init; }

    /// <summary>The span of each gradient, by its number, in the place of measured spans. Delays then change no bit of the run.</summary>
    public Func<long, double>? FixedSpans { get; init; }

    /// <summary>What writes the checkpoints, with the node's incarnation and the SHA-256 of the experiment; null where none are kept.</summary>
    public (CheckpointWriter Writer, uint Incarnation, ReadOnlyMemory<byte> Digest)? Checkpoints { get; init; }

    /// <summary>
    /// Whether the checkpoints hold the node's share, without which nodes that were lost together must restart the method.
    /// </summary>
    public bool SavesShare { get; init; }

    /// <inheritdoc cref="LiveRun.CorrectsSpeed"/>
    public bool CorrectsSpeed { get; init; }

    /// <summary>Watches the node's rows where nobody measures the run; else null.</summary>
    public RowWatch? Watch { get; init; }

    /// <inheritdoc cref="HostOptions.Log"/>
    public Action<string>? Log { get; init; }
}
