using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Serving;

/// <summary>
/// Connects a <see cref="ServiceLoop"/> to a cluster. The membership only tells where the other nodes are: the loop needs no majority,
/// and goes on while the process rejoins.
/// </summary>
internal sealed class ServiceHost : ProcessHost
{
    /// <summary>The longest message is the answer to a search for the ids of a whole request.</summary>
    private const int LongestVector = 1 << 25;

    private readonly ServiceLoop _loop;
    private readonly ConcurrentDictionary<int, PeerAddress> _addresses = [];
    private int[] _members = [];
    private int[] _present = [];
    private long _memberships;

    private ServiceHost(ServiceLoop loop, ReadOnlyMemory<byte> digest, HostOptions options)
        : base(options, options.Nodes, digest, LongestVector, IncarnationAfter(0, options), checkSeconds: 1)
    {
        (_loop, Checkpoints, Pacer) = (loop, loop.Checkpoints, new SteadyPacer(Clock));
        loop.Send = Send;
        loop.IsExcluded = node => Orders.Excluded.Contains(node);
        foreach (ServiceNode node in loop.Nodes)
            node.Screen = NewScreen();
        Wire.Received = Receive;
        _ = new ReportHandler(Wire, Report, Obey);
    }

    /// <summary>Told several times a second where the process stands, and the names of the members.</summary>
    public Action<IReadOnlyDictionary<string, double>, IReadOnlyList<string>> Measured { get; set; } = (_, _) => { };

    internal override Pacer Pacer { get; }

    /// <summary>Replicas may be more or fewer than this process was told at its start.</summary>
    internal override int AllNodes =>
        1 + Enumerable.Range(0, _loop.Topology.Nodes).Except(_loop.Status.Gone).Concat(_loop.Status.Present).Concat(OwnNodes).Max();

    private protected override bool IsReady => true;

    /// <summary>Starts the host. A port that is taken is an <see cref="InputException"/>.</summary>
    public static Task<ServiceHost> Start(ServiceLoop loop, ReadOnlyMemory<byte> digest, HostOptions options)
    {
        HostOptions own = options.For(loop.Topology.Nodes, options.Nodes.Count, unit: 1);
        own = own with { Unit = 1, Float32 = false, CheckpointFolder = null, TickMilliseconds = 250 };
        return Started(new ServiceHost(loop, digest, own));
    }

    /// <summary>Only an export asks for all rows, and only then do the weights travel in a report.</summary>
    internal override Task<ProcessReport> Report(Detail detail)
    {
        ServiceStatus status = _loop.Status;
        IEnumerable<NodeReport> nodes =
            from node in status.Nodes
            where !Orders.Excluded.Contains(node.Node)
            select detail == Detail.AllRows ? node with { Rows = _loop.Find(node.Node)!.Service.Point() } : node;
        bool hasStarted = _loop.Nodes[0].Stage > ServiceStage.Starting;
        ulong membership = hasStarted ? status.Present.Aggregate(1UL, (hash, node) => 1_000_003 * hash + 2 * (ulong)node) : 0;
        return Task.FromResult(
            Reported(membership, status.Present.Length, nodes) with
            {
                Epochs = _memberships,
                Dimension = _loop.Nodes[0].Service.Dimension,
                RowNames = ["x"],
                Measured = Measure(),
            }
        );
    }

    /// <summary>The figures of the whole service, by the names of columns. Counts of work are those of this process.</summary>
    private Dictionary<string, double> Measure()
    {
        ServiceStatus status = _loop.Status;
        return new()
        {
            ["time"] = Clock.Now,
            ["rounds"] = status.Rows / Math.Max(1, status.Present.Length),
            ["gradients"] = status.Rows,
            ["exchanges"] = status.Nodes.Sum(node => node.Exchanges),
            ["bytes"] = BytesSent,
            ["loss"] = status.SummedLoss / status.Rows,
        };
    }

