using Akka.Cluster;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Peers;

/// <summary>Finds a <see cref="PeerHost"/> its way into the cluster, and tells its node of the members.</summary>
internal sealed class PeerActor(PeerHost host) : EntranceActor(host)
{
    /// <summary>A member that still joins counts too, since the cluster admits nobody while a dead member is not expelled yet.</summary>
    protected override void Look()
    {
        Member[] others =
        [
            .. Cluster
                .State.Members.Except(Cluster.State.Unreachable)
                .Where(member =>
                    member.UniqueAddress != Cluster.SelfUniqueAddress
                    && member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up
                ),
        ];
        foreach (Member member in others)
            host.Remember(member.Address);
        string[] lanes = [.. others.Select(member => MemberRoles.LaneOf(member).ToString())];
        bool isAdmitted = Cluster.SelfMember.Status == MemberStatus.Up;
        // A dead member holds up all admissions, so an admitted peer's namesake is alive, and no earlier start of the peer itself.
        if (isAdmitted && others.FirstOrDefault(IsOlderNamesake) is { } namesake)
            host.Fail(2, $"name: found '{host.Name}', which the peer at {MemberRoles.LaneOf(namesake)} has too, expected another name");
        host.Do(node =>
        {
            node.Address = host.Lane.ToString();
            Array.ForEach(lanes, node.Meet);
            node.IsAdmitted = isAdmitted;
        });
    }

    private bool IsOlderNamesake(Member member) =>
        member.Status == MemberStatus.Up && MemberRoles.Of(member)?.Process == host.Name && member.IsOlderThan(Cluster.SelfMember);
}
