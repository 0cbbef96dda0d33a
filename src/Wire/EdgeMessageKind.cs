namespace Gossip.Wire;

/// <summary>What a message on an edge says.</summary>
internal enum EdgeMessageKind : byte
{
    /// <summary>Not sent on a graph, where an exchange is a <see cref="Message"/> each way.</summary>
    Offer = 1,

    /// <summary>The answer to an offer; not sent on a graph.</summary>
    Answer = 2,

    /// <summary>An offer that is not taken (an old epoch, for one); usually without a vector.</summary>
    Refuse = 3,

    /// <summary>A node's vector of one exchange; without a vector, the question for it.</summary>
    Message = 4,

    /// <summary>Bytes between processes that the wire does not look into, at most 64 kB.</summary>
    Control = 5,

    /// <summary>A client's difference of one local round, to the server.</summary>
    Update = 6,

    /// <summary>A client has nothing in hand: it asks for what it may have missed, or says that its local round is lost.</summary>
    Ready = 7,

    /// <summary>The server's model, for a client's next local round.</summary>
    Model = 8,

    /// <summary>A client's update is settled.</summary>
    Done = 9,

    /// <summary>Who holds the server, and in which term.</summary>
    Announce = 10,

    /// <summary>The server's state, to be kept.</summary>
    State = 11,

    /// <summary>A state is kept.</summary>
    Stored = 12,

    /// <summary>A process wants to hold the server in a term.</summary>
    Ask = 13,

    /// <summary>Nobody of an earlier term is listened to any more; with the state that is kept, if any.</summary>
    Promise = 14,

    /// <summary>A term is too low.</summary>
    Deny = 15,

    /// <summary>A server's question in secure aggregation; the era is four times the number of the sum, plus the step.</summary>
    SecureQuestion = 16,

    /// <summary>A client's answer to it.</summary>
    SecureAnswer = 17,

    /// <summary>Not sent; the number is reserved.</summary>
    RoundTrip = 18,

    /// <summary>At the start of an era: the sum of a node's subtree, to its parent. The sequence numbers the sums.</summary>
    Subtotal = 19,

    /// <summary>The mean over all nodes, to a child; without a vector, the question for its subtotal.</summary>
    Total = 20,

    /// <summary>At the start of an era: the rate of an edge's clock from its lower end, or the higher end's question for it.</summary>
    Clock = 21,

    /// <summary>A message that times a link, with a vector of zeros or none. The sequence is when it was sent, in microseconds.</summary>
    Probe = 22,

    /// <summary>A probe on its way back.</summary>
    Echo = 23,

    /// <summary>Why the sender has not reached an exchange that the receiver waits at; without a vector.</summary>
    Waiting = 24,
}
