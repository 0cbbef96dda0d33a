using Akka.Actor;

namespace Gossip.Nodes.Engines.Rounds;

/// <summary>Runs the parts of rounds for its own nodes.</summary>
internal sealed class RoundActor(RoundWorker worker) : UntypedActor
{
    protected override void OnReceive(object message)
    {
        RoundSlice slice = (RoundSlice)message;
        try
        {
            worker.Run();
        }
#pragma warning disable CA1031 // whatever an objective throws belongs to the caller of the run
        catch (Exception cause)
#pragma warning restore CA1031
        {
            slice.Fail(cause);
            return;
        }
        slice.Done();
    }
}
