using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Peers;

/// <summary>Finds a <see cref="PeerHost"/> its way into the cluster, and tells its node of the members.</summary>
internal sealed class PeerActor : UntypedActor, IWithTimers
{
    public static readonly TimeSpan Period = TimeSpan.FromMilliseconds(250);

    private const string Beat = "beat";

    private readonly PeerHost _host;
    private readonly Cluster _cluster;
    private readonly ClusterBootstrap _entrance;

    public PeerActor(PeerHost host)
    {
        _host = host;
        _cluster = Cluster.Get(Context.System);
        _entrance = new(host, _cluster, Context.System, Self);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.MemberRemoved));
        Timers.StartPeriodicTimer(Beat, Beat, TimeSpan.Zero, Period);
    }

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Beat:
                _entrance.Beat();
                Introduce();
                break;
            case string line:
                _entrance.Heard(line, Sender);
                break;
            case ClusterEvent.MemberRemoved { PreviousStatus: MemberStatus.Down } removed:
                _entrance.Expelled(removed.Member);
                break;
        }
    }

    /// <summary>A member that still joins counts too, since the cluster admits nobody while a dead member is not expelled yet.</summary>
    private void Introduce()
    {
        Member[] others =
        [
            .. _cluster
                .State.Members.Except(_cluster.State.Unreachable)
                .Where(member =>
                    member.UniqueAddress != _cluster.SelfUniqueAddress
                    && member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up
                ),
        ];
        foreach (Member member in others)
            _host.Remember(member.Address);
        string[] lanes = [.. others.Select(member => MemberRoles.Of(member)?.LaneOf(member).ToString()).OfType<string>()];
        bool isAdmitted = _cluster.SelfMember.Status == MemberStatus.Up;
        _host.Do(node =>
        {
            Array.ForEach(lanes, node.Meet);
            node.IsAdmitted = isAdmitted;
        });
    }
}
