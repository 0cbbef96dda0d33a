using Akka.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>Connects a process's <see cref="SharedSpending"/> to Akka's membership.</summary>
internal sealed class SpendingReplicator(SharedSpending spending, ClusterHost host, ICluster cluster)
{
    /// <summary>Called several times a second. Joining members count too: they may be about to take a node over.</summary>
    public void Beat()
    {
        ClusterEvent.CurrentClusterState state = cluster.State;
        if (!state.Members.Any(member => member.UniqueAddress == cluster.SelfUniqueAddress && member.Status == MemberStatus.Up))
        {
            spending.See(null);
            return;
        }
        Dictionary<string, IReadOnlyList<int>> others = state
            .Members.Except(state.Unreachable)
            .Where(member => member.UniqueAddress != cluster.SelfUniqueAddress && !MemberRoles.IsRelay(member))
            .Where(member => member.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up)
            .ToDictionary(member => LifeOf(member.UniqueAddress), IReadOnlyList<int> (member) => host.RolesOf(member)?.Nodes ?? []);
        spending.See(new(LifeOf(cluster.SelfUniqueAddress), others, state.Unreachable.IsEmpty, Send));
    }

    /// <summary>Takes a line that is about spent privacy; false if it is about something else.</summary>
    public bool Heard(string line) => spending.Hear(line);

    private static string LifeOf(UniqueAddress address) => FormattableString.Invariant($"{address.Address}#{address.Uid}");

    private void Send(string life, string line)
    {
        if (cluster.State.Members.FirstOrDefault(member => LifeOf(member.UniqueAddress) == life) is { } member)
            NodeLine.Send(cluster, member.Address, line);
    }
}
