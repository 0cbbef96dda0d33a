using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Virtual;

/// <summary>
/// The eye on the cluster of a process of a run in virtual time: finds the way in, waits until every node is there, and from
/// then on takes the loss of any process that owns nodes for the end of the run.
/// </summary>
internal sealed class VirtualMember : UntypedActor, IWithTimers
{
    private static readonly TimeSpan Beat = TimeSpan.FromMilliseconds(250);
    private readonly VirtualHost _host;
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ClusterBootstrap _entrance;
    private ImmutableArray<Member> _owners = [];
    private int _beatsWithRival;

    public VirtualMember(VirtualHost host)
    {
        _host = host;
        _entrance = new(host, _cluster, Context.System, Self);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.MemberRemoved));
        Timers.StartPeriodicTimer("beat", "beat", TimeSpan.Zero, Beat);
    }

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case "beat":
                _entrance.Beat();
                if (_owners.IsEmpty) Gather();
                break;
            case string line:
                _entrance.Heard(line, Sender);
                break;
            case ClusterEvent.MemberRemoved removed when _owners.Any(owner => owner.UniqueAddress == removed.Member.UniqueAddress):
                _host.Lose(removed.Member);
                break;
        }
    }

    private void Gather()
    {
        if (_cluster.SelfMember.Status != MemberStatus.Up) return;
        Member?[] owners = MemberRoles.Owners(_cluster.State.Members, _host.Definition.Nodes);
        if (_host.Options.Nodes.Select(node => owners[node]).FirstOrDefault(owner => owner is not null && owner.UniqueAddress != _cluster.SelfUniqueAddress) is { } rival)
        {
            // one that was killed and has come back elsewhere is its own rival until the cluster has let its former life go
            if (++_beatsWithRival > 60) _host.Fail(2, MemberRoles.Claimed(_host.Options.Name, rival));
            return;
        }
        int[] missing = [.. Enumerable.Range(0, owners.Length).Where(i => owners[i] is null)];
        if (missing.Length > 0)
        {
            _host.Wait(MemberRoles.WaitingFor(missing));
            return;
        }
        if (_cluster.State.Unreachable.Count > 0) return;
        _owners = [.. owners.OfType<Member>()];
        _host.Begin(_owners);
    }
}
