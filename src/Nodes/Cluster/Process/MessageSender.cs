using System.Collections.Immutable;
using Akka.Actor;
using Gossip.Core.Messages;
using Gossip.Methods.Messages;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Node;
using Gossip.Wire;
using Inbox = Gossip.Nodes.Actors.Inbox;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>Carries messages of this process's nodes: to each other by reference, to other processes on the lane.</summary>
internal sealed class MessageSender(Transport lane, bool rounds) : IMessageSender
{
    private ImmutableArray<PeerAddress?> _lanes = [];
    private ImmutableDictionary<int, (ICanTell Node, Inbox Inbox)> _own = ImmutableDictionary<int, (ICanTell, Inbox)>.Empty;

    /// <summary>Says where the other nodes are.</summary>
    public void Know(ImmutableArray<PeerAddress?> lanes) => ImmutableInterlocked.InterlockedExchange(ref _lanes, lanes);

    /// <summary>Says which nodes are here.</summary>
    public void Know(ImmutableDictionary<int, (ICanTell Node, Inbox Inbox)> own) => Volatile.Write(ref _own, own);

    public bool IsSingle => rounds;

    public void Send(in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if (!Deliver(header, vector) && LaneOf(header.To) is { } address) lane.TrySend(address, header, vector);
    }

    public void Share(in EdgeHeader header, MessageBuffer numbers)
    {
        if (!Deliver(header, numbers) && LaneOf(header.To) is { } address) lane.TrySendBuffer(address, header, numbers);
    }

    public void Round(Span<double> vector)
    {
        if (rounds) SinglePrecision.Round(vector);
    }

    /// <summary>Hands a message to its node, where that is here; true even where its mailbox is full and it is dropped.</summary>
    public bool Deliver(in EdgeHeader header, MessageBuffer numbers)
    {
        if (!Volatile.Read(ref _own).TryGetValue(header.To, out (ICanTell Node, Inbox Inbox) place)) return false;
        if (place.Inbox.Admits()) place.Node.Tell(new Arrival(header, numbers.Retain()), ActorRefs.NoSender);
        return true;
    }

    /// <summary>The same with a copy of a vector.</summary>
    public bool Deliver(in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if (!Volatile.Read(ref _own).ContainsKey(header.To)) return false;
        using MessageBuffer copy = MessagePool.Shared.Copy(vector, isSingle: false);
        return Deliver(header, copy);
    }

    private PeerAddress? LaneOf(int node) => _lanes is var lanes && node < lanes.Length ? lanes[node] : null;
}
