using Gossip.Core;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Wire;

namespace Gossip.Hosting;

/// <summary>One set of nodes in a process, from their building until they are freed.</summary>
internal sealed class Incarnation : IDisposable
{
    private readonly RunningProcess _process;
    private readonly ProcessPlan _plan;
    private readonly CancellationTokenSource _building;
    private readonly CancellationToken _stop;
    private readonly TaskCompletionSource<ClusterHost> _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>What has ended the wait for the builder.</summary>
    private Task _first = Task.CompletedTask;
    private NodeSetup? _held;

    /// <param name="process">The process.</param>
    /// <param name="plan">Its plan for these nodes.</param>
    /// <param name="options">The options of their hosts.</param>
    /// <param name="keeping">Adds to a member's request where the run is kept.</param>
    public Incarnation(RunningProcess process, ProcessPlan plan, HostOptions options, Func<MemberRequest, MemberRequest> keeping)
    {
        (_process, _plan, Role) = (process, plan, process.RoleOf(plan));
        _building = CancellationTokenSource.CreateLinkedTokenSource(process.Stop);
        _stop = _building.Token;
        Member = Role.IsMember ? new(plan.Experiment, keeping(RequestOf(options))) : null;
        Options = options with { Member = Member?.State };
    }

    public IProcessRole Role { get; }

    /// <summary>Null for a process that takes no sums.</summary>
    public Member? Member { get; }

    public HostOptions Options { get; }

    /// <summary>Whether the nodes are only built, to see that they fit and to keep their costly parts.</summary>
    public bool IsTrial { get; init; }

    /// <summary>Done when the builder has ended, in whatever way.</summary>
    public Task Built { get; private set; } = Task.CompletedTask;

    /// <summary>The nodes; null unless they were built in time.</summary>
    public NodeSetup? Setup { get; private set; }

    /// <summary>What becomes of the stored run.</summary>
    public Verdict Verdict { get; set; } = Verdict.Keep;

    /// <summary>What hands the checkpoints of a replica over; null for other processes.</summary>
    public CheckpointTransfer? Transfer { get; set; }

    public bool WasOver => Member is { WasOver: true };

    /// <summary>Whether the member has needed the others while it built.</summary>
    public bool HasJoined => _joined.Task.IsCompleted;

    public bool HasStarted { get; private set; }

    /// <inheritdoc cref="Member.Ended"/>
    public Task Ended => Member?.Ended ?? Background.Never;

    /// <summary>Faulted where the builder or the member has failed; else done.</summary>
    public Task Failure => (HasStarted ? Ended : _first) is { IsFaulted: true } failed ? failed : Task.CompletedTask;

    /// <summary>Builds the nodes on a thread of their own, and waits for that or for an interruption.</summary>
    public async Task Build(Task interrupted)
    {
        Built = _process.Platform.OnOwnThread(() => _held = _process.Observer.Show(BuildNodes));
        // A failure is thrown by Failure, or has come after another end.
        Background.Start("building the nodes", Built, report: _ => { });
        Task lobbyEnded = _joined.Task.ContinueWith(lobby => lobby.Result.Ended, TaskScheduler.Default).Unwrap();
        Task first = await Task.WhenAny(Built, interrupted, lobbyEnded, Ended);
        if (_process.IsStopped)
            return;
        _first = first;
        Setup = Built.IsCompletedSuccessfully && !interrupted.IsCompleted ? _held : null;
        if (Member is { Request.OnlyLoads: true })
            EndLoading();
    }

    /// <summary>Starts the host of the nodes, and lets the probes, the visitors and the run reach it.</summary>
    public async Task<ClusterHost> Start()
    {
        NodeSetup setup = Setup!;
        if (NeedsHost(setup))
            _process.Succeed(await Role.Start(setup, Member, Options, (LobbyHost?)_process.Host));
        ClusterHost host = _process.Host!;
        HasStarted = true;
        if (host is ProcessHost live)
        {
            setup.ForgetStarts();
            _process.Health.Watch(live);
            RequestChannel.Open(live, request => ModelExport.Answer(setup.Model!, request));
            Transfer?.Open(live);
            if (Role.Trains)
                Member?.Begin(setup, live);
        }
        else
            _process.Health.Trust();
        _process.Files.Ledger?.Exhausted = () => ((ProcessHost)host).Hold(Runs.Features.Privacy.Ledger.Spent);
        _process.Announce(host);
        EndLoading();
        return host;
    }

