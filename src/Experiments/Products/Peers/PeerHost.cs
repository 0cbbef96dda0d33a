using System.Runtime.InteropServices;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Experiments.Products.Peers;

/// <summary>
/// The process of a <see cref="PeerNode"/>. Akka.Cluster admits it and tells it of the other members, and the transport carries its messages.
/// A peer that the cluster gives up trains on, and joins again.
/// </summary>
internal sealed class PeerHost : ClusterHost, IPeerLinks
{
    private readonly Lock _gate = new();
    private readonly long _began;
    private readonly PeerNode _node;
    private readonly PeerSettings _settings;
    private readonly ITimer _beats;

    private PeerHost(HostOptions options, PeerSettings settings, Fragments fragments, ReadOnlyMemory<byte> digest, IPeerDriver driver)
        : base(options, [], digest, Fragments.Longest / 2, IncarnationAfter(0, options), waitingBytes: CodesOfAll(fragments))
    {
        (_settings, _node) = (settings, new(Lane.ToString(), settings, fragments, driver, this));
        _began = Platform.GetTimestamp();
        Wire.Received = Receive;
        _ = new ReportHandler(Wire, Report, Stop, Obey);
        _beats = Platform.CreateTimer(_ => Do(node => node.Beat()), null, TimeSpan.Zero, ClusterListener.Period);
    }

    internal override int AllNodes => _settings.Peers;

    /// <summary>Starts a peer of the models with this digest. A port that is taken is an <see cref="InputException"/>.</summary>
    public static Task<PeerHost> Start(
        HostOptions options,
        PeerSettings settings,
        Fragments fragments,
        ReadOnlyMemory<byte> digest,
        IPeerDriver driver
    ) => Started(new PeerHost(options, settings, fragments, digest, driver));

    /// <summary>Calls the node, one thread at a time.</summary>
    public void Do(Action<PeerNode> call)
    {
        lock (_gate)
            call(NodeNow());
    }

    /// <summary>Where the peer stands.</summary>
    public PeerProgress Progress()
    {
        lock (_gate)
            return PeerProgress.Of(_node, BytesSent);
    }

    bool IPeerLinks.TrySend(string to, in PeerMessage message, ReadOnlySpan<byte> bytes)
    {
        EdgeHeader header = new(EdgeMessageKind.Message, message.Fragment, 0, 0, (ulong)message.Kind, message.Id, message.Clock, 0);
        return Wire.TrySend(PeerAddress.Parse(to, "a peer"), header, MemoryMarshal.Cast<byte, double>(bytes));
    }

    long IPeerLinks.BytesFrom(string from) =>
        Wire.Peers.FirstOrDefault(each => each.Peer == PeerAddress.Parse(from, "a peer")).BytesReceived;

    internal override Task<ProcessReport> Report(Detail detail)
    {
        ProcessReport report = new(Name, Environment.ProcessId, 0, 0, "", 0, 0, double.NaN, BytesSent, Others(), []) { Lane = Lane };
        return Task.FromResult(PeerProgress.Describe(report, [Progress()], _settings.Peers));
    }

    /// <summary>Peers have no experiment file, so another digest means another model.</summary>
    private protected override string Difference(string digest) =>
        "has another model; all peers need the same names, shapes and frozen weights";

    private protected override ClusterListener Populate(ICluster cluster) => new PeerListener(this, cluster);

    private protected override Task Finish()
    {
        Do(node => node.Leave());
        return Task.CompletedTask;
    }

    private protected override void DisposeClocks() => _beats.Dispose();

    /// <summary>On a fast link, one step can send the codes of all fragments to one partner.</summary>
    private static long CodesOfAll(Fragments fragments) => (long)fragments.Count * GridCode.Bytes(Fragments.Longest);

    private PeerNode NodeNow()
    {
        _node.Now = Platform.GetElapsedTime(_began).TotalSeconds;
        return _node;
    }

    private void Receive(PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        PeerMessage message = new((PeerMessageKind)header.Era, header.From, header.Sequence, header.Time);
        lock (_gate)
            NodeNow().Receive(from.ToString(), message, MemoryMarshal.AsBytes(vector));
    }

    private void Obey(OperatorCommand order) =>
        throw InputException.At(
            order.Word,
            "peers with their own training loops",
            "a run of an experiment file; a loop ends by itself, or by Ctrl-C"
        );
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
        string[] lanes = [.. others.Select(member => MemberRoles.LaneOf(member).ToString())];
        bool isAdmitted = Cluster.SelfMember.Status == MemberStatus.Up;
        // A dead member holds up all admissions, so an admitted peer's namesake is alive, and no earlier start of the peer itself.
        if (isAdmitted && others.FirstOrDefault(IsOlderNamesake) is { } namesake)
            host.Fail(2, $"name: found '{host.Name}', which the peer at {MemberRoles.LaneOf(namesake)} has too, expected another name");
        host.Do(node =>
        {
            node.Address = host.Lane.ToString();
            Array.ForEach(lanes, node.Meet);
            node.IsAdmitted = isAdmitted;
        });
    }

    private bool IsOlderNamesake(Member member) =>
        member.Status == MemberStatus.Up && MemberRoles.Of(member)?.Process == host.Name && member.IsOlderThan(Cluster.SelfMember);
}
