namespace Gossip.Nodes.Engines.Events;

/// <summary>One slice of virtual time, sent to every shard's actor; complete when all of them have run it.</summary>
internal sealed class Slice(double until, int shards)
{
    private readonly TaskCompletionSource _done = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _left = shards;
    private long _gradients, _exchanges;

    /// <summary>Events earlier than this are to be run.</summary>
    public double Until { get; } = until;

    /// <summary>Ends when every shard is through, or with the first failure.</summary>
    public Task Completion => _done.Task;

    /// <summary>The gradients since the start of the run, of the shards that are through.</summary>
    public long Gradients => Volatile.Read(ref _gradients);

    /// <summary>The exchanges since the start of the run, of the shards that are through.</summary>
    public long Exchanges => Volatile.Read(ref _exchanges);

    /// <summary>One shard is through. Its counts are added now, while they are in the processor's cache.</summary>
    public void Done(Shard shard)
    {
        Interlocked.Add(ref _gradients, shard.Gradients);
        Interlocked.Add(ref _exchanges, shard.Exchanges);
        Done();
    }

    /// <summary>One actor is through.</summary>
    public void Done()
    {
        if (Interlocked.Decrement(ref _left) == 0) _done.TrySetResult();
    }

    /// <summary>One shard has failed.</summary>
    public void Fail(Exception cause) => _done.TrySetException(cause);
}
