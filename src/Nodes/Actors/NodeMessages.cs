using System.Collections.Immutable;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Actors;

/// <summary>Go over to an epoch.</summary>
internal sealed record SwitchTo(MembershipView Epoch);

/// <summary>Go on from a time that the run has reached before.</summary>
internal sealed record ContinueAt(double Time);

/// <summary>A moment has come that the node has asked to be woken at.</summary>
internal sealed class Alarm
{
    public static readonly Alarm Ring = new();
}

/// <summary>Write the checkpoint.</summary>
internal sealed class Save
{
    public static readonly Save Now = new();

    /// <summary>What is saved in the place of the node's own estimate, or null.</summary>
    public double[]? Mean { get; init; }
}

/// <summary>Say where you are.</summary>
internal sealed record Look(TaskCompletionSource<NodesReport> Answer, Detail Detail);

/// <summary>Where the nodes of one actor are.</summary>
internal sealed record NodesReport(ImmutableArray<NodeReport> Nodes)
{
    /// <summary>The term of the server that they know; 0 without one.</summary>
    public ulong Term { get; init; }

    /// <summary>The server, if this actor holds it.</summary>
    public ServerReport? Server { get; init; }
}
