using Gossip.Nodes.Cluster.Churn;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>What a member knows of its run before it has met the others.</summary>
/// <param name="Nodes">The number of nodes or clients.</param>
/// <param name="Graph">The graph of the nodes; null for clients of a server.</param>
/// <param name="Absence">Who waits for a missing member, and for how long.</param>
internal sealed record AgreementPlan(int Nodes, Graph? Graph, AbsencePolicy Absence)
{
    /// <summary>Whether the member wants a result. A run in which no member does goes on for ever.</summary>
    public bool WantsResult { get; init; }

    /// <summary>Whether the set-up waits for all nodes that are not excluded, however long that takes.</summary>
    public bool SetUpNeedsAll { get; init; }

    /// <summary>Whether the members are the invited sites of a study. Only these hear of sites.</summary>
    public bool IsOfSites { get; init; }

    /// <summary>Whether a finished member trains anew when its inputs change. Its stored result then no longer holds for the others.</summary>
    public bool MayTrainAnew { get; init; }

    /// <summary>Whether any part of the members goes on alone, as in a pool. None is then owed the result, which each can fetch.</summary>
    public bool PartsGoOn { get; init; }

    /// <summary>The names of the graph's nodes; empty where they have none.</summary>
    public IReadOnlyList<string> NodeNames => Graph?.Names ?? [];
}
