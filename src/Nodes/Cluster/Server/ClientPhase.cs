namespace Gossip.Nodes.Cluster.Server;

/// <summary>Where a client's last local round stands.</summary>
internal enum ClientPhase
{
    /// <summary>It is settled: counted, lost, or there was none yet.</summary>
    Idle,

    /// <summary>It is at work.</summary>
    Out,

    /// <summary>Its process has gone; whatever it has in hand is still taken if it comes back with it.</summary>
    Gone,
}
