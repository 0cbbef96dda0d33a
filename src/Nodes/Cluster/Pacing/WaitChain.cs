using Gossip.Nodes.Cluster.Node;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Pacing;

internal enum WaitKind
{
    /// <summary>Nothing is wrong: a node goes on, or keeps to a limit of its speed.</summary>
    None,

    /// <summary>A node's gradient is late.</summary>
    Gradient,

    /// <summary>Nothing comes from a node's peer.</summary>
    Link,

    /// <summary>A node's process is paused.</summary>
    Pause,
}

/// <summary>The root of a wait, at a node. In a header, the kind is the era, and the two nodes are the halves of the sequence.</summary>
internal readonly record struct WaitCause(WaitKind Kind, int Node, int Peer = 0)
{
    public static WaitCause Of(in EdgeHeader header) => new((WaitKind)header.Era, (int)(header.Sequence >> 32), (int)header.Sequence);

    public EdgeHeader ToHeader(int from, int to) =>
        new(EdgeMessageKind.Waiting, from, to, 0, (ulong)Kind, (long)Node << 32 | (uint)Peer, 0, 0);
}

/// <summary>
/// Finds the root of a node's wait. Each node tells the neighbours that wait for it what it waits for itself, so the cause travels along the
/// chain. A node that hears nothing from its peer names the link between them. Times are in seconds of the wall clock.
/// </summary>
internal sealed class WaitChain(LiveNode node)
{
    /// <summary>Shorter waits are not worth a message. The cause of a longer one is told when it changes, and again after so long.</summary>
    public const double Pause = 0.5;

    /// <summary>A cause that has been heard holds so long.</summary>
    private const double Lasts = 2;

    private readonly Dictionary<int, (WaitCause Cause, double At)> _heard = [];
    private (WaitCause Cause, double At) _told;
    private (ulong Era, double Time, double At) _moved;

    public void Hear(in EdgeHeader header, double now)
    {
        WaitCause cause = WaitCause.Of(header);
        if (Math.Max((uint)cause.Node, (uint)cause.Peer) < node.Epoch.Incarnations.Length)
            _heard[header.From] = (cause, now);
    }

    /// <summary>Passes the node's cause on, and returns it with the seconds of the wait; null where the node does not wait.</summary>
    /// <param name="own">What holds the node itself, apart from its neighbours.</param>
    /// <param name="now">Seconds of the wall clock.</param>
    public (WaitCause Cause, double Seconds)? PassOn(WaitKind own, double now)
    {
        WaitCause cause = own == WaitKind.None && node.Awaited is { } peer ? CauseBehind(peer, now) : new(own, node.Id);
        bool hasMoved = node.Era != _moved.Era || node.Time != _moved.Time;
        if (hasMoved || own == WaitKind.Pause || (own == WaitKind.None && node.Awaited is null))
            _moved = (node.Era, node.Time, now);
        bool isLong = now >= _moved.At + Pause;
        if (now >= _told.At + Pause || (isLong && cause != _told.Cause))
        {
            _told = (isLong || own == WaitKind.Pause ? cause : default, now);
            foreach (Link link in node.Links.Where(link => link.IsAwaited || node.IsStarting))
                node.Post.Send(_told.Cause.ToHeader(node.Id, link.Peer), []);
        }
        return isLong && cause.Kind != WaitKind.None ? (cause, now - _moved.At) : null;
    }

    private WaitCause CauseBehind(int peer, double now) =>
        _heard.TryGetValue(peer, out (WaitCause Cause, double At) heard) && now < heard.At + Lasts
            ? heard.Cause
            : new(WaitKind.Link, node.Id, peer);
}
