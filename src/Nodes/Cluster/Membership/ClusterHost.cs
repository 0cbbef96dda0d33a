using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// A process of a cluster: its lane, its way into the membership and out of it, and back when the rest of the cluster has gone on without it. What it
/// does as a member is said by who derives from it.
/// </summary>
internal abstract class ClusterHost : ICandidate, IAsyncDisposable
{
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(50);
    private readonly TaskCompletionSource<HostExit> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SemaphoreSlim _turn = new(1, 1);
    private readonly CancellationTokenSource _stopped = new();
    private readonly string _digest;
    private ImmutableHashSet<PeerAddress> _seeds;
    private ICluster? _cluster, _yielded;
    private Task _terminated = Task.CompletedTask;
    private bool _wasMember, _isDisposed;

    /// <summary>A process whose longest message has <paramref name="numbers"/>, and of whose messages so many may wait for a peer, if need be with more bytes than usual.</summary>
    private protected ClusterHost(HostOptions options, IReadOnlyList<int> nodes, ReadOnlyMemory<byte> digest, int numbers, uint incarnation, int waiting = 4096, long waitingBytes = 0)
    {
        (Options, OwnNodes, _digest) = (options, nodes, Convert.ToHexStringLower(digest.Span));
        _seeds = [.. options.Seeds, .. options.Known];
        _wasMember = options.Known.Count > 0;
        Register = options.Member?.Register ?? new(() => Platform.GetElapsedTime(0).TotalSeconds);
        options.Member?.Register = Register;
        Register.Exclude(options.Absence.Excluded);
        if (options.Handover is { } place)
        {
            (Port, Wire, Roles, _digest, _seeds) = (place.Port, place.Wire, place.Roles, place.Digest, place.Known);
            Expulsion = place.Expulsion;
            Roles = Roles with { Incarnation = options.Assignment?.Incarnation ?? Roles.Incarnation };
            return;
        }
        TransportOptions lane = new()
        {
            Host = options.Host,
            Port = options.Port,
            IsPortOption = options.Port > 0,
            Reach = options.OutboundOnly ? Reach.OutboundOnly : Reach.Listens,
            Relays = options.Seeds,
            OnlyRelays = options.OnlyRelays,
            SiteNames = options.SiteNames,
            PublicHost = options.PublicHost,
            Identity = options.Name,
            Nodes = nodes,
            Incarnation = incarnation,
            Experiment = digest,
            Notice = Notice,
            Clock = Platform,
            Secret = options.Secret,
            SecondSecret = options.SecondSecret,
            Certificate = options.Certificate,
            Insecure = options.Insecure,
            Float32 = options.Float32,
            MaxVector = Math.Max(numbers, 1),
            MaxQueuedMessages = waiting,
            MaxQueuedBytes = Math.Max(waitingBytes, TransportOptions.UsualMaxQueuedBytes),
        };
        Port = Platform.Open(lane);
        Wire = Port.OpenLane();
        Expulsion = new(Wire);
        Roles = new([.. nodes], incarnation) { Layout = options.Layout, Process = options.Name, IsInSums = options.Member is not null, OnlyRelays = options.OnlyRelays };
        Roles = Roles with { IsDealt = options.Ownership.NodesMove };
        if (SecretKey.IsChosen(options.Secret)) Notice("warning: a secret that a person chose can be guessed offline by anybody who reaches a port; 'gossip secret' makes a safe one");
        bool isOffGraph = options.SiteNames.Count > 0 && !options.SiteNames.Contains(options.Name);
        Wire.Refused += refusal =>
        {
            if (refusal is { Cause: RefusalCause.Role, ByPeer: true } && isOffGraph) Fail(2, $"{Name}: {refusal.Line}");
            else if (refusal.Cause is RefusalCause.Silent or RefusalCause.Stalled)
            {
                // A visitor may go without a word, and the run loses nothing by that.
                if (refusal.Peer is not { IsVisitor: true }) Notice(NoticeKind.Connection, refusal.Line);
            }
            else if (refusal.Cause is not (RefusalCause.Lost or RefusalCause.Leaving or RefusalCause.Duplicate)) Notice(refusal.Line);
        };
    }

    /// <summary>How the process was set up.</summary>
    public HostOptions Options { get; }

    /// <summary>Done when the process is to end: it was stopped, or cannot go on.</summary>
    public Task<HostExit> Ended => _ended.Task;

