using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Hosting.Pools;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Programs;
using Gossip.Runs.Building;
using Gossip.Runs.Families.InCluster;
using Gossip.Wire;

namespace Gossip.Hosting;

/// <summary>
/// What a process of a pool keeps through all its assignments. It stays one member of the cluster, and only swaps its host. The nodes
/// that stay keep their <see cref="KeptParts"/>. To the others, a new assignment is the return of its nodes.
/// </summary>
internal sealed class PoolProcess
{
    /// <summary>How long a last line is given to reach the others, and the pause before a failed request is repeated.</summary>
    public static readonly TimeSpan Moment = TimeSpan.FromSeconds(0.5);

    public static readonly WorkKind Loading = WorkKind.OfProcess("loading") with { Varies = true };

    private readonly RunningProcess _process;

    public PoolProcess(RunningProcess process, PoolFolders folders, FolderKeeper keeper, PoolRun run)
    {
        (_process, Folders, Run) = (process, folders, run);
        ProcessPlan plan = process.Plan;
        Nodes = NodeCount.Of(plan.Experiment)!.Value;
        Claim claim = new(plan.Options.MostNodes ?? Nodes)
        {
            Progress = run.Time,
            // A pod that takes the place of another has a new name and address, but the same host name.
            Machine = InputFile.IsInPod ? Environment.MachineName : plan.Options.Name ?? PoolOptions.MachineOf(plan.Address),
        };
        Membership = new(Nodes, run.State, claim, process.Platform, TellNews);
        Membership.IsPaused = () => process.Host is IOrderKeeper { Orders.IsPaused: true };
        Membership.Work.Meter.Processors = ProcessorsOf(plan.Experiment);
        process.Options = process.PlannedOptions().For(Nodes, Nodes, 0) with { Ownership = Membership };
        Keeping = new(folders, keeper, run, Membership, process.Options) { Ends = !plan.Options.IsEndless };
        Background.Start("telling of the result", ClaimResult(), process.Notice);
    }

    /// <summary>The number of all nodes.</summary>
    public int Nodes { get; }

    public PoolFolders Folders { get; }

    public PoolRun Run { get; }

    public PoolMembership Membership { get; }

    public PoolKeeping Keeping { get; }

    public KeptParts Kept { get; } = new();

    /// <summary>Done when the process cannot go on with what it does, whatever its assignment is.</summary>
    public Task Interrupted => Task.WhenAny(_process.Stopped, _process.Host!.Ended, Keeping.Refused, Run.Finished);

    /// <summary>Whether its host has an assignment.</summary>
    public bool HostsNodes => _process.Host?.Options.Assignment is not null;

    public async Task Join()
    {
        _process.Host = await LobbyHost.Start(_process.Options with { Member = new() }, Nodes, Run.Inputs.Digest);
        Keeping.Exchange.Open(_process.Host, isSaving: () => _process.Host.IsOutdated);
        _process.Announce(_process.Host);
        Keeping.Begin(_process.Host);
    }

    /// <summary>Gives the process's place in the cluster to a lobby. The nodes of the present host are saved, and then freed.</summary>
    /// <param name="options">The lobby's options; null for one without nodes.</param>
    public async Task Swap(HostOptions? options = null)
    {
        ClusterHost earlier = _process.Host!;
        options ??= _process.Options with { Member = new() };
        options.Member!.Register = earlier.Register;
        _process.Succeed(await LobbyHost.Start(options with { Handover = await earlier.Retire() }, Nodes, digest: default));
        await AwaitWork(earlier.FreeNodes(), Timeouts.ResultOffer);
    }

    /// <summary>Ends all work on some nodes, while the process stays a member.</summary>
    public async Task GiveBack(Incarnation nodes)
    {
        await nodes.Cancel();
        nodes.Member!.Dispose();
        if (HostsNodes)
            await Swap();
        await AwaitWork(nodes.Built, Timeouts.SlowLoading);
    }

    /// <summary>Frees all that it has of other nodes, before anything is made for new ones.</summary>
    public void KeepFor(ImmutableArray<int> nodes)
    {
        Membership.Amend(claim => claim with { Held = nodes, Loaded = [] });
        Kept.Most = Membership.Claim.Most;
        Kept.KeepFor(nodes);
        Run.State.KeepFor(nodes);
        foreach (int client in Membership.Slots.Keys.Except(nodes))
            Membership.Slots.TryRemove(client, out _);
    }

    /// <summary>The GPUs among which the process would share its nodes out, or else its cores.</summary>
    private static int ProcessorsOf(Experiment experiment)
    {
        string? device = experiment.Problem.Program is { } program ? program.Devices?[0] : DeviceChoice.Of(experiment);
        return device switch
        {
            "round-robin" or AutoChoice.Word when CudaDevices.All() is [_, ..] cards => LocalRank.Share(cards).Count,
            null or DeviceChoice.Cpu or "round-robin" or AutoChoice.Word => Environment.ProcessorCount,
            _ => experiment.Problem.Program?.Devices?.Distinct().Count() ?? 1,
        };
    }

    /// <summary>Waits for work on nodes that were given up. While that hangs, the member cannot train or write the result.</summary>
    private async Task AwaitWork(Task work, TimeSpan afterResult)
    {
        if (await Task.WhenAny(work, _process.Stopped, Run.Finished) != Run.Finished)
            return;
        Task patience = _process.Delay(afterResult);
        if (await Task.WhenAny(work, _process.Stopped, patience) == patience)
            throw new RunFailedException($"{_process.Plan.Name}: its work still hangs, and the other members have finished without it");
    }

    private async Task ClaimResult()
    {
        await Run.Finished;
        Membership.Amend(claim => claim with { HasResult = true });
    }

    private void TellNews(Deal before, Deal deal)
    {
        foreach (string line in PoolWords.News(before, deal, Nodes))
            _process.Notice(line);
    }
}
