using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Process;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting;

/// <summary>The nodes of a process that joins the cluster with them: by a list, by its number among replicas, or by the roster.</summary>
/// <param name="process">The process.</param>
/// <param name="earlier">The verdict that has made it start again, if one has.</param>
internal sealed class FixedNodes(RunningProcess process, Verdict earlier) : INodeSource
{
    public Task Interrupted => process.Stopped;

    /// <summary>A run that is given up stays until the new nodes are built, so that a mistake in them changes nothing.</summary>
    public static Task<ProcessLoop> Open(RunningProcess process, Verdict earlier)
    {
        if (earlier.Reopens)
            earlier.CarryOut(process.Files.Checkpoints!, process.Notice);
        else if (earlier.StartsAgain)
            process.Plan = process.Asked;
        else
            process.Plan = process.Asked.Continuing(StoredIn(process), process.Observer.Tell);
        process.Options ??= process.PlannedOptions();
        FixedNodes source = new(process, earlier);
        return Task.FromResult(new ProcessLoop(process, source, new FixedResult(process), new FixedDeparture(process)));
    }

    public async Task<bool> AwaitNodes()
    {
        process.Host = null;
        if (process.Options.Layout is not { } layout || layout.Replica < layout.Replicas || !process.RoleOf(process.Plan).Trains)
            return true;
        string reason = $"process {layout.Replica} of {layout.Replicas} has no nodes; standing by";
        process.Health.StandBy(reason);
        process.Observer.Tell(reason);
        await process.Stopped;
        return false;
    }

    public Incarnation Take()
    {
        ProcessPlan plan = process.Plan;
        Verdict verdict = Interlocked.Exchange(ref earlier, Verdict.Keep);
        return new(process, plan, process.Options, request => request with { Out = plan.Options.Folder ?? OfParent(), Verdict = verdict });

        string? OfParent() => plan.Options.WithParent ? process.Files.Checkpoints?.OwnFile(NodeCheckpoints.OfMember) : null;
    }

    public Task FetchCheckpoints(Incarnation nodes)
    {
        NodeSetup setup = nodes.Setup!;
        ReadOnlyMemory<byte>? digest = setup.Live?.Digest ?? setup.Federated?.Digest;
        nodes.Transfer = CheckpointTransfer.Of(nodes.Options, digest, setup.OwnNodes, setup.Dimension);
        return nodes.Transfer?.FetchOwn() ?? Task.CompletedTask;
    }

    /// <summary>The identity of the stored run. A parent decides for its processes, and the nodes of a service store none.</summary>
    private static RunIdentity? StoredIn(RunningProcess process) =>
        process.Asked is { Options.WithParent: false, Experiment.Serves: false } ? process.Files.Checkpoints?.Identity() : null;
}
