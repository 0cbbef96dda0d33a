using System.Diagnostics;
using Akka.Actor;
using Gossip.Methods.Trust;
using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Nodes.Federated.Live;

/// <summary>Does local rounds of a process's clients, one after another, on threads where numeric work keeps no message waiting.</summary>
internal sealed class LocalRoundActor(Federation federation, LocalRound local) : UntypedActor
{
    protected override void OnReceive(object message)
    {
        RoundTask task = (RoundTask)message;
        long began = Stopwatch.GetTimestamp();
        try
        {
            Span<double> model = task.Slot.AsSpan(0, Core.Padding.Of(federation.Dimension));
            local.Run(task.Client, task.Round, task.Time, model, task.Slot.AsSpan(model.Length));
            // in real time, a liar sees no other update than its own
            if (federation.Method.Distrust?.Attack is { } attack && attack.Has(task.Client))
                attack.Tell(task.Slot.AsSpan(0, federation.Dimension), new HonestDifferences(federation.Dimension).Add(model), 0);
        }
        catch (Exception cause)
        {
            throw new WorkFailedException($"client {task.Client}: its local round failed", cause);
        }
        Sender.Tell(new RoundDone(task.Client, Stopwatch.GetElapsedTime(began).TotalSeconds), Self);
    }
}
