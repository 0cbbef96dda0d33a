namespace Gossip.Peers;

/// <summary>The kinds of <see cref="PeerMessage"/>.</summary>
internal enum PeerMessageKind
{
    /// <summary>Carries the sender's <see cref="PeerStanding"/>, twice a second and at every change.
    /// In a pool, as many bytes of <see cref="JobCounts"/> follow as the message's id says.</summary>
    Hello,

    /// <summary>Proposes the exchange of a fragment.</summary>
    Propose,

    /// <summary>Agrees to a proposal. Both ends now take their snapshots.</summary>
    Accept,

    /// <summary>Refuses a proposal, or gives up an exchange.</summary>
    Decline,

    /// <summary>Carries the initiator's snapshot in 8 bits.</summary>
    Offer,

    /// <summary>Carries the difference of the two snapshots in 8 bits.</summary>
    Answer,

    /// <summary>Asks for a fragment in float32, and carries the hash of the asker's own.</summary>
    Fetch,

    /// <summary>Carries a fragment in float32; no bytes if its numbers are not finite.</summary>
    Weights,

    /// <summary>Stands for <see cref="Weights"/> where the asker has the same numbers.</summary>
    Same,

    /// <summary>As <see cref="Fetch"/>, for the fragment's final mean over the group that the request names.</summary>
    FetchMean,

    /// <summary>The sender's loop has taken as many steps as the message's id says. In a pool, its own counts follow.</summary>
    Steps,

    /// <summary>As <see cref="Fetch"/>, for the weights with which the loop has ended. A mean never answers it.</summary>
    FetchOwn,
}
