using System.Collections.Immutable;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>A gossip process's eye on the cluster: makes a new epoch of every lasting change.</summary>
internal sealed class GossipListener : MembershipListener
{
    private readonly LiveHost _host;
    private readonly EdgeCostEstimator? _costs;
    private ImmutableArray<uint> _planned = [];
    private ImmutableArray<int> _plannedAway = [];
    private CostTable _plannedFor = CostTable.None;
    private RateOrder _plannedAs = RateOrder.Own;
    private bool _isPlanning, _isPlannedSafe;

    public GossipListener(LiveHost host, ICluster cluster) : base(host, cluster)
    {
        _host = host;
        if (host.MeasuresCosts) _costs = new(host, this);
    }

    protected override bool HasBegun => _host.Options.Absence.HasSuspicion && _host.Attendance.HasBegun;

    protected override void FollowMembers()
    {
        if (_host.Epoch is { } epoch && !_plannedAs.HasLinks) _costs?.Beat(epoch.Rated.Graph);
        base.FollowMembers();
    }

    protected override bool Heard(string line) => _costs?.Heard(line) == true;

    protected override void Consider(Member?[] owners)
    {
        (ImmutableArray<uint> incarnations, ImmutableArray<int> away) = _host.Attendance.Follow(owners);
        _host.StopIfWaiting();
        CostTable table = _costs?.Table ?? CostTable.None;
        string rates = _host.Orders.Rates;
        bool isSafe = _host.NeedsSafeMethod();
        if (_isPlanning || (isSafe == _isPlannedSafe && incarnations.SequenceEqual(_planned) && away.SequenceEqual(_plannedAway) && table == _plannedFor && rates == _plannedAs.ToString())) return;
        RateOrder order = RateOrder.Parse(rates);
        (_planned, _plannedAway, _plannedFor, _plannedAs, _isPlannedSafe, _isPlanning) = (incarnations, away, table, order, isSafe, true);
        RunBeside(() => _host.Prepare(_host.Planner.Of(incarnations, table, order, away, isSafe), owners), Enter);
    }

    private void Enter(MembershipView next)
    {
        _isPlanning = false;
        _host.Enter(next, [.. Owners()]);
    }
}
