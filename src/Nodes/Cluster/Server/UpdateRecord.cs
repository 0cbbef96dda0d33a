using Gossip.Nodes.Engines.Federated;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// An update that a server has taken in. Whether it lasts is known in hindsight: of a term's updates those last whose version is
/// not above the one that the next lasting term started from.
/// </summary>
/// <param name="Term">The server's term.</param>
/// <param name="Version">The version of its book that is the first with the update.</param>
/// <param name="LocalRound">The client's local round.</param>
/// <param name="Update">The update.</param>
internal readonly record struct UpdateRecord(ulong Term, long Version, long LocalRound, ClientUpdate Update);
