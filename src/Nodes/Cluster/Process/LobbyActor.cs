using Akka.Actor;
using Akka.Cluster;

namespace Gossip.Nodes.Live;

/// <summary>The eye of a <see cref="LobbyHost"/> on the cluster: finds the way in, and tells the study who is there.</summary>
internal sealed class LobbyActor : UntypedActor, IWithTimers
{
    private const string Beat = "beat";

    private static readonly TimeSpan s_period = TimeSpan.FromMilliseconds(250);

    private readonly LobbyHost _host;
    private readonly Cluster _cluster;
    private readonly ClusterBootstrap _entrance;

    public LobbyActor(LobbyHost host)
    {
        _host = host;
        _cluster = Cluster.Get(Context.System);
        _entrance = new(host, _cluster, Context.System, Self);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.MemberRemoved));
        Timers.StartPeriodicTimer(Beat, Beat, TimeSpan.Zero, s_period);
    }

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Beat:
                _entrance.Beat();
                Look();
                break;
            // Members that train already also send orders and timings, which concern nodes only.
            case string line when line == DiscoveryResponse.Question || JoinProbe.Parse(line, out _) is not null:
                _entrance.Heard(line, Sender);
                break;
            case ClusterEvent.MemberRemoved { PreviousStatus: MemberStatus.Down } removed:
                _entrance.Expelled(removed.Member);
                break;
        }
    }

    private void Look()
    {
        _host.Options.Site!.Watcher?.Invoke(_cluster);
        Member self = _cluster.SelfMember;
        if (self.Status != MemberStatus.Up)
            return;
        foreach (Member member in MemberRoles.Present(_cluster))
        {
            _host.Remember(member.Address);
            if (!member.IsOlderThan(self) || MemberRoles.Of(member) is not { } roles)
                continue;
            if (roles.Name == _host.Name)
                _host.Fail(
                    2,
                    $"--name: found '{_host.Name}', which the process at {member.Address.Host} has too; give each site its own name"
                );
            else if (roles.Layout is null && roles.Nodes.Intersect(_host.OwnNodes).Any())
                _host.Fail(2, MemberRoles.Claimed(_host.Name, member));
        }
    }
}
