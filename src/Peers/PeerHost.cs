using System.Globalization;
using System.Runtime.InteropServices;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Peers;

/// <summary>
/// The process of some <see cref="PeerNode"/>s. Akka.Cluster admits it and tells it of the other members, and the transport carries its
/// messages. A process that the cluster gives up trains on, and joins again. Its first peer has the address of its lane, and each further
/// one adds its number, as in <c>10.0.0.1:4053#1</c>.
/// </summary>
internal sealed class PeerHost : ClusterHost
{
    private readonly Lock _gate = new();
    private readonly long _began;
    private readonly PeerNode[] _nodes;
    private readonly ITimer _beats;
    private readonly bool _hasExperiment;

    /// <summary>The messages between its own peers. They wait until the sender's call has returned.</summary>
    private readonly Queue<Action> _local = [];

    private PeerHost(
        HostOptions options,
        IReadOnlyList<(PeerSettings Settings, IPeerDriver Driver)> peers,
        Fragments fragments,
        ReadOnlyMemory<byte> digest
    )
        : base(options, [], digest, Fragments.Longest / 2, IncarnationAfter(0, options), waitingBytes: peers.Count * CodesOfAll(fragments))
    {
        AllNodes = peers[0].Settings.Peers;
        _hasExperiment = peers[0].Settings.HasExperiment;
        _nodes =
        [
            .. peers.Select((peer, k) => new PeerNode(AddressOf(Lane, k), peer.Settings, fragments, peer.Driver, new Links(this, k))),
        ];
        _began = Platform.GetTimestamp();
        Wire.Received = Receive;
        _ = new ReportHandler(Wire, Report, Obey);
        _beats = Platform.CreateTimer(_ => DoAll(node => node.Beat()), null, TimeSpan.Zero, ClusterListener.Period);
    }

    /// <summary>Whether its first loop has taken a step.</summary>
    public bool HasStepped => _nodes[0].Steps > 0;

    /// <inheritdoc cref="ProcessReport.Measured"/>
    public IReadOnlyDictionary<string, double>? Measured { get; set; }

    internal override int AllNodes { get; }

    /// <summary>Starts peers of the models with this digest. A port that is taken is an <see cref="InputException"/>.</summary>
    public static Task<PeerHost> Start(
        HostOptions options,
        IReadOnlyList<(PeerSettings Settings, IPeerDriver Driver)> peers,
        Fragments fragments,
        ReadOnlyMemory<byte> digest
    ) => Started(new PeerHost(options, peers, fragments, digest));

    /// <summary>The lane of a peer's process.</summary>
    public static PeerAddress LaneOf(string address) => PeerAddress.Parse(address.Split('#')[0], "a peer");

    /// <summary>Calls the node of a peer, one thread at a time.</summary>
    public void Do(Action<PeerNode> call, int peer = 0)
    {
        lock (_gate)
        {
            call(NodeNow(peer));
            DeliverLocal();
        }
    }

    public void DoAll(Action<PeerNode> call)
    {
        for (int peer = 0; peer < _nodes.Length; peer++)
            Do(call, peer);
    }

    /// <summary>The answer of a peer's node.</summary>
    public T Ask<T>(Func<PeerNode, T> question, int peer = 0)
    {
        T answer = default!;
        Do(node => answer = question(node), peer);
        return answer;
    }

    /// <summary>Where a peer stands.</summary>
    public PeerProgress Progress(int peer = 0) => Ask(node => PeerProgress.Of(node, BytesSent / _nodes.Length), peer);

    /// <summary>Tells its peers of each other, and of the lanes of the other members.</summary>
    public void See(IEnumerable<PeerAddress> lanes, bool isAdmitted)
    {
        string[] own = [.. _nodes.Select((_, k) => AddressOf(Lane, k))];
        string[] all = [.. own, .. lanes.Select(lane => AddressOf(lane, 0))];
        lock (_gate)
        {
            for (int k = 0; k < own.Length; k++)
            {
                PeerNode node = NodeNow(k);
                node.Address = own[k];
                foreach (string other in all.Where(address => address != own[k]))
                    node.Meet(other);
                node.IsAdmitted = isAdmitted;
            }
        }
    }

    internal override Task<ProcessReport> Report(Detail detail)
    {
        ProcessReport report = new(Name, Environment.ProcessId, 0, 0, "", 0, 0, double.NaN, BytesSent, Others(), [])
        {
            Lane = Lane,
            Run = Options.Run,
            Measured = Measured,
        };
        return Task.FromResult(PeerProgress.Describe(report, [.. _nodes.Select((_, k) => Progress(k))], AllNodes));
    }

    /// <summary>A user's own loop has no experiment file, so another digest means another model.</summary>
    private protected override string Difference(string digest) =>
        _hasExperiment ? base.Difference(digest) : "has another model; all peers need the same names, shapes and frozen weights";

    private protected override ClusterListener Populate(ICluster cluster) => new PeerListener(this, cluster);

