using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;
using Gossip.Topology;

namespace Gossip.Dashboard.Feeds;

/// <summary>The earlier name of <see cref="ClusterSource"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class WatchFeed : IAsyncDisposable
{
    private readonly ClusterSource _present;

    public WatchFeed(ClusterClient client, IEnumerable<PeerAddress> lanes, ClusterFeed feed, Graph? graph = null) =>
        _present = new(client, lanes, feed, graph);

    private WatchFeed(ClusterSource present) => _present = present;

    public ValueTask DisposeAsync() => _present.DisposeAsync();

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator ClusterSource?(WatchFeed? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator WatchFeed?(ClusterSource? present) => present is null ? null : new(present);
}
