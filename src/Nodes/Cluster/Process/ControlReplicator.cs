using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;

namespace Gossip.Nodes.Live;

/// <summary>
/// Spreads orders among the processes of a cluster. Who hears something new tells every member once, and whoever comes later when it
/// comes; the leader tells all again and again, and is told by all, so one that is lost comes later.
/// </summary>
internal sealed class ControlReplicator(ProcessHost host, ICluster cluster)
{
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(3);
    private readonly HashSet<UniqueAddress> _told = [];
    private readonly SpendingReplicator? _spending = host.Options.Spending is { } spending ? new(spending, host, cluster) : null;
    private ControlState _news = ControlState.None;
    private bool _hasAsked;
    private long _toldAt = host.Platform.GetTimestamp();

    /// <summary>Called several times a second.</summary>
    public void Beat()
    {
        _spending?.Beat();
        ControlState orders = host.Orders;
        if (orders == ControlState.None)
        {
            // what it was told before it had its nodes is lost, and its empty orders ask for that
            if (!_hasAsked && cluster.SelfMember.Status == MemberStatus.Up) Ask();
            return;
        }
        if (orders != _news) _told.Clear();
        _news = orders;
        bool isAgain = host.Platform.GetElapsedTime(_toldAt) > Again, isLeader = MemberRoles.Leader(cluster) == cluster.SelfAddress;
        if (isAgain) _toldAt = host.Platform.GetTimestamp();
        string line = orders.ToLine();
        foreach (Member member in cluster.State.Members)
        {
            if (member.UniqueAddress == cluster.SelfUniqueAddress) continue;
            bool isNews = member.Status == MemberStatus.Up && _told.Add(member.UniqueAddress);
            if (isNews || (isAgain && (isLeader || member.Address == MemberRoles.Leader(cluster))))
                NodeLine.Send(cluster, member.Address, line);
        }
    }

    /// <summary>Takes a line that is about orders or spent privacy; false if it is about something else.</summary>
    public bool Heard(string line, Address sender)
    {
        if (ControlState.Parse(line) is not { } orders) return _spending?.Heard(line) == true;
        if (orders == ControlState.None && host.Orders != orders) NodeLine.Send(cluster, sender, host.Orders.ToLine());
        host.Adopt(orders);
        return true;
    }

    private void Ask()
    {
        _hasAsked = true;
        foreach (Member oldest in MemberRoles.Present(cluster).Where(m => m.UniqueAddress != cluster.SelfUniqueAddress).Take(2))
            NodeLine.Send(cluster, oldest.Address, ControlState.None.ToLine());
    }
}
