using Gossip.Experiments.Measures;
using Gossip.Hosting.Members;
using Gossip.Hosting.Monitoring;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Dashboard.Feeds;

/// <summary>
/// Looks at a running cluster through the lanes of some of its processes, and gives it orders. While nobody looks at the page, they
/// are asked less often. It fetches the nodes' models only for a meter, or to shade the nodes of a small run on a page that is open.
/// </summary>
internal sealed class ClusterSource : IAsyncDisposable
{
    private static readonly TimeSpan Late = TimeSpan.FromSeconds(2.5), Every = TimeSpan.FromMilliseconds(500), EveryUnwatched = TimeSpan.FromSeconds(5);
    private readonly ClusterClient _client;
    private readonly ClusterPoller _watch;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _looking;

    /// <summary>Begins to look, and shows on a board what it sees.</summary>
    /// <param name="client">Talks to the processes; it is this feed's from now on.</param>
    /// <param name="lanes">Some of them; any is enough to find the others.</param>
    /// <param name="feed">Shows it.</param>
    /// <param name="graph">The graph when everybody is there, where it is known.</param>
    /// <param name="meter">Measures what is seen, where all data are at hand.</param>
    public ClusterSource(ClusterClient client, IEnumerable<PeerAddress> lanes, ClusterFeed feed, Graph? graph = null, OutsideMeter? meter = null)
    {
        _client = client;
        client.Ended += feed.End;
        _watch = new(client) { Every = Every, Detail = meter is null ? Detail.Counts : Detail.Estimates };
        foreach (PeerAddress lane in lanes) _watch.Follow(lane);
        Graph = graph;
        _looking = Task.Run(() => Look(feed, meter));
    }

    /// <summary>The lane of the process that shows the page. It changes when that process closes its port.</summary>
    internal Func<PeerAddress>? Own { get; init; }

    /// <summary>The graph when everybody is there. A member of a pool knows it only once it has had nodes.</summary>
    internal Graph? Graph { get; set; }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _looking.ConfigureAwait(false);
        await _watch.DisposeAsync().ConfigureAwait(false);
        await _client.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();
    }

    /// <summary>
    /// The time between two looks at a run of some seconds and processes. A page that is opened later needs the start, where the curves
    /// fall fastest. But every process may have a page, so a large cluster is asked seldom from the start.
    /// </summary>
    internal static TimeSpan Unwatched(double seconds, int processes) =>
        TimeSpan.FromSeconds(Math.Clamp(Math.Max(seconds / 20, processes / 8.0), Every.TotalSeconds, EveryUnwatched.TotalSeconds));

    private async Task Look(ClusterFeed feed, OutsideMeter? meter)
    {
        (IReadOnlyList<ProcessReport> Reports, Row? Point) last = ([], null);
        while (!_stop.IsCancellationRequested)
        {
            if (Own is not null) _watch.Follow(Own());
            TimeSpan fresh = _watch.Every + Late;
            IReadOnlyList<ProcessReport> reports = _watch.Latest(fresh);
            _watch.Every = feed.IsWatched ? Every : Unwatched(feed.Timeline.Seconds, reports.Count);
            if (meter is null) _watch.Detail = feed.IsWatched ? SmallRun.DetailAfter(reports) : Detail.Counts;
            // the same reports give the same numbers, and to measure a large model takes seconds
            if (!reports.SequenceEqual(last.Reports, ReferenceEqualityComparer.Instance))
                last = (reports, meter is null ? MemberRecord.RowOf(MemberRecord.Latest(reports)) : meter.Measure(reports));
            feed.Take(new(reports) { Graph = Graph, Tell = _watch.Tell, Point = last.Point });
            await Task.Delay(Every, _stop.Token).ContinueWith(_ => { }, TaskScheduler.Default).ConfigureAwait(false);
        }
    }
}
