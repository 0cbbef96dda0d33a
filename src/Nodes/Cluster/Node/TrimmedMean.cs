namespace Gossip.Nodes.Cluster.Node;

/// <summary>The mean of the last eight durations without the longest. It ignores a single hiccup, and soon forgets a slow start.</summary>
internal sealed class TrimmedMean
{
    private readonly double[] _last = new double[8];
    private long _added;

    /// <summary>The mean; the only duration where there is one, and 0 before.</summary>
    public double Value => _added < 2 ? _last[0] : (_last.Sum() - _last.Max()) / (Math.Min(_added, _last.Length) - 1);

    public void Add(double duration) => _last[_added++ % _last.Length] = duration;
}
