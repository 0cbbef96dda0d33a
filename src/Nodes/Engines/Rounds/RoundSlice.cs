using Akka.Actor;

namespace Gossip.Nodes.Engines.Rounds;

/// <summary>Some rounds that actors run together: whoever is the last to end a part lets all begin the next.</summary>
internal sealed class RoundSlice(RoundEngine engine, IActorRef[] actors)
{
    private readonly TaskCompletionSource _done = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _left;

    /// <summary>Ends with the last part of all, or with the first failure.</summary>
    public Task Completion => _done.Task;

    /// <summary>Lets all actors run the part that the engine stands at.</summary>
    public void Begin()
    {
        _left = actors.Length;
        foreach (IActorRef actor in actors) actor.Tell(this, ActorRefs.NoSender);
    }

    /// <summary>One actor has run its share of a part.</summary>
    public void Done()
    {
        if (Interlocked.Decrement(ref _left) > 0) return;
        if (engine.Next()) Begin();
        else _done.TrySetResult();
    }

    /// <summary>One actor has failed.</summary>
    public void Fail(Exception cause) => _done.TrySetException(cause);
}
