using System.ComponentModel;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>The earlier name of <see cref="ClusterDiscovery"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ClusterDoor
{
    public static Task<(ClusterClient Client, string Digest, IReadOnlyList<PeerAddress> Lanes)?> Find(
        HostOptions options,
        TimeSpan patience,
        CancellationToken stop = default
    ) => Gossip.Nodes.Live.ClusterDiscovery.Find(options, patience, stop);
}
