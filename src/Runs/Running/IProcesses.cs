using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Wire;

namespace Gossip.Runs.Running;

/// <summary>Processes that have the nodes of a run in virtual time.</summary>
internal interface IProcesses
{
    /// <summary>Waits until all nodes are there, and answers with the runtime that <paramref name="connect"/> makes of their lanes.</summary>
    /// <param name="digest">What all agree on.</param>
    /// <param name="connect">Makes a runtime of the lanes, whoever drives it and what ends it.</param>
    IClusterRuntime Start(ReadOnlyMemory<byte> digest, Func<IReadOnlyList<PeerAddress>, TransportOptions, CancellationToken, IClusterRuntime> connect);
}
