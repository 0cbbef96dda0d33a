using System.Collections.Concurrent;
using System.Collections.Immutable;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.State;
using Gossip.Nodes.Virtual;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.VirtualTime;

/// <summary>
/// A process of a run in virtual time. It finds the others, waits until every node of the experiment is there, and then runs
/// its nodes as far as it is told to (see <see cref="ClusterRuntime"/>). The numbers are those of every other runtime, bit
/// for bit, so nothing can go on without a node: when a process is lost, the run ends.
/// </summary>
internal sealed class VirtualHost : ClusterHost
{
    private readonly ProcessNodes _nodes;
    private readonly RunCommandHandler _desk;
    private readonly ReportHandler _reports;
    private readonly SemaphoreSlim _slice = new(1, 1);
    private readonly ConcurrentDictionary<PeerAddress, string> _names = [];
    private readonly TimeSpan _patience;
    private readonly ITimer _watch;
    private ImmutableArray<PeerAddress> _others = [];
    private long _driverLostSince;

    private VirtualHost(VirtualRun definition, IReadOnlyList<HostedNode> own, HostOptions options, ActorOptions actors, TimeSpan patience, int numbers, uint incarnation)
        // every edge may have two messages and their repetition under way
        : base(options, [.. own.Select(o => o.Node)], definition.Digest, Math.Max(numbers, definition.MessageLength), incarnation, Math.Max(4096, 4 * definition.EdgeCount))
    {
        (Definition, Fingerprint) = (definition, definition.Fingerprint());
        _nodes = definition.Populate(own, Wire, incarnation, actors, patience, process => Lose(process.Address, process.Nodes));
        const string Refusal = "none: runs in virtual time accept no commands";
        _desk = new(this, Wire, incarnation);
        _reports = new(Wire, Report, order => throw InputException.At("order", order.Word, Refusal));
        Wire.Received = Take;
        Wire.ControlReceived = (PeerAddress from, in EdgeHeader header, ReadOnlySpan<byte> bytes) =>
        {
            if (!RunWire.Is(header)) _reports.Take(from, bytes);
            else if (RunWire.Parse(bytes) is { Order: not null } order) _desk.Take(from, order);
        };
        Wire.ConnectionChanged += (peer, isConnected) =>
        {
            if (isConnected) _names[peer] = Wire.Peers.FirstOrDefault(p => p.Peer == peer).Identity ?? "";
            if (peer == _desk.Driver) Volatile.Write(ref _driverLostSince, isConnected ? 0 : Platform.Milliseconds);
        };
        _patience = patience;
        _watch = Platform.CreateTimer(_ => Watch(), null, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1));
    }

    internal override int AllNodes => Definition.Nodes;

    internal VirtualRun Definition { get; }

    internal string Fingerprint { get; }

    /// <summary>Why the run cannot go on; null while it can.</summary>
    internal string? Failure { get; private set; }

    /// <summary>Whether every node of the experiment has been there.</summary>
    internal bool IsReady { get; private set; }

    internal string? WaitingFor { get; private set; } = "waiting to join the cluster";

    /// <summary>
    /// Starts a process with its nodes. A port that is taken is an <see cref="InputException"/>.
    /// </summary>
    /// <param name="definition">What all processes agree on.</param>
    /// <param name="own">This process's nodes.</param>
    /// <param name="options">Where it listens and whom it knows.</param>
    /// <param name="actors">How its nodes share its threads.</param>
    /// <param name="patience">How long another process may be out of reach before it counts as lost; 10 s where null.</param>
    public static async Task<VirtualHost> Start(VirtualRun definition, IReadOnlyList<HostedNode> own, HostOptions options, ActorOptions actors = default, TimeSpan? patience = null)
    {
        if (options.Float32) throw InputException.At("float32", "vectors rounded to 32 bits", "full precision: virtual time keeps every bit");
        if (definition is VirtualEventRun { Method: var method })
            own = [.. own.Select(node => node with { Objective = Engines.State.StagedObjective.Of(node.Objective, method) })];
        VirtualHost host = new(definition, own, options, actors, patience ?? Timeouts.SilentVirtualProcess,
            definition.Numbers + own[0].Objective.MemoryLength(), IncarnationAfter(0, options));
        return await Started(host).ConfigureAwait(false);
    }

    /// <summary>Where this process and its nodes stand; waits for the end of a slice that runs.</summary>
    internal override async Task<ProcessReport> Report(Detail detail)
    {
        if (!await _slice.WaitAsync(TimeSpan.FromSeconds(5)).ConfigureAwait(false)) throw new TimeoutException();
        try
        {
            ImmutableArray<NodeReport> nodes = [.. _nodes.Nodes.Select(node =>
            {
                (double[] rows, double time, long gradients) = _nodes.Of(node);
                return new NodeReport(node, time, gradients, 0, 0, 0, [], detail switch { Detail.AllRows => rows, Detail.Estimates => _nodes.Estimate(node), _ => [] });
            })];
            return new(Options.Name, Environment.ProcessId, 1, Definition.Nodes, WaitingFor ?? "", _nodes.Time, 1, 1, Wire.Peers.Sum(p => p.BytesSent), _others, nodes);
        }
        finally
        {
            _slice.Release();
        }
    }

    internal override void Fail(int code, string line)
    {
        if (Failure is null && code == 1) _desk.TellFailure(Failure = line);
        base.Fail(code, line);
    }

    internal void Wait(string what)
    {
        if (what == WaitingFor) return;
        WaitingFor = what;
        Notice(what);
    }

    /// <summary>Every node is there; <paramref name="owners"/> says whose each is.</summary>
    internal void Begin(ImmutableArray<Member> owners)
    {
        Dictionary<PeerAddress, RemoteProcess> processes = [];
        _nodes.Edges.Meet(node =>
        {
            MemberRoles roles = MemberRoles.Of(owners[node])!;
            PeerAddress address = MemberRoles.LaneOf(owners[node]);
            return processes.TryGetValue(address, out RemoteProcess? known) ? known : processes[address] = new(roles.Nodes, address, roles.Incarnation);
        });
        _others = [.. owners.Select(owner => MemberRoles.LaneOf(owner)).Distinct().Where(lane => lane != Wire.Address)];
        (WaitingFor, IsReady) = (null, true);
        Notice($"all {owners.Length} nodes are present");
    }

    /// <summary>A process that owns nodes is not in the cluster any more.</summary>
    internal void Lose(Member member)
    {
        MemberRoles roles = MemberRoles.Of(member)!;
        Lose(MemberRoles.LaneOf(member), roles.Nodes);
    }

    internal Task<RunWire> Advance(double until) => InTurn(async () =>
    {
        if (!IsReady) throw new InvalidOperationException("started before all nodes were present");
        await _nodes.Run(until).ConfigureAwait(false);
        return new() { Done = true, Gradients = _nodes.Gradients, Exchanges = _nodes.Exchanges };
    });

    internal Task<RunWire> Read(Func<ProcessNodes, Task> read) => InTurn(async () =>
    {
        await read(_nodes).ConfigureAwait(false);
        return new() { Done = true };
    });

    internal Task<RunWire> Load(double time) => InTurn(() =>
    {
        int missing = _nodes.SkipTo(time);
        return Task.FromResult(new RunWire { Done = missing == 0, Waiting = missing > 0 ? $"waiting for the rows of {missing} nodes" : null });
    });

    private async Task<RunWire> InTurn(Func<Task<RunWire>> work)
    {
        await _slice.WaitAsync().ConfigureAwait(false);
        try
        {
            return await work().ConfigureAwait(false);
        }
        finally
        {
            _slice.Release();
        }
    }

    private void Take(PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if (header.From >= 0) _nodes.Edges.Take(from, header, vector);
        else _nodes.Put(header.To, vector, header.Time, (long)header.Epoch);
    }

    private void Lose(PeerAddress lane, IReadOnlyList<int> nodes)
    {
        string name = _names.TryGetValue(lane, out string? known) ? $"{known} at {lane}" : $"the process at {lane}";
        string listed = $"{(nodes.Count == 1 ? "node" : "nodes")} {string.Join(", ", nodes.Take(8))}{(nodes.Count > 8 ? ", …" : "")}";
        Fail(1, $"{name} is lost, with {listed}; a run in virtual time cannot continue without it");
    }

    /// <summary>A process that nobody drives any more is of no use.</summary>
    private void Watch()
    {
        long since = Volatile.Read(ref _driverLostSince);
        if (since != 0 && Platform.Milliseconds - since > _patience.TotalMilliseconds)
            Fail(1, $"{Options.Name}: lost the process that drives the run at {_desk.Driver}");
    }

    private protected override bool TakesLeave => false;

    private protected override ClusterListener Populate(ICluster cluster) => new VirtualMember(this, cluster);

    /// <summary>The others wait for a process only until every node has been there.</summary>
    private protected override bool ComesBack(string why)
    {
        if (IsReady) Fail(1, $"{Name}: cut off from the other processes; a run in virtual time cannot continue without them");
        else Notice(why);
        return !IsReady;
    }

    /// <summary>Nothing has begun yet, so that nodes are as they were.</summary>
    private protected override void Return()
    {
    }

    private protected override void DisposeNodes()
    {
        _watch.Dispose();
        _nodes.Dispose();
        _slice.Dispose();
    }
}
