namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// How often in a row each machine of a pool has failed soon after it was offered nodes. Every move costs all members some seconds, so a
/// machine that keeps failing waits twice as long each time. Each member keeps the record, since it may become the dealer.
/// All times are in seconds.
/// </summary>
internal sealed class TrackRecord
{
    /// <summary>A machine has failed unless it has trained for so long. That is also its first probation.</summary>
    private const double Soon = 30;

    private const double LongestProbation = 3600;

    private readonly Dictionary<string, int> _failures = [];
    private readonly Dictionary<long, Trial> _trials = [];

    public bool HasFailed(string machine) => _failures.GetValueOrDefault(machine) > 0;

    /// <summary>For how long a machine must be a spare. One accident may befall any.</summary>
    public double ProbationOf(string machine) =>
        _failures.GetValueOrDefault(machine) is > 1 and var failures ? Math.Min(LongestProbation, Math.ScaleB(Soon, failures - 2)) : 0;

    public bool IsOnProbation(long member, string machine, double now) =>
        now < (_trials.GetValueOrDefault(member)?.OfferedAt ?? now) + ProbationOf(machine);

    /// <summary>Begins the trials of the members that have or are offered nodes in a new deal.</summary>
    public void Follow(Deal deal, double now)
    {
        KeepOnly(deal.Assignments.Keys.Except(deal.Hung.Keys), now);
        foreach ((long member, Assignment assignment) in deal.Assignments.ExceptBy(deal.Hung.Keys, each => each.Key))
        {
            if (!assignment.Nodes.IsEmpty || deal.Offers.ContainsKey(member))
                _trials.TryAdd(member, new(assignment.Machine, now));
        }
    }

    /// <summary>All members with nodes in a deal train.</summary>
    public void Train(Deal deal, double now)
    {
        foreach (long member in deal.Assignments.Keys.Where(member => !deal.Assignments[member].Nodes.IsEmpty))
            _trials.GetValueOrDefault(member)?.TrainsSince ??= now;
    }

    /// <summary>Ends the trials of all other members, which have gone or hang.</summary>
    public void KeepOnly(IEnumerable<long> sound, double now)
    {
        foreach (long member in _trials.Keys.Except(sound).ToArray())
        {
            _trials.Remove(member, out Trial? trial);
            _failures[trial!.Machine] = now > trial.TrainsSince + Soon ? 0 : _failures.GetValueOrDefault(trial.Machine) + 1;
        }
    }

    private sealed record Trial(string Machine, double OfferedAt)
    {
        public double? TrainsSince { get; set; }
    }
}
