using System.Diagnostics;
using Akka.Actor;
using Gossip.Methods.Trust;

namespace Gossip.Nodes.Federated.Live;

/// <summary>Does local rounds of a process's clients, one after another, on threads where numeric work keeps no message waiting.</summary>
internal sealed class LocalRoundActor(Federation federation, LocalRound local) : UntypedActor
{
    private readonly Dictionary<int, double[]> _kept = [];

    protected override void OnReceive(object message)
    {
        RoundTask task = (RoundTask)message;
        long began = Stopwatch.GetTimestamp();
        Exception? failure = null;
        try
        {
            local.Run(task.Client, task.Round, task.Time, task.Slot, Kept(task));
            // in real time, a liar sees no other update than its own
            if (federation.Method.Distrust?.Attack is { } attack && attack.Has(task.Client))
                attack.Tell(task.Slot.AsSpan(0, federation.Dimension), new HonestDifferences(federation.Dimension).Add(task.Slot), 0);
        }
#pragma warning disable CA1031 // whatever an objective throws is the process's to tell
        catch (Exception cause)
#pragma warning restore CA1031
        {
            failure = cause;
        }
        Sender.Tell(new RoundDone(task.Client, Stopwatch.GetElapsedTime(began).TotalSeconds, failure), Self);
    }

    /// <summary>A client's rounds are always done by the same actor, which holds what the client keeps.</summary>
    private double[] Kept(RoundTask task)
    {
        if (!_kept.TryGetValue(task.Client, out double[]? kept)) _kept[task.Client] = kept = new double[federation.Method.Local.MemoryLength(task.Slot.Length)];
        return kept;
    }
}