    /// <summary>Ends the builder, and the work beside the host.</summary>
    public async Task Cancel()
    {
        await _building.CancelAsync();
        EndLoading();
        await Role.Stop().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Ends the programs of built nodes, and frees their devices.</summary>
    public void Release() => Interlocked.Exchange(ref _held, null)?.Release();

    public void Dispose()
    {
        Member?.Dispose();
        _building.Dispose();
    }

    private void EndLoading() =>
        Built.ContinueWith(
            _ => Member?.Request.Loading?.Dispose(),
            default,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );

    /// <summary>Fits, peers and finished runs stay in the lobby.</summary>
    private bool NeedsHost(NodeSetup setup) => setup.InLobby is null && !WasOver;

    private MemberRequest RequestOf(HostOptions options)
    {
        NodeSetup.OwnOf? given = _plan.NodesIn(options.Layout);
        string? said = _plan.HasServer && _plan.Experiment.Clients.Count is { } clients ? $"there are {clients} clients" : null;
        return new(_plan.Name, options.Notice, _process.Observer.Progress)
        {
            Ends = (!_plan.Options.IsEndless || _plan.Options.WithParent) && Role.Trains,
            WithParent = _plan.Options.WithParent,
            ReadsAllRows = _plan.Options.ReadsAllRows,
            Checkpoints = _process.Files.Checkpoints,
            Hashes = _process.Hashes,
            Ledger = _process.Files.Ledger,
            Invitation = _plan.Invitation,
            Gate = _plan.Gate,
            Data = _plan.Data,
            Given = given is null ? null : all => given(all, said),
            Layout = options.Layout,
            Absence = options.Absence,
            Ownership = options.Ownership,
            Enter = Enter,
            Measured = _process.Observer.Measured,
            Members = _process.Observer.Members,
            Wall = _plan.Options.TimeProvider,
            Stop = _stop,
        };
    }

    /// <summary>The lobby of a member that needs the others before it has nodes. Blocks the calling thread while that opens.</summary>
    private ClusterHost Enter(Member member, IReadOnlyList<int> nodes, int all)
    {
        if (member.Request.OnlyLoads)
            throw new OperationCanceledException();
        if (_process.Host is null)
        {
            HostOptions waiting = Options.For(all, Math.Max(1, nodes.Count), 0) with { Nodes = nodes };
            _process.Host = _process.Platform.Wait(LobbyHost.Start(waiting, all, member.Digest));
            _process.Health.StandBy("it is setting the run up with the other processes");
            _process.Announce(_process.Host);
        }
        _joined.SetResult(_process.Host);
        return _process.Host;
    }

    /// <summary>Returns null where the process starts again, and where nodes that only load would need the others.</summary>
    private NodeSetup? BuildNodes(Action<string> progress)
    {
        Verdict = Member?.Past?.CompareInputs(Member.Others) ?? Verdict.Keep;
        if (Verdict.StartsAgain)
            return null;
        NodeSetup.Refuse(_plan.Experiment, _process.Files.Ledger);
        IGate? gate = Member?.Request.Gate;
        SetupOptions setup = SetupOptionsOf(progress, isInvited: gate is not null);
        NodeSetup? unused = null;
        try
        {
            // A site finds the mistakes of its own table before it waits for anybody. One that has finished sends no sums again.
            if (!WasOver)
                gate?.Check(Member!.HasToldRows, setup.Reading);
            NodeSetup nodes = unused = Role.Build(_plan.NodesIn(Options.Layout) ?? ((_, _) => Member!.Others!.Own), setup);
            setup.Parsed?.Clear();
            // Fits and peers count all nodes that are there.
            if (nodes.InLobby is not null && nodes.OwnNodes.Intersect(Options.Absence.Excluded).Any())
                throw _plan.Experiment.Refusal("cluster.exclude", "nodes of other processes; to exclude this one, do not start it");
            Member?.State.Roster = Member.Others?.Seats;
            Verdict = Member?.CompareNodes(nodes) ?? Verdict.Keep;
            if (Verdict.StartsAgain)
                return null;
            if (!NeedsHost(nodes))
                Member!.Begin(nodes);
            unused = null;
            return nodes;
        }
        catch (OperationCanceledException) when (Member is { VerdictOnSetup.StartsAgain: true } or { Request.OnlyLoads: true })
        {
            Verdict = Member.VerdictOnSetup;
            return null;
        }
        catch (InputException mistake) when (Member is { WasOver: false } && gate?.Disclose(mistake) is { } trouble)
        {
            progress("telling the other sites why this one cannot take part");
            Task patience = Task.Delay(Timeouts.Withdrawal, _process.Platform, setup.Stop);
            _process.Platform.Wait(Task.WhenAny(Member.Withdraw(trouble), patience));
            throw;
        }
        finally
        {
            unused?.Release();
        }
    }

    private SetupOptions SetupOptionsOf(Action<string> progress, bool isInvited)
    {
        ProcessObserver observer = _process.Observer;
        MemoryNeeds needs = new(_plan.Experiment, Options.Layout, isInvited)
        {
            Assignment = Options.Ownership.NodesMove ? _plan.Options.Nodes : null,
        };
        return new()
        {
            Folder = _plan.Options.Plans,
            Log = observer.Tell,
            Told = progress,
            Ledger = _process.Files.Ledger,
            Guards = isInvited ? _plan.Options.Guards : null,
            Advises = !_plan.Options.WithParent,
            Secret = _plan.Security.Secret,
            Sites = Member?.Others,
            Parsed = isInvited ? new() : _plan.Experiment.Source.Survey.TakeParsed(),
            AdmitFiles = observer.Admit is { } admit ? tables => admit(needs.BeforeReading(tables)) : null,
            AdmitNodes = observer.Admit,
            Stop = _stop,
        };
    }
}
