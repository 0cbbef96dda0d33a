using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Actors;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>One life of a process in Akka.Cluster, with an actor system of its own.</summary>
internal sealed class AkkaCluster(HostOptions options, MemberRoles roles, Switchboard board) : ICluster
{
    /// <summary>The name of the actor that other processes address.</summary>
    private const string ListenerName = "member";

    private static readonly TimeSpan s_retry = TimeSpan.FromMilliseconds(50);

    private readonly List<IActorRef> _actors = [];
    private volatile IActorRef _listener = ActorRefs.Nobody;
    private Action? _removed;

    /// <summary>How often the actors were stopped. Their names are free only a moment after they have ended.</summary>
    private int _generation;

    public ActorSystem System { get; } =
        ActorSystem.Create(
            ClusterConfig.SystemName,
            BootstrapSetup
                .Create()
                .WithConfig(ClusterConfig.Of(options, roles))
                .And(new SwitchboardTransport.Wiring(board))
                .And(new Supervision())
        );

    public UniqueAddress SelfUniqueAddress => Cluster.SelfUniqueAddress;

    public Member SelfMember => Cluster.SelfMember;

    public ClusterEvent.CurrentClusterState State => Cluster.State;

    private Akka.Cluster.Cluster Cluster => field ??= Akka.Cluster.Cluster.Get(System);

    public void Join(Address member)
    {
        if (member == Cluster.SelfAddress)
            Cluster.Join(member);
        else
            Cluster.JoinSeedNodes([member]);
    }

    public Task Leave() => Cluster.LeaveAsync();

    public void Expel(Address member) => Cluster.Down(member);

    public void Send(Address member, string line) =>
        System.ActorSelection(new RootActorPath(member) / "user" / ListenerName).Tell(line, _listener);

    public ICanTell Spawn(ActorPlan plan)
    {
        string dispatcher = plan.IsSmall ? ActorPlan.SharedThread : Akka.Dispatch.Dispatchers.DefaultDispatcherId;
        Props props = Props.Create(() => new GossipActor(plan, options.Wall)).WithDispatcher(dispatcher);
        _actors.Add(System.ActorOf(props, _generation == 0 ? plan.Name : $"{plan.Name}.{_generation}"));
        return _actors[^1];
    }

    public Task StopActors()
    {
        Task stopped = Task.WhenAll([.. _actors.Select(actor => actor.WatchAsync())]);
        _actors.ForEach(System.Stop);
        _actors.Clear();
        _generation++;
        return Task.WhenAny(stopped, System.WhenTerminated);
    }

    public void ReportTo(Action<ActorFailure> fail, Action<string> notice, Action removed)
    {
        Supervision.Of(System)!.ReportTo(fail, notice);
        // Akka keeps each callback for good, and with it the nodes of an earlier host.
        if (Interlocked.Exchange(ref _removed, removed) is null)
            Cluster.RegisterOnMemberRemoved(() => _removed());
    }

    /// <summary>After a handover, the actor's name is free a moment later than the earlier actor has ended.</summary>
    public async Task Follow(ClusterListener listener)
    {
        TimeProvider clock = options.Platform;
        for (long began = clock.GetTimestamp(); ; await Task.Delay(s_retry, clock).ConfigureAwait(false))
        {
            try
            {
                _listener = System.ActorOf(Props.Create(() => new ListeningActor(this, listener)), ListenerName);
                return;
            }
            catch (InvalidActorNameException) when (clock.GetElapsedTime(began) < Timeouts.ListenerHandover) { }
        }
    }

    public Task Unfollow() => _listener.GracefulStop(Timeouts.ListenerHandover);

    public void Post(Action action) => _listener.Tell(action, ActorRefs.NoSender);

    public Task Terminate() => System.Terminate();

    private sealed class ListeningActor(AkkaCluster life, ClusterListener listener) : UntypedActor, IWithTimers
    {
        public ITimerScheduler Timers { get; set; } = null!;

        protected override void PreStart()
        {
            // The first beat may come before the actor's maker has its reference.
            life._listener = Self;
            Type[] changes = [typeof(ClusterEvent.MemberUp), typeof(ClusterEvent.MemberRemoved), typeof(ClusterEvent.IReachabilityEvent)];
            life.Cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, changes);
            Timers.StartPeriodicTimer("beat", (Action)listener.Beat, TimeSpan.Zero, ClusterListener.Period);
        }

        protected override void PostStop() => life.Cluster.Unsubscribe(Self);

        protected override void OnReceive(object message)
        {
            switch (message)
            {
                case Action action:
                    action();
                    break;
                case string line:
                    listener.Hear(line, Sender.Path.Address, answer => Sender.Tell(answer, Self));
                    break;
                case ClusterEvent.MemberUp or ClusterEvent.MemberRemoved or ClusterEvent.IReachabilityEvent:
                    listener.Change();
                    break;
            }
        }
    }
}
