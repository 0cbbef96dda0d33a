using Gossip.Topology;

namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>What a member knows of its run before it has met the others.</summary>
/// <param name="Nodes">The number of nodes or clients.</param>
/// <param name="Graph">The graph of the nodes; null for clients of a server.</param>
internal sealed record AgreementPlan(int Nodes, Graph? Graph)
{
    /// <summary>Long enough for a reboot.</summary>
    public const double UsualWaitForReturn = 600;

    /// <summary>Whether the member wants a result. A run in which no member does goes on for ever.</summary>
    public bool WantsResult { get; init; }

    /// <summary>Whether the members are the invited sites of a study. Only these hear of sites.</summary>
    public bool IsOfSites { get; init; }

    /// <summary>Seconds to wait for members that have not arrived yet.</summary>
    public double WaitToStart { get; init; } = 3600;

    /// <summary>Seconds to wait for members that have gone.</summary>
    public double WaitForReturn { get; init; } = UsualWaitForReturn;

    /// <summary>Whether a finished member trains anew when its inputs change. Its stored result then no longer holds for the others.</summary>
    public bool MayTrainAnew { get; init; }

    /// <summary>Seconds that a finished member waits for the others, to see whether one of them trains anew.</summary>
    public double WaitToCompare { get; init; }

    /// <summary>Whether a majority that has begun to train goes on at once without members that have gone.</summary>
    public bool TrainsWithoutAbsent { get; init; }

    /// <summary>Whether the nodes train on while the members wait for one that has gone. The result still waits for it.</summary>
    public bool TrainsWhileWaiting { get; init; }

    /// <summary>Whether the members never go on without some. Where a majority would, a member that wants a result fails.</summary>
    public bool NeedsAll { get; init; }

    /// <summary>The names of the graph's nodes; empty where they have none.</summary>
    public IReadOnlyList<string> NodeNames => Graph?.Names ?? [];
}
