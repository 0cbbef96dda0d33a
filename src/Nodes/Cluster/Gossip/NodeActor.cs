using Akka.Actor;
using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Nodes.Live;

/// <summary>
/// The gossip actor of a live node: ticks, messages and epochs come as messages to it, and its gradients are taken by a child
/// on a dispatcher of its own, one at a time, so that gossip goes on beside them. <see cref="PacedNode"/> says what each message does.
/// </summary>
internal sealed class NodeActor : UntypedActor
{
    private readonly PacedNode _node;

    public NodeActor(LiveNode node, NodeEnvironment around)
    {
        Props gradients = Props.Create(() => new GradientActor(node.Id, around.Speed)).WithDispatcher("gradients");
        (IActorRef worker, IActorRef self) = (Context.ActorOf(gradients, "gradients"), Self);
        _node = new(node, around, task => worker.Tell(task, self));
    }

    protected override SupervisorStrategy SupervisorStrategy() => Supervision.Escalating;

    protected override void OnReceive(object message) => _node.Receive(message);
}
