namespace Gossip.Peers;

/// <summary>Carries the messages of a peer.</summary>
internal interface IPeerLinks
{
    /// <summary>The bytes of codes and of weights that it has sent; 0 where the links do not count them.</summary>
    long Payload => 0;

    /// <summary>Copies a message and returns at once; false if it was dropped. The length of the bytes is a multiple of 8.</summary>
    bool TrySend(string to, in PeerMessage message, ReadOnlySpan<byte> bytes = default);

    /// <summary>The bytes that have arrived from a peer, also those of messages that are not whole yet; 0 where messages arrive at once.</summary>
    long BytesFrom(string from) => 0;
}
