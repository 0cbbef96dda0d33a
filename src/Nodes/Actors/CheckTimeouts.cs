using Akka.Actor;

namespace Gossip.Nodes.Actors;

/// <summary>
/// Tells a node to look whether a message is overdue. One at most is in the node's mailbox, and how long it has
/// been there says how long that mailbox is, even before it is taken out.
/// </summary>
internal sealed class CheckTimeouts(ICanTell node, TimeProvider wall)
{
    private long _sentAt;

    public ICanTell Node => node;

    /// <summary>How long it has been in the mailbox, in seconds.</summary>
    public double Waiting => Volatile.Read(ref _sentAt) is var sent and not 0 ? wall.GetElapsedTime(sent).TotalSeconds : 0;

    /// <summary>Puts it into the mailbox, unless it is still there.</summary>
    public void Send()
    {
        if (Interlocked.CompareExchange(ref _sentAt, wall.GetTimestamp(), 0) == 0) node.Tell(this, ActorRefs.NoSender);
    }

    /// <summary>Out of the mailbox, after so many seconds.</summary>
    public double Take()
    {
        double waited = Waiting;
        Volatile.Write(ref _sentAt, 0);
        return waited;
    }
}