    /// <summary>Where the process takes vectors and questions: its one address.</summary>
    public PeerAddress Lane => Wire.Address;

    /// <summary>The same address as the membership spells it, which others give as a seed; known once started.</summary>
    public PeerAddress Address { get; private set; }

    /// <summary>The addresses of all that it has met.</summary>
    public IReadOnlyCollection<PeerAddress> Known => _seeds;

    internal string Name => Options.Name;

    internal IReadOnlyList<int> OwnNodes { get; }

    /// <summary>Nodes of the experiment.</summary>
    internal abstract int AllNodes { get; }

    internal Platform Platform => Options.Platform;

    /// <summary>Who is present, away or given up.</summary>
    internal AbsenceRegister Register { get; }

    internal Expulsion Expulsion { get; }

    internal IPort Port { get; }

    internal Transport Wire { get; }

    /// <summary>Whether its pool has dealt its nodes anew. It then acts on no change of the members any more.</summary>
    internal bool IsOutdated => Options.Assignment is { } own && Options.Ownership.Outdates(own);

    /// <summary>The bytes that it has sent on its lane.</summary>
    internal long BytesSent => Wire.Peers.Sum(p => p.BytesSent);

    /// <summary>Ends the wait for nodes whose processes will not be started again. Only a launcher can know that.</summary>
    private protected void Lose(IReadOnlyList<int> nodes)
    {
        if (Options.HasLauncher) Register.Lost = nodes;
    }

    /// <summary>What it says of itself to the members.</summary>
    private protected MemberRoles Roles { get; set; }

    /// <summary>What is said of a process with another digest.</summary>
    private protected virtual string Difference(string digest) =>
        SharedDigest.IsOfPool(_digest) != SharedDigest.IsOfPool(digest)
            ? $"has {(SharedDigest.IsOfPool(digest) ? "--nodes any" : "fixed nodes")}; give all of them --nodes any, or none"
            : $"runs another experiment: it has {SharedDigest.Difference(_digest, digest)}; "
                + "start both from the same file, data and plug-ins";

    /// <summary>Whether one of its actors has thrown an exception.</summary>
    private protected bool HasFault { get; private set; }

    private protected CancellationToken Stopped => _stopped.Token;

    string ICandidate.Name => Name;

    string ICandidate.Digest => _digest;

    string ICandidate.Difference(string digest) => Difference(digest);

    IPort ICandidate.Port => Port;

    int ICandidate.UnansweredLives { get; set; }

    bool ICandidate.WasMember => _wasMember;

    bool ICandidate.IsEnding => Ended.IsCompleted || _stopped.IsCancellationRequested;

    IReadOnlyCollection<PeerAddress> ICandidate.Seeds => _seeds.Union(Options.Ownership.Addresses);

    void ICandidate.Notice(string line) => Notice(line);

    void ICandidate.Fail(int code, string line) => Fail(code, line);

    void ICandidate.Remember(Address address) => Remember(address);

    void ICandidate.Rejoin(string why) => Rejoin(why);

    void ICandidate.Hide(string why)
    {
        Notice(why);
        BeginAnew(Port.Hide);
    }

    /// <summary>Where this process and its nodes stand.</summary>
    public Task<ProcessReport> Report(bool withRows) => Report(withRows ? Detail.AllRows : Detail.Estimates);

    /// <summary>Ends its part in good order.</summary>
    public Task Stop() => Stop(withAll: false);

    /// <summary>The same; where all others end too, nobody has to be told.</summary>
    public async Task Stop(bool withAll)
    {
        if (_stopped.IsCancellationRequested) return;
        await _stopped.CancelAsync().ConfigureAwait(false);
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            await Finish().ConfigureAwait(false);
            if (withAll || Interlocked.Exchange(ref _cluster, null) is not { } cluster) return;
            if (TakesLeave) await Waits.Explain(Leave(cluster), Platform, () => Notice("leaving; waiting for the other processes to confirm")).ConfigureAwait(false);
            // a gradient that takes long keeps nobody waiting
            await Task.WhenAny(_terminated = cluster.Terminate(), Task.Delay(Timeouts.ActorSystemEnd, Platform)).ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
            _ended.TrySetResult(new(0, "stopped"));
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_isDisposed) return;
        _isDisposed = true;
        await Stop().ConfigureAwait(false);
        // who else has begun to stop it or to bring it back comes to an end first
        await _turn.WaitAsync().ConfigureAwait(false);
        await ((Interlocked.Exchange(ref _cluster, null) ?? _yielded)?.Terminate() ?? _terminated).ConfigureAwait(false);
        DisposeClocks();
        await Wire.DisposeAsync().ConfigureAwait(false);
        DisposeNodes();
        _turn.Dispose();
        _stopped.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>
    /// What a member says of itself, with its assignment in a pool; null where its name is not that of a site, whatever it says.
    /// </summary>
    internal MemberRoles? AdmittedRolesOf(Member member) =>
        MemberRoles.Of(member) is { } roles && Port.MayBeSite(roles.Process) ? Options.Ownership.RolesOf(member, roles) : null;

