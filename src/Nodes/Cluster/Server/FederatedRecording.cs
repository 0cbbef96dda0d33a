namespace Gossip.Nodes.Cluster.Server;

/// <summary>Told by the process that holds the server, on its actor's thread, what it does.</summary>
/// <param name="Began">A term has begun here.</param>
/// <param name="Counted">An update has been taken in; nobody else knows of it before this returns.</param>
internal sealed record FederatedRecording(Action<TermRecord> Began, Action<UpdateRecord> Counted);
