using System.Net;
using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Cluster.Sites;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Server;
using Gossip.Nodes.Federated.Live;
using Gossip.Nodes.Live;
using Gossip.Nodes.Virtual;
using Gossip.Nodes.Vitals;
using Gossip.Objectives;

namespace Gossip.Cli.Commands;

/// <summary>
/// The three stages of a cluster process: it builds its nodes, hosts them, and ends. When another number of processes gives it other
/// nodes, it leaves with those that it had, and goes through the stages again at the same address.
/// </summary>
/// <param name="process">The process as its command has described it.</param>
/// <param name="experiment">The experiment.</param>
/// <param name="options">The options of its hosts, without the nodes.</param>
/// <param name="building">The options for building its nodes.</param>
/// <param name="signals">The signals that end it.</param>
/// <param name="health">The state that its probes report.</param>
internal sealed class ProcessStages(
    ClusterProcess process,
    Experiment experiment,
    HostOptions options,
    SetupOptions building,
    Signals signals,
    Health health
)
{
    private static readonly TimeSpan s_endPatience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_movePatience = TimeSpan.FromSeconds(60);

    /// <summary>How long a site whose table does not fit tries to tell the others.</summary>
    private static readonly TimeSpan s_withdrawalPatience = TimeSpan.FromSeconds(20);

    /// <summary>How long the last total of a study is given to reach the other members.</summary>
    private static readonly TimeSpan s_linger = TimeSpan.FromSeconds(1.5);

    /// <summary>Done when the parent closes standard input. Without a parent, a signal cancels it.</summary>
    private readonly Task _parent = process.WithParent ? OnOwnThread(Console.In.ReadToEnd) : Task.Delay(Timeout.Infinite, signals.Token);

    private bool _isAnnounced;

    /// <summary>Records a federated run, or null.</summary>
    public FederatedRecording? Updates { get; init; }

    /// <summary>The limit of its container; null for none.</summary>
    public MemoryLimit? Memory { get; init; }

    /// <summary>Returns the exit code, and the summary that the process has written, if any.</summary>
    /// <param name="request">What is asked of the process as a site; null for one that takes no sums.</param>
    public async Task<(int Code, Summary? Summary)> Run(SiteRequest? request)
    {
        for (bool isFirst = true; ; isFirst = false)
        {
            if (options.Layout is { } layout && layout.Replica >= layout.Replicas)
                return (await StandBy($"process {layout.Replica} of {layout.Replicas} has no nodes; standing by"), null);
            using Site? site = request is null ? null : new(experiment, request);
            options = options with { Site = site?.State };

            (NodeSetup? setup, LobbyHost? lobby, HostExit? failure) = await Build(site);
            if (setup is null)
                return (Report(failure), null);
            if (isFirst && process.WithParent)
                Experiments.Cluster.Node.DeviceServer.Offer(setup);
            // A parent has printed all notes, but it opens no device.
            foreach (string note in isFirst ? setup.Warnings.Where(note => experiment.DeviceNotes?.Contains(note) ?? true) : [])
                process.Tell($"note: {note}");
            if (isFirst && request is { Out: null })
                process.Tell("note: without --out DIR, this process runs beyond the limits of stop, until it is stopped");
            if (site is { WasOver: true })
                process.Tell("note: this run has finished before; a new invitation, or another --out at all sites, starts a new one");
            if (site is { WasOver: true } && lobby is null)
            {
                await site.WriteAgain();
                setup.Release();
                return (ExitCode.Done, site.Summary);
            }

            (ClusterHost host, TimeSpan saving) = await Host(setup, site, lobby);
            await using IAsyncDisposable? watching = process.Watch(setup, options, host);

            (int code, NodeAssignment? next) = await End(host, setup, site, saving);
            if (code != ExitCode.Done || next is null || signals.Token.IsCancellationRequested)
            {
                if (code is ExitCode.Done or ExitCode.Interrupted && request?.Out is null)
                    process.Tell("left");
                return (code, site?.Summary);
            }
            options = options with { Layout = next, Known = host.Known, Port = host.Address.Port };
        }
    }

    /// <summary>
    /// Builds the nodes. Where its own data do not suffice for that, the process first joins the others in a lobby. There are no nodes if a
    /// signal comes first, or if the lobby fails; the process then leaves the lobby.
    /// </summary>
    private async Task<(NodeSetup? Setup, LobbyHost? Lobby, HostExit? Failure)> Build(Site? site)
    {
        TaskCompletionSource<LobbyHost> entered = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Task<NodeSetup> built = OnOwnThread(() => process.Show(progress => BuildNodes(site, Enter, progress)));
        Task<HostExit> failed = entered.Task.ContinueWith(lobby => lobby.Result.Ended, TaskScheduler.Default).Unwrap();
        Task first = await Task.WhenAny(built, _parent, signals.First, failed, EndOf(site));
        LobbyHost? lobby = entered.Task.IsCompleted ? entered.Task.Result : null;
        if (built.IsCompletedSuccessfully)
            return (built.Result, lobby, null);
        if (lobby is not null)
            await Task.WhenAny(lobby.Stop(), Task.Delay(s_endPatience, CancellationToken.None));
        if (_parent.IsCompleted || signals.First.IsCompleted)
            return default;
        await first;
        return (null, null, await failed);

        ClusterHost Enter(IReadOnlyList<int> nodes, int all)
        {
            HostOptions waiting = options.For(all, Math.Max(1, nodes.Count), 0) with { Nodes = nodes };
            LobbyHost host = LobbyHost.Start(waiting, all, site!.Digest).GetAwaiter().GetResult();
            health.StandBy("it is setting the run up with the other processes");
            Announce(host);
            entered.SetResult(host);
            return host;
        }
    }

    /// <summary>Blocks the calling thread. <paramref name="enter"/> starts the lobby, with the own nodes and the number of all.</summary>
    private NodeSetup BuildNodes(Site? site, Func<IReadOnlyList<int>, int, ClusterHost> enter, Action<string> progress)
    {
        NodeSetup.Refuse(experiment, building.Ledger);
        NodeSetup.OwnOf? given = process.NodesIn(options.Layout);
        string? said = experiment is { Profile.HasServer: true, Clients.Count: { } clients } ? $"there are {clients} clients" : null;
        SetupExchange? others = site?.Others(given is null ? null : all => given(all, said), enter, building.Stop);
        bool isInvited = others is { IsInvited: true };
        SetupOptions setup = building with { Told = progress, Sites = others, Parsed = isInvited ? new() : null };
        bool isChecked = false;
        try
        {
            // A site finds the mistakes of its own table before it waits for anybody.
            SiteTable? table = isInvited ? Describe(site!, others!.OwnData, setup.Reading) : null;
            isChecked = true;
            Admit(table, site);
            NodeSetup built = NodeSetup.Of(experiment, given ?? ((_, _) => others!.Own), setup);
            setup.Parsed?.Clear();
            site?.Prepare(built);
            return built;
        }
        catch (InputException mistake)
            when (isInvited && !site!.WasOver && File.Exists(others!.OwnData) && (!isChecked || mistake.Column is not null))
        {
            // The others hear the column, and none of its values.
            string trouble =
                mistake.Column is { } column && process.Guards.MayLeave(column)
                    ? $"its table has a problem with column '{column}'"
                    : "its table cannot be used";
            progress("telling the other sites why this one cannot take part");
            site.Withdraw(trouble).Wait(s_withdrawalPatience, building.Stop);
            throw;
        }
    }

    /// <summary>A study that goes on tells no names again, so one of an earlier release needs no <c>--allow-ids</c>.</summary>
    private SiteTable Describe(Site site, string? data, ReadOptions reading) =>
        SiteTable.Describe(experiment, options.Name, data, process.Guards with { HasToldRows = site.HasToldRows }, reading);

    /// <summary>Applies the site's guards. Their refusals name no <see cref="InputException.Column"/>, so no other site hears of them.</summary>
    private void Admit(SiteTable? table, Site? site)
    {
        if (table?.Refusal is { } refusal)
            throw refusal;
        if (table is not { Warnings.Count: > 0 } || site!.HasToldRows)
            return;
        foreach (string warning in table.Warnings)
            process.Tell($"warning: {warning}");
        GuardOptions.Confirm(process.Tell);
    }

    /// <summary>
    /// Starts the host of the nodes, and returns it with the time that it may need to save them. Fits, peers and finished studies stay in
    /// the lobby. The process ends with its host, so nobody disposes of the host.
    /// </summary>
    private async Task<(ClusterHost Host, TimeSpan Saving)> Host(NodeSetup setup, Site? site, LobbyHost? lobby)
    {
        Memory?.Require(setup);
        int dimension = setup.Model?.Dimension ?? 0;
        ReadOnlyMemory<byte>? digest = setup.Live?.Digest ?? setup.Federated?.Digest;
        CheckpointTransfer? transfer = CheckpointTransfer.Of(options, digest, setup.OwnNodes, dimension);
        if (transfer is not null)
            await transfer.FetchOwn();
        bool staysInLobby = setup.InLobby is not null || site is { WasOver: true };
        ClusterHost host = staysInLobby ? lobby! : await Start(setup, lobby is null ? null : await lobby.Yield());
        if (host is ProcessHost live)
        {
            setup.ForgetStarts();
            health.Watch(live);
            RequestChannel.Open(live, request => ModelExport.Answer(setup.Model!, request));
            transfer?.Open(live);
            site?.Begin(live);
        }
        else
            health.Trust();
        building.Ledger?.Exhausted = () => ((ProcessHost)host).Hold(Experiments.Trust.Ledger.Spent);
        Announce(host);
        return (host, ClusterClient.TimeFor((long)setup.OwnNodes.Count * dimension) + (transfer?.Patience ?? TimeSpan.Zero));
    }

    /// <summary>Starts the host for the nodes' kind of run, in the place that the lobby has yielded.</summary>
    private async Task<ClusterHost> Start(NodeSetup setup, Handover? place)
    {
        HostOptions own = options with { Nodes = setup.OwnNodes, NameOf = setup.NameOf, Handover = place };
        if (setup.Federated is { Federation.Graph: not null } servers)
            return await NeighbourhoodHost.Start(servers, setup.OwnNodes, own);
        if (setup.Federated is { } federation)
            return await FederatedHost.Start(federation, setup.OwnNodes, own, Updates);
        if (setup.Virtual is not { } all)
            return await LiveHost.Start(setup.Live!, setup.Own, own);
        int threads = experiment.Runtime.ThreadsEach(all.Nodes);
        return await VirtualHost.Start(all, setup.Own, own, new(threads, experiment.Actors.NodesPerActor ?? 0));
    }

    /// <summary>Waits for a reason to end, and stops the host. Returns the exit code, and the process's next layout, if any.</summary>
    private async Task<(int Code, NodeAssignment? Next)> End(ClusterHost host, NodeSetup setup, Site? site, TimeSpan saving)
    {
        Task study = EndOf(site);
        await Task.WhenAny(host.Ended, _parent, signals.First, study);
        HostExit? end = host.Ended.IsCompletedSuccessfully ? host.Ended.Result : null;
        int code = Report(end);
        bool moves = end?.Next is not null;
        health.Wait(moves ? "it is switching to other nodes" : "it is leaving");
        if (study.IsCompleted)
            await Task.Delay(s_linger);
        bool withAll = _parent.IsCompletedSuccessfully || study.IsCompletedSuccessfully;
        Task ending = moves ? host.DisposeAsync().AsTask() : host.Stop(withAll);
        await Task.WhenAny(ending, Task.Delay((moves ? s_movePatience : s_endPatience) + saving, CancellationToken.None));
        setup.Release();
        if (study.IsFaulted)
            await study;
        return (code, end?.Next);
    }

    private async Task<int> StandBy(string reason)
    {
        health.StandBy(reason);
        process.Tell(reason);
        await Task.WhenAny(_parent, signals.First);
        return Report(null);
    }

    /// <summary>Says once where the process listens: to programs as JSON, and at a site in words.</summary>
    private void Announce(ClusterHost host)
    {
        if (_isAnnounced)
            return;
        _isAnnounced = true;
        string name = options.Name;
        bool isLoopback = IPAddress.TryParse(host.Address.Host, out IPAddress? address) && IPAddress.IsLoopback(address);
        if (process.Invitation is null)
            Console.Out.WriteLine(new NodeReady(name, Environment.ProcessId, host.Address.ToString(), host.Lane.ToString()).ToJson());
        else if (options.OutboundOnly)
            process.Tell($"{name} listens on nothing, and is called through the members that do");
        else
            process.Tell($"{name} listens at {host.Address}{(isLoopback ? "; only sites on this machine can reach that address" : "")}");
        Console.Out.Flush();
        if (options is { Port: > 0, LanePort: > 0 })
            process.Tell($"note: the data port {options.LanePort} is not used; port {options.Port} carries all traffic");
        if (options.Certificate is { IsShared: false } certificate && !certificate.Bears(name))
            process.Tell(
                $"note: the certificate does not bear the name '{name}', so this process does not check the names of listening members"
            );
    }

    /// <summary>Returns the exit code, and prints the error of a host that has failed.</summary>
    private int Report(HostExit? end)
    {
        if (end is null or { Code: ExitCode.Done })
            return signals.First is { IsCompletedSuccessfully: true, Result: PosixSignal.SIGINT } ? ExitCode.Interrupted : ExitCode.Done;
        if (end.Code != ExitCode.Interrupted)
            Console.Error.WriteLine($"error: {end.Line.ReplaceLineEndings(" ")}");
        if (end.IsFault && process.WithParent)
            Console.Out.WriteLine(NodeProcess.FaultWord + end.Line.ReplaceLineEndings(" "));
        return end.Code;
    }

    private static Task EndOf(Site? site) => site?.Ended ?? Task.Delay(Timeout.Infinite);

    private static Task<T> OnOwnThread<T>(Func<T> work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
