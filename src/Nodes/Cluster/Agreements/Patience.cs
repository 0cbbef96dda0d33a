using Gossip.Nodes.Cluster.Churn;

namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>
/// How long a member still waits for the missing ones. Before the run has begun, one wait for all begins anew whenever somebody comes or
/// goes. After that, the <see cref="AbsenceRegister"/> has a wait for each node.
/// </summary>
internal sealed class Patience(AbsencePolicy policy, IMember self)
{
    private readonly HashSet<string> _mending = [];
    private Quorum? _quorum;
    private double _since;
    private bool _hasSeenAll;
    private bool _awaitsReturn;

    /// <summary>Seconds since the number of those present last changed.</summary>
    public double Waited => self.Now - _since;

    /// <summary>Seconds until the member would go on without the missing ones; 0 or less when it would now.</summary>
    public double Left =>
        _quorum!.IsClosed ? 0
        : _quorum.MissingNodes is [_, ..] missing ? missing.Max(LeftFor)
        : (_awaitsReturn ? policy.WaitForReturn : policy.WaitToStart) - Waited;

    /// <summary>Whether an order has excluded all who are missing.</summary>
    public bool AreMissingExcluded => _quorum!.MissingNodes is [_, ..] missing && missing.All(IsExcluded);

    /// <summary>The missing nodes whose wait is over.</summary>
    public int[] Overdue => [.. _quorum!.MissingNodes.Where(node => LeftFor(node) <= 0)];

    /// <summary>The seconds for which each missing node has been awaited to return, up to the whole wait. Excluded ones are not.</summary>
    public Dictionary<int, double> Waits =>
        _awaitsReturn ? _quorum!.MissingNodes.Where(node => !IsExcluded(node)).ToDictionary(node => node, WaitedFor) : [];

    /// <summary>Takes who is present now.</summary>
    /// <param name="quorum">Who is present.</param>
    /// <param name="hasBegun">Whether the run has decided something, or has trained.</param>
    public void See(Quorum quorum, bool hasBegun)
    {
        if (quorum.Count != _quorum?.Count)
            _since = self.Now;
        _quorum = quorum;
        _hasSeenAll |= quorum.IsComplete;
        _awaitsReturn = (_hasSeenAll || hasBegun) && _mending.IsSubsetOf(quorum.Names);
        foreach (int node in quorum.NodesOf.SelectMany(nodes => nodes))
            self.Register.See(node);
        foreach (int node in _awaitsReturn ? quorum.MissingNodes : [])
            self.Register.Miss(node);
    }

    /// <summary>
    /// Takes over the <see cref="Waits"/> of the other members. Where all come and go, none would sit through a whole wait by itself.
    /// A minority takes none, since the nodes that it misses may be with the others.
    /// </summary>
    public void Adopt(IEnumerable<KeyValuePair<int, double>> waits)
    {
        foreach ((int node, double seconds) in _quorum!.IsMajority ? waits : [])
            self.Register.Miss(node, seconds);
    }

    /// <summary>A member leaves to mend its table. That takes a person, so the others wait as they do before the start.</summary>
    public void AwaitMending(string member) => _mending.Add(member);

    /// <summary>
    /// The members decide something. They no longer wait for corrected tables, nor a second time for those who are missing.
    /// </summary>
    /// <param name="withoutMissing">Whether they have given up those who are missing.</param>
    public void GoOn(bool withoutMissing)
    {
        _mending.Clear();
        foreach (int node in withoutMissing ? _quorum!.GivenUp : [])
            self.Register.EndWait(node);
    }

    private bool IsExcluded(int node) => self.Register[node] == Presence.Excluded;

    private double WaitedFor(int node) => Math.Clamp(policy.WaitForReturn - LeftFor(node), 0, policy.WaitForReturn);

    private double LeftFor(int node) =>
        _awaitsReturn ? self.Register.SecondsLeft(node, policy.WaitForReturn)
        : self.Register[node] is Presence.GivenUp or Presence.Excluded || self.Register.Lost.Contains(node) ? 0
        : policy.WaitToStart - Waited;
}
