using System.Collections.Immutable;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>A process in the cluster.</summary>
/// <param name="Seat">The lowest of its clients, which it is addressed by.</param>
/// <param name="Incarnation">Which life it is.</param>
/// <param name="Clients">Its clients.</param>
/// <param name="IsReachable">Whether it can be reached.</param>
/// <param name="IsLeaving">Whether it is on its way out.</param>
internal sealed record MemberEntry(int Seat, uint Incarnation, ImmutableArray<int> Clients, bool IsReachable, bool IsLeaving);
