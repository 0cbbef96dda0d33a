using System.Net;
using Gossip.Core;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Nodes.Live;
using Gossip.Nodes.Vitals;

namespace Gossip.Experiments.Cluster.Hosting;

/// <summary>How a process has ended.</summary>
/// <param name="Failure">Why it could not go on; null where it has finished, or was stopped.</param>
/// <param name="Work">Its part in a run, with the result if there is one.</param>
internal sealed record ProcessEnd(HostExit? Failure = null, MemberWork? Work = null)
{
    /// <summary>The code of a failure that is the user's mistake.</summary>
    public const int BadInput = 2;
}

/// <summary>
/// The three stages of a cluster process: it builds its nodes, hosts them, and ends. When another number of processes gives it other
/// nodes, it leaves with those that it had, and goes through the stages again at the same address.
/// </summary>
/// <param name="plan">What the process is started with.</param>
/// <param name="files">Its checkpoints and logs.</param>
/// <param name="observer">Whoever looks on.</param>
/// <param name="health">The state that its probes report.</param>
/// <param name="role">What it does with its nodes.</param>
/// <param name="stop">Makes it leave.</param>
internal sealed class ProcessStages(
    ProcessPlan plan,
    ProcessFiles files,
    ProcessObserver observer,
    Health health,
    IProcessRole role,
    CancellationToken stop
)
{
    private static readonly TimeSpan s_endPatience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_movePatience = TimeSpan.FromSeconds(60);

    /// <summary>How long a site whose table does not fit tries to tell the others.</summary>
    private static readonly TimeSpan s_withdrawalPatience = TimeSpan.FromSeconds(20);

    /// <summary>How long the last total of a run is given to reach the other members.</summary>
    private static readonly TimeSpan s_linger = TimeSpan.FromSeconds(1.5);

    private readonly Experiment _experiment = plan.Experiment;
    private readonly GossipNodeOptions _asked = plan.Options;
    private readonly Task _stopped = Task.WhenAny(observer.Parent, Background.Never.WaitAsync(stop));
    private readonly Platform _platform = Platform.Of(plan.Options.TimeProvider);
    private bool _isAnnounced;
    private bool _isIntroduced;

    /// <summary>The plan of a run that replaces the stored one, where that has an earlier edition; else null.</summary>
    public ProcessPlan? OfNewRun { get; init; }

    /// <summary>The hashes of the input files, which a member of a pool takes along from assignment to assignment.</summary>
    public FileHashes Hashes { get; init; } = new();

    /// <summary>What a member of a pool has in the place of its folders; null outside a pool.</summary>
    public AssignmentContext? Assignment { get; init; }

    public async Task<ProcessEnd> Run() => await RunFrom(new(HostOptions(), Verdict.Keep));

    /// <summary>The options of the process's hosts, without nodes.</summary>
    /// <exception cref="InputException">The process needs a folder for its results.</exception>
    public HostOptions HostOptions()
    {
        bool hasFolder = _asked.Folder is not null || (_asked.WithParent && files.Checkpoints is not null);
        if (!hasFolder && ((_experiment.Profile.EndsByItself && _asked.IsEndless) || _experiment.EachModel.Count > 0))
            throw InputException.At(
                _asked.Place("folder"),
                "nothing",
                $"a folder for the results: {_experiment.Method.Name} ends by itself"
            );
        return plan.HostOptions(files.Checkpoints?.Folder, files.Ledger) with
        {
            Notice = line => Notice(NoticeKind.General, line),
            NoticeOfKind = Notice,
            Record = files.Recorder is { } recorder ? recorder.Add : null,
            Log = observer.IsVerbose ? observer.Tell : null,
            Traces = observer.Traces,
        };
    }

    private async Task<ProcessEnd> RunFrom(Restart start)
    {
        while (true)
        {
            if (start.Options.Layout is { } layout && layout.Replica >= layout.Replicas && role.Trains)
                return await StandBy($"process {layout.Replica} of {layout.Replicas} has no nodes; standing by");
            (ProcessEnd end, Restart? next) = await Live(start.Options, start.Verdict);
            if (next is null)
                return end;
            if (next.Verdict.WhyAnew is not null && OfNewRun is { } anew)
                return await StagesOf(anew).RunFrom(next);
            start = next;
        }
    }

    private ProcessStages StagesOf(ProcessPlan other) =>
        new(other, files, observer, health, new TrainingRole(other, files), stop) { _isAnnounced = _isAnnounced };

    /// <summary>Goes through the stages once. Returns the next start, where the process goes on with other nodes or by a verdict.</summary>
    private async Task<(ProcessEnd End, Restart? Next)> Live(HostOptions options, Verdict earlier)
    {
        using CancellationTokenSource building = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Lobby lobby = new(options, health, Announce);
        using Member? member = role.IsMember ? MemberOf(options, earlier, lobby.Enter, building.Token) : null;
        Task<Built> built = BuildAside(options, member, building.Token);
        ClusterHost? host = null;
        try
        {
            Task first = await Task.WhenAny(built, _stopped, lobby.Ended, EndOf(member));
            if ((built.IsCompletedSuccessfully ? built.Result.Nodes : null) is not { } setup)
            {
                await Within(s_endPatience, lobby.Host?.Stop() ?? Task.CompletedTask);
                if (_stopped.IsCompleted)
                    return (new(), null);
                await first;
                return first == built ? StartAgain(built.Result.Verdict) : (new(Told(await lobby.Ended)), null);
            }
            if (member is { WasOver: true })
            {
                HostOptions own = options with { Nodes = setup.OwnNodes };
                (Verdict verdict, string note) = await ConfirmResult(member, own, port => options = options with { Port = port });
                if (_stopped.IsCompleted)
                    return (new(), null);
                if (verdict.StartsAgain)
                    return StartAgain(verdict);
                member.Work!.Stored = note;
                observer.Tell($"note: {note}");
            }
            Introduce(setup, member);
            if (member is { WasOver: true } && lobby.Host is null)
            {
                await member.WriteAgain();
                return (new(Work: member.Work), null);
            }

            options = options with { Member = member?.State };
            (host, CheckpointTransfer? transfer) = NeedsHost(setup, member)
                ? await role.Start(setup, member, options, lobby.Host)
                : (lobby.Host!, null);
            Connect(host, setup, member, transfer);
            Announce(host);
            await using IAsyncDisposable? watching = observer.Watch(setup, options, host);
            TimeSpan saving = ClusterClient.TimeFor((long)setup.OwnNodes.Count * setup.Dimension) + (transfer?.Patience ?? TimeSpan.Zero);
            HostExit? exit = await End(host, member, saving);
            await role.Finish();

            if (exit?.Next is { } layout && !stop.IsCancellationRequested)
                return (new(), new(options with { Layout = layout, Known = host.Known, Port = host.Address.Port }, Verdict.Keep));
            if (FailureIn(exit) is null && member?.Request.Ends != true)
                observer.Tell("left");
            return (new(FailureIn(exit), member?.Work), null);
        }
        finally
        {
            await building.CancelAsync();
            await role.Stop().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Free(built, () => host ?? lobby.Host);
        }

        // A run that is given up stays until the new nodes are built, so that a mistake in them changes nothing.
        (ProcessEnd, Restart) StartAgain(Verdict verdict)
        {
            if (verdict.Reopens)
                verdict.CarryOut(files.Checkpoints!, options.Notice);
            return (new(), new(options, verdict));
        }
    }

    /// <summary>The process as a member, before it has built its nodes.</summary>
    public Member MemberOf(
        HostOptions options,
        Verdict earlier,
        Func<Member, IReadOnlyList<int>, int, ClusterHost> enter,
        CancellationToken building
    ) => new(_experiment, RequestOf(options, earlier, enter, building));

    /// <summary>Builds the nodes on a thread of their own.</summary>
    public Task<Built> BuildAside(HostOptions options, Member? member, CancellationToken building) =>
        _platform.OnOwnThread(() => observer.Show(progress => Build(options.Layout, member, progress, building)));

    private MemberRequest RequestOf(
        HostOptions options,
        Verdict earlier,
        Func<Member, IReadOnlyList<int>, int, ClusterHost> enter,
        CancellationToken building
    )
    {
        NodeSetup.OwnOf? given = plan.NodesIn(options.Layout);
        string? said = plan.HasServer && _experiment.Clients.Count is { } clients ? $"there are {clients} clients" : null;
        return new(plan.Name, options.Notice, observer.Progress)
        {
            Out = Assignment is not null
                ? null
                : _asked.Folder ?? (_asked.WithParent ? Path.Combine(files.Checkpoints!.Folder, plan.Name) : null),
            Ends = (!_asked.IsEndless || _asked.WithParent) && role.Trains,
            WithParent = _asked.WithParent,
            Checkpoints = files.Checkpoints,
            Hashes = Hashes,
            Verdict = earlier,
            Ledger = files.Ledger,
            Invitation = plan.Invitation,
            Gate = plan.Gate,
            Data = plan.Data,
            Given = given is null ? null : all => given(all, said),
            Layout = options.Layout,
            Absence = options.Absence,
            Ownership = options.Ownership,
            History = Assignment?.History,
            SharedOutput = Assignment?.Output,
            Loading = Assignment?.Loading,
            OnlyLoads = Assignment?.OnlyLoads == true,
            Enter = enter,
            Measured = observer.Measured,
            Members = observer.Members,
            Wall = _asked.TimeProvider,
            Stop = building,
        };
    }

    /// <summary>Builds the nodes on the calling thread. Where its own data do not suffice, the member first joins the others in the lobby.</summary>
    private Built Build(NodeAssignment? layout, Member? member, Action<string> progress, CancellationToken building)
    {
        if (member?.Past?.CompareInputs(member.Others) is { StartsAgain: true } onInputs)
            return new(null, onInputs);
        NodeSetup.Refuse(_experiment, files.Ledger);
        IGate? gate = member?.Request.Gate;
        MemoryNeeds needs = new(_experiment, layout, isInvited: gate is not null) { Assignment = _asked.AnyNodes ? _asked.Nodes : null };
        SetupOptions setup = new()
        {
            Folder = _asked.Plans,
            Log = observer.Tell,
            Told = progress,
            Ledger = files.Ledger,
            Guards = _asked.Guards,
            Advises = !_asked.WithParent,
            Secret = plan.Security.Secret,
            Sites = member?.Others,
            Parsed = gate is null ? null : new(),
            AdmitFiles = observer.Admit is { } admit ? tables => admit(needs.BeforeReading(tables)) : null,
            AdmitNodes = observer.Admit,
            Stop = building,
        };
        NodeSetup? unused = null;
        try
        {
            // A site finds the mistakes of its own table before it waits for anybody.
            Confirm(gate?.Check(member!.HasToldRows, setup.Reading) ?? []);
            NodeSetup nodes = unused = role.Build(plan.NodesIn(layout) ?? ((_, _) => member!.Others!.Own), setup);
            setup.Parsed?.Clear();
            member?.State.Roster = member.Others?.Seats;
            if (member?.CompareNodes(nodes) is { StartsAgain: true } onNodes)
                return new(null, onNodes);
            if (!NeedsHost(nodes, member))
                member!.Begin(nodes);
            unused = null;
            return new(nodes, Verdict.Keep);
        }
        catch (OperationCanceledException) when (member is { VerdictOnSetup.StartsAgain: true })
        {
            return new(null, member.VerdictOnSetup);
        }
        catch (InputException mistake) when (member is { WasOver: false } && gate?.Disclose(mistake) is { } trouble)
        {
            progress("telling the other sites why this one cannot take part");
            _platform.Wait(Task.WhenAny(member.Withdraw(trouble), Task.Delay(s_withdrawalPatience, _platform, building)));
            throw;
        }
        finally
        {
            unused?.Release();
        }
    }

    /// <summary>Makes sure, as far as the other members answer, that a stored result still holds. Returns the verdict, and a note.</summary>
    private async Task<(Verdict, string)> ConfirmResult(Member member, HostOptions options, Action<int> keepPort)
    {
        const string Stored = "this is a stored result: the run has finished before";
        (MemberHistory history, int nodes) = (member.History!, member.Work!.Setup.Nodes);
        if (plan.Invitation is not null)
            return (Verdict.Keep, $"{Stored}; a new invitation, or another --out at all sites, starts a new one");
        bool? isSame = history.SeesAll(nodes) ? true : null;
        if (history.MustAskOthers(nodes))
        {
            observer.Progress("asking the other members whether their inputs are the same");
            AbsencePolicy policy = options.Absence;
            double seconds = policy.AfterWait == AfterWait.Fail || history.Reopens ? policy.WaitToStart : policy.WaitToCompare;
            Task patience = Task.WhenAny(_stopped, Task.Delay(TimeSpan.FromSeconds(Math.Min(seconds, 86_400)), _platform, stop));
            isSame = await FinishedMembers.Confirm(options, member, Listen, patience);
            if (isSame == false)
                return (history.Abandon("another member has other inputs, or has not finished"), "");
            if (isSame is null && policy.AfterWait == AfterWait.Fail && !_stopped.IsCompleted)
                throw new RunFailedException("not all processes have come to confirm the stored result; start all of them again");
        }
        string note =
            isSame == true
                ? $"{Stored}, with the same settings, data and code"
                : $"{Stored}, but not all inputs could be compared; if those of another member have changed, start all members together";
        return (new(Reopens: history.Reopens), note);

        void Listen(ClusterHost host)
        {
            keepPort(options.OutboundOnly ? 0 : host.Address.Port);
            Announce(host);
        }
    }

    /// <summary>Has the person at the process confirm the warnings of its gate.</summary>
    private void Confirm(IReadOnlyList<string> warnings)
    {
        foreach (string warning in warnings)
            observer.Tell($"warning: {warning}");
        if (warnings.Count > 0)
            observer.Confirm();
    }

    /// <summary>Says what the user should know before the first training.</summary>
    public void Introduce(NodeSetup setup, Member? member)
    {
        if (_isIntroduced)
            return;
        _isIntroduced = true;
        if (_asked.WithParent)
            DeviceServer.Offer(setup);
        // A parent has printed all notes, but it opens no device.
        foreach (string note in setup.Warnings.Where(note => _experiment.DeviceNotes?.Contains(note) ?? true))
            observer.Tell($"note: {note}");
        if (!_asked.WithParent && MemberRecord.NoteOnMeasures(_experiment) is { } unrecorded)
            observer.Tell($"note: {unrecorded}");
        if (member is { Request.Ends: false } && role.Trains)
            observer.Tell("note: without --out DIR, this process runs beyond the limits of stop, until it is stopped");
    }

    /// <summary>Lets the probes, the visitors and the run reach a host.</summary>
    public void Connect(ClusterHost host, NodeSetup setup, Member? member, CheckpointTransfer? transfer)
    {
        if (host is ProcessHost live)
        {
            setup.ForgetStarts();
            health.Watch(live);
            RequestChannel.Open(live, request => ModelExport.Answer(setup.Model!, request));
            transfer?.Open(live);
            if (role.Trains)
                member?.Begin(setup, live);
        }
        else
            health.Trust();
        files.Ledger?.Exhausted = () => ((ProcessHost)host).Hold(Trust.Ledger.Spent);
    }

    /// <summary>Waits for a reason to end, and stops the host. Returns the host's own reason, if it had one.</summary>
    private async Task<HostExit?> End(ClusterHost host, Member? member, TimeSpan saving)
    {
        Task agreed = EndOf(member);
        await Task.WhenAny(host.Ended, _stopped, agreed, role.Ended);
        HostExit? end = host.Ended.IsCompletedSuccessfully ? host.Ended.Result : null;
        Told(end);
        bool moves = end?.Next is not null;
        health.Wait(moves ? "it is switching to other nodes" : "it is leaving");
        await role.Stop().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (agreed.IsCompleted)
            await Within(s_linger, _stopped);
        bool withAll = observer.Parent.IsCompletedSuccessfully || agreed.IsCompletedSuccessfully;
        await Within((moves ? s_movePatience : s_endPatience) + saving, moves ? host.DisposeAsync().AsTask() : host.Stop(withAll));
        if (agreed.IsFaulted)
            await agreed;
        return end;
    }

    /// <summary>Ends the nodes' programs, and frees the port and the threads. A builder that is still at work may be opening the lobby.</summary>
    private async Task Free(Task<Built> built, Func<ClusterHost?> host)
    {
        // The failure of a builder has been told, or has come after another end.
        Background.Start("building the nodes", built, report: _ => { });
        if (observer.EndsProcess)
            Release();
        else
            await Within(s_endPatience, FreeAll());

        async Task FreeAll()
        {
            await (host()?.DisposeAsync() ?? default);
            await Task.WhenAny(built);
            await (host()?.DisposeAsync() ?? default);
            Release();
        }

        void Release() => (built.IsCompletedSuccessfully ? built.Result.Nodes : null)?.Release();
    }

    private async Task<ProcessEnd> StandBy(string reason)
    {
        health.StandBy(reason);
        observer.Tell(reason);
        await _stopped;
        return new();
    }

    /// <summary>Says once where the process listens.</summary>
    public void Announce(ClusterHost host)
    {
        if (_isAnnounced)
            return;
        _isAnnounced = true;
        (string name, HostOptions options) = (plan.Name, host.Options);
        bool isLoopback = IPAddress.TryParse(host.Address.Host, out IPAddress? address) && IPAddress.IsLoopback(address);
        if (plan.Invitation is null)
            observer.Announce(host);
        else if (options.OutboundOnly)
            observer.Tell($"{name} listens on nothing, and is called through the members that do");
        else
            observer.Tell($"{name} listens at {host.Address}{(isLoopback ? "; only sites on this machine can reach that address" : "")}");
        if (options is { Port: > 0, LanePort: > 0 })
            observer.Tell($"note: the data port {options.LanePort} is not used; port {options.Port} carries all traffic");
        if (options.Certificate is { IsShared: false } certificate && !certificate.Bears(name))
            observer.Tell(
                $"note: the certificate does not bear the name '{name}', so this process does not check the names of listening members"
            );
    }

    private void Notice(NoticeKind kind, string line)
    {
        // A site and a pool say by name who is there. The nodes' words on members and pauses would only repeat that.
        if (kind == NoticeKind.General || (plan.Invitation is null && (!_asked.AnyNodes || observer.IsVerbose)))
            observer.Tell(line);
        observer.Note(line);
    }

    /// <summary>The failure in a host's end, of which the observer has then heard; null for none.</summary>
    public HostExit? Told(HostExit? end)
    {
        if (FailureIn(end) is { } failure)
            observer.Fail(failure);
        return FailureIn(end);
    }

    /// <summary>Waits for some work, but not for longer than the patience lasts.</summary>
    private async Task Within(TimeSpan patience, Task work) =>
        await work.WaitAsync(patience, _asked.TimeProvider, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Fits, peers and finished runs stay in the lobby.</summary>
    public static bool NeedsHost(NodeSetup setup, Member? member) => setup.InLobby is null && member is not { WasOver: true };

    private static HostExit? FailureIn(HostExit? end) => end is { Code: not 0 } ? end : null;

    private static Task EndOf(Member? member) => member?.Ended ?? Background.Never;

    /// <summary>The nodes of the process; null where the verdict on its stored run makes it start again.</summary>
    public sealed record Built(NodeSetup? Nodes, Verdict Verdict);

    /// <summary>What the process goes through its stages with.</summary>
    private sealed record Restart(HostOptions Options, Verdict Verdict);

    /// <summary>The host of a process that needs the other members before it has nodes. It opens when the member first asks for it.</summary>
    private sealed class Lobby(HostOptions options, Health health, Action<ClusterHost> announce)
    {
        private readonly TaskCompletionSource<LobbyHost> _entered = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Null until it is open.</summary>
        public LobbyHost? Host => _entered.Task.IsCompleted ? _entered.Task.Result : null;

        public Task<HostExit> Ended => field ??= _entered.Task.ContinueWith(lobby => lobby.Result.Ended, TaskScheduler.Default).Unwrap();

        /// <summary>Opens it, with some of so many nodes. Blocks the calling thread.</summary>
        public LobbyHost Enter(Member member, IReadOnlyList<int> nodes, int all)
        {
            HostOptions waiting = options.For(all, Math.Max(1, nodes.Count), 0) with { Nodes = nodes, Member = member.State };
            LobbyHost host = options.Platform.Wait(LobbyHost.Start(waiting, all, member.Digest));
            health.StandBy("it is setting the run up with the other processes");
            announce(host);
            _entered.SetResult(host);
            return host;
        }
    }
}
