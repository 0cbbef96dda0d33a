using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Wire;

namespace Gossip.Hosting;

/// <summary>What a process of a cluster does with its nodes. <see cref="ProcessLoop"/> does all that roles have in common.</summary>
internal interface IProcessRole
{
    /// <summary>Whether the process takes sums with the others.</summary>
    bool IsMember { get; }

    /// <summary>Whether the processes divide the nodes of one run, which they measure together and which may end with a result.</summary>
    bool Trains { get; }

    /// <summary>Done when the work beside the host has ended by itself.</summary>
    Task Ended => Background.Never;

    /// <summary>Builds the nodes on the calling thread.</summary>
    NodeSetup Build(NodeSetup.OwnOf ownOf, SetupOptions options);

    /// <summary>Starts their host, in the place of the lobby if there is one.</summary>
    Task<ClusterHost> Start(NodeSetup setup, Member? member, HostOptions options, LobbyHost? lobby);

    /// <summary>Ends the work beside the host. It may be called at any time, and repeatedly.</summary>
    Task Stop() => Task.CompletedTask;

    /// <summary>Writes what is left once the host has stopped.</summary>
    Task Finish() => Task.CompletedTask;
}
