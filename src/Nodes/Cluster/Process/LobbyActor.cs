using Akka.Cluster;

namespace Gossip.Nodes.Live;

/// <summary>The eye of a <see cref="LobbyHost"/> on the cluster: finds the way in, and tells the study who is there.</summary>
internal sealed class LobbyActor(LobbyHost host) : EntranceActor(host)
{
    protected override void Look()
    {
        host.Options.Site!.Watcher?.Invoke(Cluster);
        Member self = Cluster.SelfMember;
        if (self.Status != MemberStatus.Up)
            return;
        foreach (Member member in MemberRoles.Present(Cluster))
        {
            host.Remember(member.Address);
            if (!member.IsOlderThan(self) || MemberRoles.Of(member) is not { } roles)
                continue;
            if (roles.Name == host.Name)
                host.Fail(
                    2,
                    $"--name: found '{host.Name}', which the process at {member.Address.Host} has too; give each site its own name"
                );
            else if (roles.Layout is null && roles.Nodes.Intersect(host.OwnNodes).Any())
                host.Fail(2, MemberRoles.Claimed(host.Name, member));
        }
    }
}
