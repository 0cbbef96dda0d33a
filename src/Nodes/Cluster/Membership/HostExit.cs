namespace Gossip.Nodes.Cluster.Membership;

/// <summary>Why a process ends: its exit code, and one line for people.</summary>
internal sealed record HostExit(int Code, string Line)
{
    /// <summary>The share that the process is to go on with as another; null where it is to end.</summary>
    public NodeAssignment? Next { get; init; }

    /// <summary>Whether the process stays in its pool, and only this host's assignment is over.</summary>
    internal bool IsRedealt { get; init; }

    /// <summary>Whether an actor has thrown an exception that nobody expects, which the same code would throw in other processes too.</summary>
    internal bool IsFault { get; init; }

    /// <summary>The exception behind a failure; null for none.</summary>
    internal Exception? Cause { get; init; }
}