    /// <summary>Tells the nodes who the members are, and what was ordered.</summary>
    public void FollowMembers(ICluster cluster)
    {
        Options.Member?.Watcher?.Invoke(cluster);
        Resume();
        Standing = "it waits for a neighbour's model";
        // Of two members with one node, the older is a life that has ended, unless it can still be reached.
        Member[] members = [.. cluster.State.Members.Where(member => member.Status is not MemberStatus.Down).Order(MemberRoles.ByAge)];
        Dictionary<int, PeerAddress> addresses = [];
        foreach (Member member in members.OrderBy(cluster.State.Unreachable.Contains))
        {
            Remember(member.Address);
            foreach (int node in RolesOf(member)?.Nodes ?? [])
                addresses.TryAdd(node, MemberRoles.LaneOf(member));
        }
        SetAddresses(addresses);
        foreach (ServiceNode node in _loop.Nodes)
            node.IsPaused = IsHeld;
        if (_loop.Status.Present is var present && !present.SequenceEqual(_present))
        {
            (_present, _memberships) = (present, _memberships + 1);
            Notice(NoticeKind.Membership, $"membership: {present.Length} of {AllNodes} nodes");
        }
        Measured(Measure(), [.. MemberRoles.Present(cluster).Select(member => AdmittedRolesOf(member)?.Process).OfType<string>()]);
    }

    private protected override void Try(RateOrder rates) =>
        throw InputException.At("order", "rates", "none: a service takes edge-rates only at its start");

    private protected override ClusterListener Populate(ICluster cluster) => new ServiceListener(this, cluster);

    private protected override void ReturnNodes() { }

    /// <summary>A node that is no member keeps its address for as long as it is heard from, since the membership may be forming anew.</summary>
    private void SetAddresses(Dictionary<int, PeerAddress> addresses)
    {
        foreach ((int node, PeerAddress address) in addresses)
            _addresses[node] = address;
        foreach (int node in _addresses.Keys.Except(addresses.Keys).Except(_loop.Status.Present))
            if (_addresses.TryRemove(node, out PeerAddress address) && !_addresses.Values.Contains(address))
                Wire.Forget(address);
        int[] members = [.. addresses.Keys.Except(Orders.Excluded).Order()];
        if (members.SequenceEqual(_members))
            return;
        _members = members;
        foreach (ServiceNode node in _loop.Nodes)
            node.SetMembers(members);
    }

    private PeerAddress? AddressOf(int node) =>
        _addresses.TryGetValue(node, out PeerAddress address) && address != Lane && !Orders.Excluded.Contains(node) ? address : null;

    /// <summary>The bytes travel as a vector, which may have any length.</summary>
    private void Send(int from, int to, ReadOnlySpan<byte> bytes)
    {
        if (AddressOf(to) is { } address && bytes.Length <= sizeof(double) * LongestVector)
            Wire.TrySend(address, new(EdgeMessageKind.Message, from, to, 0, 0, 0, 0, 0), MemoryMarshal.Cast<byte, double>(bytes));
    }

    private void Receive(PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if (header.Kind == EdgeMessageKind.Message && AddressOf(header.From) == from)
            _loop.Find(header.To)?.Receive(header.From, MemoryMarshal.AsBytes(vector));
    }

    /// <summary>A unit of a service's time is a second.</summary>
    private sealed class SteadyPacer(MethodClock clock) : Pacer(clock)
    {
        protected override double Period => 3600;

        protected override void Adapt() { }
    }
}

/// <summary>The listener of a <see cref="ServiceHost"/>. It also spreads the operator's orders.</summary>
internal sealed class ServiceListener : ClusterListener
{
    /// <summary>A member that has crashed counts as reachable for about five seconds. One with our node is a rival after so many beats.</summary>
    private const int BeatsOfRival = 40;

    private readonly ServiceHost _host;
    private readonly ControlReplicator _orders;
    private int _beatsWithRival;

    public ServiceListener(ServiceHost host, ICluster cluster)
        : base(host, cluster) => (_host, _orders) = (host, new(host, host, cluster));

    protected override void FollowMembers()
    {
        _orders.Beat();
        _host.FollowMembers(Cluster);
        IEnumerable<Member> older = MemberRoles.Present(Cluster).TakeWhile(member => member.Address != Cluster.SelfAddress);
        Member? rival = older.FirstOrDefault(member => _host.RolesOf(member)?.Nodes.Intersect(_host.OwnNodes).Any() == true);
        _beatsWithRival = rival is null ? 0 : _beatsWithRival + 1;
        if (_beatsWithRival > BeatsOfRival)
            _host.Fail(2, MemberRoles.Claimed(_host.Name, rival!));
    }

    protected override void HearNodes(string line, Address sender) => _orders.Heard(line, sender);
}
