using System.Diagnostics;
using Akka.Actor;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;

namespace Gossip.Nodes.Live;

/// <summary>
/// Takes a node's gradients, on threads where numeric work cannot keep messages waiting. A speed below one makes it take
/// as many times longer.
/// </summary>
internal sealed class GradientActor(int node, double speed) : UntypedActor
{
    protected override void OnReceive(object message)
    {
        long began = Stopwatch.GetTimestamp();
        GradientTask task = (GradientTask)message;
        try
        {
            task.Run();
        }
        catch (Exception cause)
        {
            throw new WorkFailedException($"node {node}: its gradient failed", cause);
        }
        double seconds = Stopwatch.GetElapsedTime(began).TotalSeconds;
        if (speed < 1)
            FineSleep.For(seconds / speed - seconds);
        Sender.Tell(new GradientDone(seconds / task.Steps / Math.Min(1, speed)), Self);
    }
}
