namespace Gossip.Peers;

/// <summary>What peers say to each other, beside the bytes that some kinds carry. A message arrives once or not at all.</summary>
/// <param name="Kind">What the message says.</param>
/// <param name="Fragment">The fragment that it is about.</param>
/// <param name="Id">The exchange or request that it belongs to. It also seeds the dither.</param>
/// <param name="Clock">In a proposal, the sender's clock; in its reply, what the receiver adds to its clock. NaN for nothing.</param>
internal readonly record struct PeerMessage(PeerMessageKind Kind, int Fragment = 0, long Id = 0, double Clock = double.NaN);
