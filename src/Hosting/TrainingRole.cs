using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Server;
using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;

namespace Gossip.Hosting;

/// <summary>The role of a process that trains: its family builds the nodes, and a host of their kind runs them.</summary>
internal sealed class TrainingRole(ProcessPlan plan, ProcessFiles files) : IProcessRole
{
    /// <summary>In virtual time, <c>gossip cluster</c> drives the nodes itself.</summary>
    public bool IsMember => plan.Experiment.Profile.EndsByItself || !plan.IsVirtual;

    public bool Trains => true;

    public NodeSetup Build(NodeSetup.OwnOf ownOf, SetupOptions options) => NodeSetup.Of(plan.Experiment, ownOf, options);

    public async Task<ClusterHost> Start(NodeSetup setup, Member? member, HostOptions options, LobbyHost? lobby)
    {
        Handover? place = lobby is null ? null : await lobby.Yield();
        HostOptions own = options with { Nodes = setup.OwnNodes, NameOf = setup.NameOf, Handover = place };
        if (setup.Federated is { Federation.Graph: not null } servers)
            return await NeighbourhoodHost.Start(servers, setup.OwnNodes, own);
        if (setup.Federated is { } federation)
            return await FederatedHost.Start(federation, setup.OwnNodes, own, files.Updates?.Recording);
        if (setup.Virtual is not { } all)
            return await LiveHost.Start(setup.Live!, setup.Own, own);
        int threads = plan.Experiment.Runtime.ThreadsEach(all.Nodes);
        return await VirtualHost.Start(all, setup.Own, own, new(threads, plan.Experiment.Actors.NodesPerActor ?? 0));
    }
}
