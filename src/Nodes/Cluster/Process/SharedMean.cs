using Gossip.Core;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>The mean of all models, which a visitor hands in before a stop. Nodes save it in the place of their own models.</summary>
internal sealed class SharedMean(TimeProvider wall)
{
    /// <summary>A mean that no stop has followed is out of date after this.</summary>
    private static readonly TimeSpan s_lasts = TimeSpan.FromMinutes(1);

    private long _takenAt;
    private volatile double[]? _mean;

    /// <summary>Keeps a mean, and confirms it to its sender. An empty one is confirmed, but not used.</summary>
    public void Take(ITransport lane, PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> mean)
    {
        (_takenAt, _mean) = (wall.GetTimestamp(), mean.IsEmpty ? null : LongVectors.Copy(mean));
        lane.TrySendControl(from, ReportWire.Header, new ReportWire { Query = header.Sequence, Refusal = "" }.ToBytes());
    }

    /// <summary>The order to write checkpoints, with the mean while it is fresh.</summary>
    public Save Order() => _mean is { } mean && wall.GetElapsedTime(_takenAt) < s_lasts ? new() { Mean = mean } : Save.Now;
}
