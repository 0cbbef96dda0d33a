using System.Collections.Concurrent;
using Akka.Cluster;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// Expels members whose ports are closed. Their processes have ended, so nobody needs to wait for their silence.
/// </summary>
internal sealed class DeathWatch
{
    private readonly Transport _lane;

    /// <summary>The watched lanes that have been connected, and whether they have refused a call since.</summary>
    private readonly ConcurrentDictionary<PeerAddress, (long Incarnation, bool HasRefused)> _watched = [];

    public DeathWatch(Transport lane)
    {
        _lane = lane;
        lane.Refused += refusal =>
        {
            if (
                refusal is { Cause: RefusalCause.Lost, Peer: { } closed }
                && _watched.TryGetValue(closed, out (long Incarnation, bool) seen)
            )
                _watched[closed] = (seen.Incarnation, true);
        };
    }

    /// <summary>To be called several times a second, with the other members to watch.</summary>
    public void Look(ICluster cluster, IEnumerable<Member> members)
    {
        foreach (Member member in members)
        {
            PeerAddress lane = MemberRoles.LaneOf(member);
            if (_lane.Connect(lane))
                _watched[lane] = (Dealer.IdOf(member), false);
            else if (_watched.TryRemove(new(lane, (Dealer.IdOf(member), true))))
                cluster.Expel(member.Address);
        }
    }
}