    /// <summary>The same, with the node that the roster gives a site.</summary>
    internal MemberRoles? RolesOf(Member member) =>
        AdmittedRolesOf(member) is var roles && roles?.Name is { } name && Options.Member?.Roster?.TryGetValue(name, out int node) == true ? roles with { Nodes = [node] } : roles;

    /// <summary>Ends this host, but not the membership of its process: another host takes that over. Dispose of this one only if that fails.</summary>
    /// <exception cref="RunFailedException">The host has lost its place.</exception>
    internal async Task<Handover> Yield()
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            await _stopped.CancelAsync().ConfigureAwait(false);
            ICluster cluster = Interlocked.Exchange(ref _cluster, null) ?? throw new RunFailedException($"{Name}: has left the cluster");
            _yielded = cluster;
            await cluster.Unfollow().ConfigureAwait(false);
            return new(Port, Wire, cluster, Roles, _digest, _seeds, Expulsion);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Saves its nodes, and then yields. <see cref="FreeNodes"/> must follow.</summary>
    internal async Task<Handover> Retire()
    {
        await Finish().ConfigureAwait(false);
        Handover place = await Yield().ConfigureAwait(false);
        Wire.BufferReceived = null;
        Wire.ExchangeBuffers = null;
        return place;
    }

    /// <summary>Frees what a host holds that has retired, once its gradients have ended.</summary>
    internal async Task FreeNodes()
    {
        await _yielded!.StopActors().ConfigureAwait(false);
        DisposeClocks();
        DisposeNodes();
    }

    /// <summary>Where it stands, in more or less detail.</summary>
    internal abstract Task<ProcessReport> Report(Detail detail);

    /// <summary>An incarnation that is later than <paramref name="last"/>, and than whatever began before now.</summary>
    internal static uint IncarnationAfter(uint last, HostOptions options) => Math.Max((uint)options.Platform.GetUtcNow().ToUnixTimeSeconds(), last + 1);

    /// <summary>Ends without a word to the others, as a process that is killed does.</summary>
    internal async Task Crash()
    {
        await _stopped.CancelAsync().ConfigureAwait(false);
        if (Interlocked.Exchange(ref _cluster, null) is { } cluster) await cluster.Terminate().ConfigureAwait(false);
        await DisposeAsync().ConfigureAwait(false);
    }

    internal void Notice(string line) => Options.Notice(line);

    internal void Notice(NoticeKind kind, string line)
    {
        if (Options.NoticeOfKind is { } notice) notice(kind, line);
        else Notice(line);
    }

    internal virtual void Fail(int code, string line) => _ended.TrySetResult(new(code, line));

    /// <summary>Ends, to go on with the nodes that another layout gives it.</summary>
    internal void Move(NodeAssignment layout, int from)
    {
        if (_ended.TrySetResult(new(0, "moved") { Next = layout }))
            Notice(string.Create(System.Globalization.CultureInfo.InvariantCulture, $"there are now {layout.Replicas} processes, not {from}: switching to the nodes of process {layout.Replica} of {layout.Replicas}"));
    }

    /// <summary>Ends, to go on with its next assignment in the pool.</summary>
    internal void Redeal() => _ended.TrySetResult(new(0, "dealt anew") { IsRedealt = true });

    /// <summary>Keeps the address of another process, to find the way back through it.</summary>
    internal void Remember(Address address)
    {
        PeerAddress known = PeerAddress.Of(address);
        if (known != Address) ImmutableInterlocked.Update(ref _seeds, s => s.Add(known));
    }

    /// <summary>Begins a new life in the cluster, because the rest has gone on without this process.</summary>
    internal void Rejoin(string why)
    {
        if (!_stopped.IsCancellationRequested && ComesBack(why)) BeginAnew(() => _wasMember = true);
    }

