using System.Runtime.InteropServices;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Experiments.Cluster.Sites;
using Gossip.Experiments.Trust;
using Gossip.Nodes.Federated.Live;
using Gossip.Nodes.Live;
using Gossip.Nodes.Virtual;
using Gossip.Nodes.Vitals;
using Gossip.Nodes.Wire;

namespace Gossip.Cli.Commands;

/// <summary>
/// The lives of a process of a cluster: one as a rule, and one more each time that another number of processes gives it other nodes. It
/// leaves with the nodes that it had before it comes back with those that it has then, at the same address.
/// </summary>
internal sealed class NodeHostLoop
{
    private static readonly TimeSpan EndPatience = TimeSpan.FromSeconds(10), MovePatience = TimeSpan.FromSeconds(60);

    /// <summary>How long the last total of a study is given to reach the other members.</summary>
    private static readonly TimeSpan Linger = TimeSpan.FromSeconds(1.5);

    private bool _isAnnounced;

    public required NodeBuilder Builder { get; init; }

    /// <summary>What is asked of the process as a site; null for one that takes no sums.</summary>
    public required SiteRequest? Request { get; init; }

    /// <summary>The summary that the process has written; null where it has no result.</summary>
    public Summary? Summary { get; private set; }

    /// <summary>The experiment, which says what executes it.</summary>
    public required Experiment Experiment { get; init; }

    /// <summary>All but the nodes.</summary>
    public required HostOptions Options { get; init; }

    /// <summary>Records a federated run, or null.</summary>
    public required FederatedRecording? Updates { get; init; }

    public required Health Health { get; init; }

    /// <summary>The limit of its container; null for none.</summary>
    public required MemoryLimit? Memory { get; init; }

    /// <summary>Counts the privacy that its nodes spend, or null.</summary>
    public required Ledger? Ledger { get; init; }

    /// <summary>Shows a process that has begun on its page; null where there is none.</summary>
    public required Func<NodeSetup, HostOptions, Func<PeerAddress>, IAsyncDisposable>? Watch { get; init; }

    public required Signals Signals { get; init; }

    /// <summary>Whether it ends when standard input does.</summary>
    public required bool WithParent { get; init; }

    public required Action<string> Tell { get; init; }

    /// <summary>Lives, and answers with the exit code.</summary>
    public async Task<int> Run()
    {
        Task parent = WithParent ? Task.Factory.StartNew(EndOfInput, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default) : Task.Delay(Timeout.Infinite, Signals.Token);
        HostOptions options = Options;
        for (bool isFirst = true; ; isFirst = false)
        {
            if (options.Layout is { } layout && layout.Replica >= layout.Replicas)
            {
                string line = $"process {layout.Replica} of {layout.Replicas} has no nodes; standing by";
                Health.StandBy(line);
                Tell(line);
                await Task.WhenAny(parent, Signals.First).ConfigureAwait(false);
                return CodeOf(null);
            }
            using Site? site = Request is null ? null : new(Experiment, Request);
            options = options with { Site = site?.State };
            if (await Build(options, site, parent).ConfigureAwait(false) is not var (setup, lobby, failure)) return CodeOf(null);
            if (failure is not null) return Report(failure);
            // a parent has told them all, but it opens no device
            if (isFirst)
                foreach (string warning in setup!.Warnings.Where(note => !WithParent || Experiments.Running.DeviceChoice.IsOfDevice(note))) Tell($"note: {warning}");
            if (isFirst && Request is { Out: null }) Tell("note: without --out DIR, this process runs beyond the limits of stop, until it is stopped");
            if (site is { WasOver: true }) Tell("note: this run has finished before; a new invitation, or another --out at all sites, starts a new one");
            if (site is { WasOver: true } && lobby is null) return await WriteAgain(site, setup!).ConfigureAwait(false);
            bool staysInLobby = setup!.InLobby is not null || site is { WasOver: true };
            Memory?.Require(setup!);
            CheckpointTransfer? desk = CheckpointTransfer.Of(options, setup!.Live?.Digest ?? setup.Federated?.Digest, setup.OwnNodes, setup.Model?.Dimension ?? 0);
            if (desk is not null) await desk.FetchOwn().ConfigureAwait(false);
            Handover? place = lobby is null || staysInLobby ? null : await lobby.Yield().ConfigureAwait(false);
            ClusterHost host = staysInLobby ? lobby! : await Begin(setup, options with { Nodes = setup.OwnNodes, NameOf = setup.NameOf, Handover = place }).ConfigureAwait(false);
            if (host is ProcessHost live)
            {
                setup.ForgetStarts();
                Health.Watch(live);
                RequestChannel.Open(live, request => ModelExport.Answer(setup.Model!, request));
                desk?.Open(live);
                site?.Begin(live);
            }
            else Health.Trust();
            Ledger?.Exhausted = () => ((ProcessHost)host).Hold(Ledger.Spent);
            Announce(host);
            await using IAsyncDisposable? watching = Watch?.Invoke(setup, options, () => host.Lane);
            Task study = site?.Ended ?? Task.Delay(Timeout.Infinite);
            await Task.WhenAny(host.Ended, parent, Signals.First, study).ConfigureAwait(false);

            HostExit? end = host.Ended.IsCompletedSuccessfully ? host.Ended.Result : null;
            int code = end is null ? CodeOf(null) : Report(end);
            Health.Wait(end?.Next is null ? "it is leaving" : "it is switching to other nodes");
            if (study.IsCompleted) await Task.Delay(Linger).ConfigureAwait(false);
            TimeSpan saving = ClusterClient.TimeFor((long)setup.OwnNodes.Count * (setup.Model?.Dimension ?? 0)) + (desk?.Patience ?? TimeSpan.Zero);
            Task ending = end?.Next is not null ? host.DisposeAsync().AsTask() : host.Stop(withAll: parent.IsCompletedSuccessfully || study.IsCompletedSuccessfully);
            await Task.WhenAny(ending, Task.Delay((end?.Next is null ? EndPatience : MovePatience) + saving, CancellationToken.None)).ConfigureAwait(false);
            setup.Release();
            Summary = site?.Summary;
            if (study.IsFaulted) await study.ConfigureAwait(false);
            if (code == ExitCode.Done && end?.Next is { } next && !Signals.Token.IsCancellationRequested)
            {
                options = options with { Layout = next, Known = host.Known, Port = host.Address.Port };
                continue;
            }
            if (code is ExitCode.Done or ExitCode.Interrupted && Request?.Out is null) Tell("left");
            return code;
        }
    }

