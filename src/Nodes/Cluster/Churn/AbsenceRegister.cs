namespace Gossip.Nodes.Cluster.Churn;

/// <summary>
/// A process's one answer to who is present, away or given up. It holds the records that the processes spread among each other, and for
/// each missing node the one timer of its wait. Timers are local, since the clocks of machines may differ. For several threads.
/// </summary>
/// <param name="now">Seconds since some moment.</param>
internal sealed class AbsenceRegister(Func<double> now)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<int, double> _missedAt = [];
    private IReadOnlyList<int> _excluded = [];

    public Absences Records { get; private set; } = Absences.None;

    public Presence this[int node] => _excluded.Contains(node) ? Presence.Excluded : Records[node]?.State ?? Presence.Present;

    /// <summary>Writes a record that follows all known ones on its node.</summary>
    public void Write(int node, Absence record)
    {
        lock (_gate)
            Records = Records.After(node, record);
    }

    /// <summary>Takes the records of another process.</summary>
    public void Merge(Absences records)
    {
        lock (_gate)
            Records = Records.Merge(records);
    }

    /// <summary>Takes the nodes that an order has excluded for good.</summary>
    public void Exclude(IReadOnlyList<int> nodes) => _excluded = nodes;

    /// <summary>No reachable process has a node. Its wait begins, unless it has begun.</summary>
    public void Miss(int node)
    {
        lock (_gate)
            _missedAt.TryAdd(node, now());
    }

    /// <summary>A reachable process has a node, which ends the wait for it.</summary>
    public void See(int node)
    {
        lock (_gate)
            _missedAt.Remove(node);
    }

    /// <summary>Nobody is to wait for a node any more, until it has been seen again.</summary>
    public void EndWait(int node)
    {
        lock (_gate)
            _missedAt[node] = double.NegativeInfinity;
    }

    /// <summary>
    /// What is left for a node of a wait of so many seconds: +∞ while it is not missed, and 0 or less once the wait is over.
    /// </summary>
    public double SecondsLeft(int node, double wait)
    {
        if (this[node] is Presence.GivenUp or Presence.Excluded)
            return 0;
        lock (_gate)
            return _missedAt.TryGetValue(node, out double since) ? since + wait - now() : double.PositiveInfinity;
    }

    /// <summary>A process that was cut off has missed all others, which is no news for them.</summary>
    public void Forget()
    {
        lock (_gate)
        {
            Records = Absences.None;
            _missedAt.Clear();
        }
    }
}
