using Akka.Actor;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>The actor of a process without nodes. It finds the way into the cluster, and looks at the members several times a second.</summary>
internal abstract class EntranceActor : UntypedActor, IWithTimers
{
    public static readonly TimeSpan Period = TimeSpan.FromMilliseconds(250);

    private const string Beat = "beat";

    private readonly ClusterBootstrap _entrance;

    protected EntranceActor(ClusterHost host) => _entrance = new(host, Cluster, Context.System, Self);

    public ITimerScheduler Timers { get; set; } = null!;

    protected Akka.Cluster.Cluster Cluster { get; } = Akka.Cluster.Cluster.Get(Context.System);

    /// <summary>Acts on the members as they are now.</summary>
    protected abstract void FollowMembers();

    protected override void PreStart() => Timers.StartPeriodicTimer(Beat, Beat, TimeSpan.Zero, Period);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Beat:
                _entrance.Beat();
                FollowMembers();
                break;
            // Members that train already also send orders and timings, which concern nodes only.
            case string line when line.StartsWith("gossip-", StringComparison.Ordinal):
                _entrance.Heard(line, Sender);
                break;
        }
    }
}
