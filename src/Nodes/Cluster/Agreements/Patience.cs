namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>How long a member still waits for the missing ones. The wait begins anew whenever the number of those present changes.</summary>
internal sealed class Patience(AgreementPlan plan)
{
    private readonly HashSet<string> _mending = [];
    private int _present = -1;
    private double _since;
    private bool _hasSeenAll;
    private bool _awaitsReturn;
    private bool _awaitsNobody;
    private bool _hasGivenUp;

    /// <summary>Takes who is present now, in seconds.</summary>
    /// <param name="quorum">Who is present.</param>
    /// <param name="hasBegun">Whether the run has decided something, or has trained.</param>
    /// <param name="now">The time.</param>
    public void See(Quorum quorum, bool hasBegun, double now)
    {
        // Members that have given up on the missing ones, and have then decided something, do not wait for them a second time.
        _hasGivenUp = quorum.Count == _present && Left(now) <= 0;
        if (quorum.Count != _present)
            (_present, _since) = (quorum.Count, now);
        _hasSeenAll |= quorum.IsComplete;
        _awaitsNobody = quorum.IsClosed;
        _awaitsReturn = (_hasSeenAll || hasBegun) && _mending.IsSubsetOf(quorum.Names);
    }

    /// <summary>A member leaves to mend its table. That takes a person, so the others wait as they do before the start.</summary>
    public void AwaitMending(string member) => _mending.Add(member);

    /// <summary>Stops waiting for sites to correct their tables.</summary>
    public void Mended() => _mending.Clear();

    /// <summary>Seconds since the number of those present last changed.</summary>
    public double Waited(double now) => now - _since;

    /// <summary>Seconds until the member would go on without the missing ones; 0 or less when it would now.</summary>
    public double Left(double now) =>
        _awaitsNobody || _hasGivenUp ? 0 : (_awaitsReturn ? plan.WaitForReturn : plan.WaitToStart) - Waited(now);
}