    /// <summary>Ends the actor system, makes a change, and starts another one.</summary>
    private void BeginAnew(Action change)
    {
        Background.Start("rejoining the cluster", Task.Run(async () =>
        {
            await _turn.WaitAsync().ConfigureAwait(false);
            try
            {
                if (_stopped.IsCancellationRequested) return;
                if (Interlocked.Exchange(ref _cluster, null) is { } old) await old.Terminate().ConfigureAwait(false);
                change();
                Return();
                await Begin().ConfigureAwait(false);
            }
#pragma warning disable CA1031 // whatever stops a process from coming back ends it, with the cause
            catch (Exception cause)
#pragma warning restore CA1031
            {
                Fail(1, $"{Name}: could not rejoin the cluster: {cause.Message}");
            }
            finally
            {
                _turn.Release();
            }
        }), Notice);
    }

    /// <summary>Starts a host, or disposes of it where it cannot start.</summary>
    private protected static async Task<THost> Started<THost>(THost host) where THost : ClusterHost
    {
        try
        {
            await host.Begin().ConfigureAwait(false);
            return host;
        }
        catch
        {
            await host.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Makes the nodes' actors for a new life in the cluster, and returns what follows the membership.</summary>
    private protected abstract ClusterListener Populate(ICluster cluster);

    /// <summary>Whether the process may come back when the cluster has gone on without it, for the reason given.</summary>
    private protected virtual bool ComesBack(string why) => true;

    /// <summary>Its nodes are no members any more, and are to be once again.</summary>
    private protected virtual void Return() => Roles = Roles with { Incarnation = IncarnationAfter(Roles.Incarnation, Options) };

    /// <summary>Brings what the nodes do to its end, before the process leaves.</summary>
    private protected virtual Task Finish() => Task.CompletedTask;

    /// <summary>Whether the others are told that it leaves.</summary>
    private protected virtual bool TakesLeave => true;

    private protected virtual void DisposeClocks()
    {
    }

    private protected virtual void DisposeNodes()
    {
    }

    /// <summary>The lanes of the other members, without mere relays; replicas in the order of their numbers.</summary>
    private protected ImmutableArray<PeerAddress> Others() => _cluster is not { } cluster ? []
        : [.. cluster.State.Members.Where(m => m.UniqueAddress != cluster.SelfUniqueAddress && !MemberRoles.IsRelay(m)).OrderBy(m => MemberRoles.Of(m)?.Layout?.Replica).Select(m => MemberRoles.LaneOf(m))];

    private Task Begin()
    {
        ICluster cluster = Address.Port == 0 && Options.Handover is { } place ? place.Cluster : Port.Enter(Options, Roles);
        Address = PeerAddress.Of(cluster.SelfAddress);
        _cluster = cluster;
        cluster.ReportTo(cause => Fault(cluster, cause), Tell, Removed);
        return cluster.Follow(Populate(cluster));

        void Tell(string line)
        {
            // Akka complains of every machine that is lost, which a pool expects.
            if (_cluster == cluster) Notice(Options.Ownership.TellsOfMembers ? NoticeKind.Connection : NoticeKind.General, line);
        }

        // also called when the life is ended on purpose, and then it is not ours any more
        void Removed()
        {
            if (_cluster == cluster) Rejoin("this process has lost touch with the others; rejoining");
        }
    }

    /// <summary>An actor has thrown. One of a system that has been given up may have lost what it worked with, and does not count.</summary>
    private void Fault(ICluster cluster, ActorFailure failure)
    {
        if (_cluster != cluster) return;
        HasFault = true;
        _ended.TrySetResult(new(1, failure.Line) { IsFault = !failure.IsExpected, Cause = failure.Cause });
    }

    /// <summary>Until the others have let this process go, as long as one of them stays and can hear of it.</summary>
    private async Task Leave(ICluster cluster)
    {
        Task left = cluster.Leave();
        for (long began = Platform.GetTimestamp(); SomebodyStays(cluster) && Platform.GetElapsedTime(began) < Timeouts.Leave;)
            if (await Task.WhenAny(left, Task.Delay(Glance, Platform)).ConfigureAwait(false) == left) return;
    }

    private static bool SomebodyStays(ICluster cluster) =>
        cluster.State.Members.Except(cluster.State.Unreachable).Any(m => m.UniqueAddress != cluster.SelfUniqueAddress && m.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up);
}
