namespace Gossip.Nodes.Cluster.Server;

/// <summary>A process has begun to hold the server.</summary>
/// <param name="Term">Its term.</param>
/// <param name="FromTerm">The term of the state that it started from; 0 where there was none.</param>
/// <param name="FromVersion">The version of that state.</param>
internal readonly record struct TermRecord(ulong Term, ulong FromTerm, long FromVersion);
