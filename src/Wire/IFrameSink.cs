using Gossip.Core.Messages;

namespace Gossip.Wire;

/// <summary>Where the decoder hands what it has read and checked.</summary>
internal interface IFrameSink
{
    /// <summary>A buffer for the numbers of a message that begins.</summary>
    MessageBuffer Rent(in EdgeHeader header, int count, bool isSingle);

    /// <summary>Takes a message. Whoever keeps its buffer beyond the call retains it.</summary>
    void Edge(in EdgeHeader header, MessageBuffer numbers);

    void Control(in EdgeHeader header, ReadOnlySpan<byte> bytes);

    void Goodbye(RefusalCause cause, string text);
}
