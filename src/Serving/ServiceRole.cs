using Gossip.Experiments;
using Gossip.Hosting;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;

namespace Gossip.Serving;

/// <summary>The role of a process that serves: the loop of its learners runs beside their host, until the process is stopped.</summary>
internal sealed class ServiceRole(ProcessPlan plan, ProcessFiles files, ProcessObserver observer, ServedNodes services) : IProcessRole
{
    private ServiceParts? _parts;
    private ServiceOutput? _output;

    /// <summary>A service needs sums only to seat invited sites.</summary>
    public bool IsMember => plan.Invitation is not null;

    public bool Trains => false;

    public Task Ended => services.Ended;

    public NodeSetup Build(NodeSetup.OwnOf ownOf, SetupOptions options) => NodeSetup.Of(plan.Experiment, ownOf, options, BuildLearners);

    public async Task<ClusterHost> Start(NodeSetup setup, Member? member, HostOptions options, LobbyHost? lobby)
    {
        ServiceParts parts = _parts!;
        (services.Notice, services.Wall) = (options.Notice, plan.Options.TimeProvider);
        if (files.Checkpoints is { } checkpoints)
            services.Keep(checkpoints.Folder, plan.Experiment.Cluster.CheckpointEvery);
        bool[] areResumed = [.. parts.Learners.Select(learner => services.Resume(learner, options.Layout?.Share(parts.Graph.Nodes) ?? []))];
        // A service that runs may use few of its slots. It must open, and its further replicas must join.
        bool isNew = !areResumed.Contains(true) && parts.Learners.Any(learner => learner.Node == 0);
        if (parts.LackOfRoom is { } lack)
            options.Notice(isNew ? throw lack : $"warning: {lack.Message}");
        MemberSetup shown = new(setup.Model!, [], ledger: null)
        {
            Study = member?.Id ?? MemberDigest.Short(Convert.ToHexString(parts.Digest)),
        };
        _output = new(shown, parts.Learners[0], plan.Options.Folder is { } folder ? new(folder) : null, observer);
        _output.Begin(continues: areResumed.Contains(true));
        member?.State.Pause = null;
        ServiceLoop loop = services.Start(parts.Learners, parts.TopologyOf(options.Layout, isInvited: member is not null));
        HostOptions own = options with { Nodes = setup.OwnNodes, Handover = lobby is null ? null : await lobby.Yield() };
        ServiceHost host = await ServiceHost.Start(loop, member?.Digest ?? parts.Digest, own);
        host.Measured = _output.Show;
        return host;
    }

    public Task Stop() => services.Stop();

    public async Task Finish()
    {
        await services.Ended;
        _output!.WriteModel();
    }

    private NodeSetup BuildLearners(Experiment experiment, NodeSetup.OwnOf ownOf, SetupOptions options)
    {
        ServiceParts parts = _parts = new(experiment, all => ownOf(all, null), plan.Options.TimeProvider, options);
        int[] own = [.. parts.Learners.Select(learner => learner.Node)];
        // All nodes hold the same model, so an export brings no numbers of its own.
        return new(new(experiment, parts.Graph.Nodes, own, 0, (folder, _) => folder.WriteModel(parts.Learners[0].Model())), parts.Notes);
    }
}
