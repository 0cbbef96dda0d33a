namespace Gossip.Nodes.Cluster.Membership;

/// <summary>What stands at an address.</summary>
internal enum PeerProbe
{
    /// <summary>Nothing that answers as a process does.</summary>
    NobodyThere,

    /// <summary>Nothing: the machine refuses the connection, or there is no such name.</summary>
    Refused,

    /// <summary>A process with the same certificate authority or secret, or none as here.</summary>
    Same,

    /// <summary>A process with another one.</summary>
    Other,

    /// <summary>A process with the same one that speaks another version of the protocol.</summary>
    OtherVersion,
}
