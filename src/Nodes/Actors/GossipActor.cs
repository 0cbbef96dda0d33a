using Akka.Actor;

namespace Gossip.Nodes.Actors;

/// <summary>
/// The gossip actor of every method in real time. It holds the models, and its <see cref="NodeBehaviour"/> says what each message does to
/// them. Its children are <see cref="GradientActor"/>s, so gossip goes on while they compute.
/// </summary>
internal sealed class GossipActor : UntypedActor
{
    private readonly NodeBehaviour _behaviour;

    public GossipActor(ActorPlan plan, TimeProvider wall)
    {
        Props worker = Props.Create(() => new GradientActor(wall)).WithDispatcher(plan.WorkDispatcher);
        IActorRef[] children = [.. Enumerable.Range(0, plan.Workers).Select(number => Context.ActorOf(worker, $"worker-{number}"))];
        IActorRef self = Self;
        _behaviour = plan.Behave(work => children[work.Node % children.Length].Tell(work, self));
    }

    protected override SupervisorStrategy SupervisorStrategy() => Supervision.Escalating;

    protected override void OnReceive(object message) => _behaviour.Receive(message);
}

/// <summary>What a host says of one <see cref="GossipActor"/> that is to be started.</summary>
/// <param name="Name">Its name among the actors.</param>
/// <param name="Nodes">The nodes whose messages it takes.</param>
/// <param name="Inbox">Limits these messages.</param>
/// <param name="Behave">Makes its behaviour, given the function by which that hands work to the children.</param>
/// <param name="Workers">The number of its children. A node's work always goes to the same one.</param>
internal sealed record ActorPlan(
    string Name,
    IReadOnlyList<int> Nodes,
    Inbox Inbox,
    Func<Action<Work>, NodeBehaviour> Behave,
    int Workers = 1
)
{
    /// <summary>The dispatcher with one thread, for actors whose messages cost less than waking another thread would.</summary>
    public const string SharedThread = "nodes";

    /// <summary>Whether its model is so small that it runs on the <see cref="SharedThread"/>.</summary>
    public bool IsSmall { get; init; }

    /// <summary>Whether its children run there too, because their work takes microseconds and cannot block.</summary>
    public bool HasLightWork { get; init; }

    /// <summary>Whether their work mostly waits, so that two threads share each processor.</summary>
    public bool HasWaitingWork { get; init; }

    public string WorkDispatcher =>
        HasLightWork ? SharedThread
        : HasWaitingWork ? "waiting-gradients"
        : "gradients";
}