    private protected override Task Finish()
    {
        DoAll(node => node.Leave());
        return Task.CompletedTask;
    }

    private protected override void DisposeClocks() => _beats.Dispose();

    /// <summary>On a fast link, one step can send the codes of all fragments to one partner.</summary>
    private static long CodesOfAll(Fragments fragments) => (long)fragments.Count * GridCode.Bytes(Fragments.Longest);

    private static string AddressOf(PeerAddress lane, long peer) => peer == 0 ? lane.ToString() : $"{lane}#{peer}";

    private static int NumberOf(string address) =>
        address.Split('#') is [_, var number] ? int.Parse(number, CultureInfo.InvariantCulture) : 0;

    private PeerNode NodeNow(int peer)
    {
        _nodes[peer].Now = Platform.GetElapsedTime(_began).TotalSeconds;
        return _nodes[peer];
    }

    private void DeliverLocal()
    {
        while (_local.TryDequeue(out Action? deliver))
            deliver();
    }

    private bool TrySend(int from, string to, PeerMessage message, ReadOnlySpan<byte> bytes)
    {
        (PeerAddress lane, int peer) = (LaneOf(to), NumberOf(to));
        if (lane != Lane)
        {
            EdgeHeader header = new(
                EdgeMessageKind.Message,
                message.Fragment,
                peer,
                (ulong)from,
                (ulong)message.Kind,
                message.Id,
                message.Clock,
                0
            );
            return Wire.TrySend(lane, header, MemoryMarshal.Cast<byte, double>(bytes));
        }
        if (peer >= _nodes.Length)
            return false;
        byte[] copy = bytes.ToArray();
        _local.Enqueue(() => NodeNow(peer).Receive(AddressOf(lane, from), message, copy));
        return true;
    }

    private void Receive(PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if ((uint)header.To >= _nodes.Length)
            return;
        PeerMessage message = new((PeerMessageKind)header.Era, header.From, header.Sequence, header.Time);
        string sender = AddressOf(from, (int)header.Epoch);
        lock (_gate)
        {
            // The cluster names only the first peer of each process. Its further peers hear of the others' further peers here.
            for (int k = 0; message.Kind == PeerMessageKind.Hello && k < _nodes.Length; k++)
                NodeNow(k).Meet(sender);
            NodeNow(header.To).Receive(sender, message, MemoryMarshal.AsBytes(vector));
            DeliverLocal();
        }
    }

    private void Obey(OperatorCommand order) =>
        throw (
            _hasExperiment
                ? InputException.At(order.Word, "a pool of peers", "a run with clocks; SIGTERM makes a member save its model and leave")
                : InputException.At(
                    order.Word,
                    "peers with their own training loops",
                    "a run of an experiment file; a loop ends by itself, or by Ctrl-C"
                )
        );

    /// <summary>The links of one of its peers.</summary>
    private sealed class Links(PeerHost host, int peer) : IPeerLinks
    {
        public long Payload { get; private set; }

        public bool TrySend(string to, in PeerMessage message, ReadOnlySpan<byte> bytes)
        {
            bool isSent = host.TrySend(peer, to, message, bytes);
            Payload += isSent && message.Kind is not (PeerMessageKind.Hello or PeerMessageKind.Steps) ? bytes.Length : 0;
            return isSent;
        }

        public long BytesFrom(string from) => host.Wire.Peers.FirstOrDefault(each => each.Peer == LaneOf(from)).BytesReceived;
    }
}

/// <summary>Finds a <see cref="PeerHost"/> its way into the cluster, and tells its node of the members.</summary>
internal sealed class PeerListener(PeerHost host, ICluster cluster) : ClusterListener(host, cluster)
{
    /// <summary>A member that still joins counts too, since the cluster admits nobody while a dead member is not expelled yet.</summary>
    protected override void FollowMembers()
    {
        Member[] others =
        [
            .. Cluster
                .State.Members.Except(Cluster.State.Unreachable)
                .Where(member =>
                    member.UniqueAddress != Cluster.SelfUniqueAddress
                    && member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up
                ),
        ];
        foreach (Member member in others)
            host.Remember(member.Address);
        bool isAdmitted = Cluster.SelfMember.Status == MemberStatus.Up;
        // A dead member holds up all admissions, so an admitted peer's namesake is alive, and no earlier start of the peer itself.
        if (isAdmitted && others.FirstOrDefault(IsOlderNamesake) is { } namesake)
            host.Fail(2, $"name: found '{host.Name}', which the peer at {MemberRoles.LaneOf(namesake)} has too, expected another name");
        host.See(others.Select(member => MemberRoles.LaneOf(member)), isAdmitted);
    }

    private bool IsOlderNamesake(Member member) =>
        member.Status == MemberStatus.Up && MemberRoles.Of(member)?.Process == host.Name && member.IsOlderThan(Cluster.SelfMember);
}