    /// <summary>The built nodes with the lobby that they needed, or why the lobby failed; null where a signal came first. A lobby that is of no use leaves.</summary>
    private async Task<(NodeSetup? Setup, LobbyHost? Lobby, HostExit? Failure)?> Build(HostOptions options, Site? site, Task parent)
    {
        TaskCompletionSource<LobbyHost> entered = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Task<NodeSetup> building = Task.Factory.StartNew(() => Builder.Build(options.Layout, site, Enter), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        Task<HostExit> failed = entered.Task.ContinueWith(lobby => lobby.Result.Ended, TaskScheduler.Default).Unwrap();
        Task study = site?.Ended ?? Task.Delay(Timeout.Infinite);
        Task first = await Task.WhenAny(building, parent, Signals.First, failed, study).ConfigureAwait(false);
        LobbyHost? lobby = entered.Task.IsCompleted ? entered.Task.Result : null;
        if (building.IsCompletedSuccessfully) return (building.Result, lobby, null);
        if (lobby is not null) await Task.WhenAny(lobby.Stop(), Task.Delay(EndPatience, CancellationToken.None)).ConfigureAwait(false);
        if (parent.IsCompleted || Signals.First.IsCompleted) return null;
        await first.ConfigureAwait(false);
        return (null, null, await failed.ConfigureAwait(false));

        ClusterHost Enter(IReadOnlyList<int> nodes, int all)
        {
            LobbyHost host = LobbyHost.Start(options.For(all, Math.Max(1, nodes.Count), 0) with { Nodes = nodes }, all, site!.Digest).GetAwaiter().GetResult();
            Health.StandBy("it is setting the run up with the other processes");
            Announce(host);
            entered.SetResult(host);
            return host;
        }
    }

    private async Task<int> WriteAgain(Site site, NodeSetup setup)
    {
        await site.WriteAgain().ConfigureAwait(false);
        setup.Release();
        Summary = site.Summary;
        return ExitCode.Done;
    }

    /// <summary>Says once where the process listens: to programs as JSON, and at a site in words.</summary>
    private void Announce(ClusterHost host)
    {
        if (_isAnnounced) return;
        _isAnnounced = true;
        bool isLoopback = System.Net.IPAddress.TryParse(host.Address.Host, out System.Net.IPAddress? address) && System.Net.IPAddress.IsLoopback(address);
        if (Request?.Invitation is null) Console.Out.WriteLine(new NodeReady(Options.Name, Environment.ProcessId, host.Address.ToString(), host.Lane.ToString()).ToJson());
        else if (Options.OutboundOnly) Tell($"{Options.Name} listens on nothing, and is called through the members that do");
        else Tell($"{Options.Name} listens at {host.Address}{(isLoopback ? "; only sites on this machine can reach that address" : "")}");
        Console.Out.Flush();
        if (Options is { Port: > 0, LanePort: > 0 }) Tell($"note: the data port {Options.LanePort} is not used; port {Options.Port} carries all traffic");
        if (Options.Certificate is { IsShared: false } certificate && !certificate.Bears(Options.Name))
            Tell($"note: the certificate does not bear the name '{Options.Name}', so this process does not check the names of listening members");
    }

    /// <summary>The exit code of a host that has ended, whose failure is told.</summary>
    private int Report(HostExit end)
    {
        int code = CodeOf(end);
        if (code is not (ExitCode.Done or ExitCode.Interrupted)) Console.Error.WriteLine($"error: {end.Line.ReplaceLineEndings(" ")}");
        return code;
    }

    /// <summary>Starts the host for the nodes' kind of run. The process ends with it, so nobody disposes of it.</summary>
    private async Task<ClusterHost> Begin(NodeSetup setup, HostOptions options) =>
        setup.Federated is { Federation.Graph: not null } servers ? await NeighbourhoodHost.Start(servers, setup.OwnNodes, options).ConfigureAwait(false)
        : setup.Federated is { } federation ? await FederatedHost.Start(federation, setup.OwnNodes, options, Updates).ConfigureAwait(false)
        : setup.Virtual is { } all ? await VirtualHost.Start(all, setup.Own, options, new(Experiment.Runtime.ThreadsEach(all.Nodes), Experiment.Actors.NodesPerActor ?? 0)).ConfigureAwait(false)
        : await LiveHost.Start(setup.Live!, setup.Own, options).ConfigureAwait(false);

    private int CodeOf(HostExit? end) => end is { Code: not ExitCode.Done } ? end.Code
        : Signals.First is { IsCompletedSuccessfully: true, Result: PosixSignal.SIGINT } ? ExitCode.Interrupted : ExitCode.Done;

    private static void EndOfInput()
    {
        while (Console.In.Read() >= 0) { }
    }
}
