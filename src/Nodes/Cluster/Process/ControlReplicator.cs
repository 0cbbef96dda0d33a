using Akka.Actor;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>A host that keeps the orders in force.</summary>
internal interface IOrderKeeper
{
    ControlState Orders { get; }

    /// <summary>Takes orders that somebody else has heard, if they are later.</summary>
    void Adopt(ControlState orders);
}

/// <summary>Spreads orders, absences and spent privacy among the processes of a cluster.</summary>
internal sealed class ControlReplicator(ClusterHost host, IOrderKeeper keeper, ICluster cluster)
{
    private readonly Broadcast _orders = new(cluster, host.Platform, ControlState.None.ToLine(), () => keeper.Orders.ToLine());
    private readonly Broadcast _absences = new(cluster, host.Platform, Absences.None.ToLine(), () => host.Register.Records.ToLine());
    private readonly SpendingReplicator? _spending = host.Options.Spending is { } spending ? new(spending, host, cluster) : null;

    /// <summary>Called several times a second.</summary>
    public void Beat()
    {
        _spending?.Beat();
        _orders.Beat();
        _absences.Beat();
    }

    /// <summary>Takes a line that is about one of these; false if it is about something else.</summary>
    public bool Heard(string line, Address sender)
    {
        if (Absences.Parse(line) is { } records)
        {
            _absences.Answer(line, sender);
            host.Register.Merge(records);
            return true;
        }
        if (ControlState.Parse(line) is not { } orders) return _spending?.Heard(line) == true;
        _orders.Answer(line, sender);
        keeper.Adopt(orders);
        return true;
    }
}
