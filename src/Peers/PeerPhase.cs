namespace Gossip.Peers;

/// <summary>Where a peer is in its life, in order.</summary>
internal enum PeerPhase
{
    /// <summary>It has only its own initial weights, and waits for a peer with the common ones.</summary>
    Waiting,

    /// <summary>It copies the common weights, and gives nothing.</summary>
    Adopting,

    /// <summary>It has the common weights, and waits for the peers that the start needs.</summary>
    Ready,

    /// <summary>Its loop runs.</summary>
    Training,

    /// <summary>Its loop has ended. It answers the exchanges of those that train on, and keeps its weights.</summary>
    Finished,

    /// <summary>All loops that it knew of have ended. It takes part in the final mean, and never goes back.</summary>
    Frozen,

    /// <summary>It has the final mean, and hands it to the others.</summary>
    Final,

    /// <summary>It is gone for good.</summary>
    Left,
}
