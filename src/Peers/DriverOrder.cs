namespace Gossip.Peers;

/// <summary>What a driver does with a part of its model and the same part of the mirror, between two steps of its optimizer.</summary>
internal enum DriverOrder
{
    /// <summary>mirror ← model.</summary>
    Copy,

    /// <summary>model += mirror.</summary>
    Add,

    /// <summary>model ← mirror.</summary>
    Set,
}
