using Akka.Cluster;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// Akka admits nobody while a member is unreachable, and expels only after some calm seconds, which a large fleet never has. So where the
/// policy says so, the oldest member expels sooner. That needs a majority, or half of a pool: fewer may be the ones who are cut off.
/// They wait until Akka ends their cluster, and then look for the others. All times are in seconds.
/// </summary>
/// <param name="lane">The process's lane.</param>
internal sealed class Expulsion(Transport lane)
{
    /// <summary>A member that has not looked for so long was stopped itself, and cannot judge the others' silence.</summary>
    private const double Asleep = 2;

    private DeathWatch? _deaths;
    private Dictionary<UniqueAddress, double> _missedAt = [];
    private double _lookedAt = double.PositiveInfinity;
    private double _wokeAt = double.NegativeInfinity;

    /// <summary>To be called several times a second. The oldest member and the others watch each other's ports.</summary>
    public void Look(ICluster cluster, AbsenceRegister register, AbsencePolicy policy, double now)
    {
        Expelling when = policy.Expels;
        if (now > _lookedAt + Asleep)
            _wokeAt = now;
        _lookedAt = now;
        _missedAt = register.Unreached.ToDictionary(
            member => member.UniqueAddress,
            member => _missedAt.GetValueOrDefault(member.UniqueAddress, now)
        );
        Member[] present = [.. register.Reached.Where(member => !MemberRoles.IsRelay(member))];
        if (when == Expelling.WhenCalm || cluster.SelfMember.Status != MemberStatus.Up || present is not [var oldest, .. var others])
            return;
        bool isOldest = oldest.UniqueAddress == cluster.SelfUniqueAddress;
        (_deaths ??= new(lane)).Look(cluster, isOldest ? others : [oldest]);
        bool isDue = when == Expelling.AtOnce || cluster.State.Members.Any(member => member.Status != MemberStatus.Up);
        bool areEnough = when == Expelling.AtOnce ? 2 * _missedAt.Count <= register.Living : 2 * _missedAt.Count < register.Living;
        if (!isOldest || !isDue || !areEnough || now <= _wokeAt + Asleep)
            return;
        foreach ((UniqueAddress member, _) in _missedAt.Where(missed => now >= missed.Value + policy.Doubt))
            cluster.Expel(member.Address);
    }
}
