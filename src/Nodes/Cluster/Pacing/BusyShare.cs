namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>The share of the wall clock's time in which a node has computed lately: over about ten seconds, or ten gradients if that is longer.</summary>
internal sealed class BusyShare
{
    private const double Horizon = 10;

    private double _busy;
    private double _span;
    private double _last;
    private double _endedAt;

    /// <summary>A computation of so many seconds has ended now.</summary>
    public void Add(double seconds, double now)
    {
        (_busy, _span) = After(_span == 0 ? seconds : now - _endedAt);
        (_busy, _last, _endedAt) = (_busy + seconds, seconds, now);
    }

    /// <summary>The share, from 0 to 1; null before the first computation. One that may still be under way does not count as idle time.</summary>
    public double? At(double now)
    {
        (double busy, double span) = After(Math.Max(0, now - _endedAt - _last));
        return _span == 0 ? null : Math.Min(1, busy / span);
    }

    private (double Busy, double Span) After(double seconds)
    {
        double kept = Math.Exp(-seconds / (Horizon * Math.Max(1, _last)));
        return (kept * _busy, kept * _span + seconds);
    }
}
