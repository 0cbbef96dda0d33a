using Gossip.Core.Messages;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>Takes a node's messages away. They may be lost, come twice, late, and in any order.</summary>
internal interface IMessageSender
{
    /// <summary>Whether it rounds vectors to float32.</summary>
    bool IsSingle => false;

    /// <summary>Sends a vector, empty for a refusal; it is copied before the call returns.</summary>
    void Send(in EdgeHeader header, ReadOnlySpan<double> vector);

    /// <summary>Sends the numbers of a buffer, which nobody changes any more. It retains the buffer where that spares a copy.</summary>
    void Share(in EdgeHeader header, MessageBuffer numbers)
    {
        using MessageBuffer wide = numbers.Widened();
        Send(header, wide.Doubles);
    }

    /// <summary>Rounds a vector to what arrives at the other end.</summary>
    void Round(Span<double> vector);
}
