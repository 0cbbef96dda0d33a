using System.Collections.Immutable;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Nodes.Cluster.VirtualTime;

/// <summary>
/// The eye on the cluster of a process of a run in virtual time: finds the way in, waits until every node is there, and from
/// then on takes the loss of any process that owns nodes for the end of the run.
/// </summary>
internal sealed class VirtualMember(VirtualHost host, ICluster cluster) : ClusterListener(host, cluster)
{
    private readonly VirtualHost _host = host;
    private ImmutableArray<Member> _owners = [];
    private int _beatsWithRival;

    protected override void FollowMembers()
    {
        if (_owners.IsEmpty) Gather();
        else if (_owners.Except(Cluster.State.Members).FirstOrDefault() is { } removed) _host.Lose(removed);
    }

    private void Gather()
    {
        if (Cluster.SelfMember.Status != MemberStatus.Up) return;
        Member?[] owners = MemberRoles.Owners(Cluster.State.Members, _host.Definition.Nodes);
        if (_host.Options.Nodes.Select(node => owners[node]).FirstOrDefault(owner => owner is not null && owner.UniqueAddress != Cluster.SelfUniqueAddress) is { } rival)
        {
            // one that was killed and has come back elsewhere is its own rival until the cluster has let its former life go
            if (++_beatsWithRival > 60) _host.Fail(2, MemberRoles.Claimed(_host.Options.Name, rival));
            return;
        }
        int[] missing = [.. Enumerable.Range(0, owners.Length).Where(i => owners[i] is null)];
        if (missing.Length > 0)
        {
            _host.Wait(MemberRoles.WaitingFor(missing));
            return;
        }
        if (Cluster.State.Unreachable.Count > 0) return;
        _owners = [.. owners.OfType<Member>()];
        _host.Begin(_owners);
    }
}
