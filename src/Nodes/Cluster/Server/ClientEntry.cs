namespace Gossip.Nodes.Cluster.Server;

/// <summary>What the server's book says of a client.</summary>
/// <param name="Assigned">The number of the local round that it was given last; −1 before the first.</param>
/// <param name="Phase">Where that stands.</param>
/// <param name="Handed">When the model was handed out.</param>
internal readonly record struct ClientEntry(long Assigned, ClientPhase Phase, double Handed);
