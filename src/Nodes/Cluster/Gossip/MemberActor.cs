using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;

namespace Gossip.Nodes.Live;

/// <summary>A gossip process's eye on the cluster: makes a new epoch of every lasting change.</summary>
internal sealed class MemberActor : MembershipListener
{
    private readonly LiveHost _host;
    private readonly EdgeCostEstimator? _costs;
    private ImmutableArray<uint> _planned = [];
    private CostTable _plannedFor = CostTable.None;
    private RateOrder _plannedAs = RateOrder.Own;
    private bool _isPlanning;

    public MemberActor(LiveHost host) : base(host)
    {
        _host = host;
        if (host.MeasuresCosts) _costs = new(host, Cluster, Context.System, Self);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case EdgeCostEstimator.Measured own:
                _costs!.Take(own);
                break;
            case MembershipView next:
                _isPlanning = false;
                _host.Enter(next, [.. Owners()]);
                break;
            default:
                if (message is Status.Failure) _isPlanning = false;
                base.OnReceive(message);
                break;
        }
    }

    protected override void Beat()
    {
        if (_host.Epoch is { } epoch && !_plannedAs.HasLinks) _costs?.Beat(epoch.Rated.Graph);
    }

    protected override bool Heard(string line) => _costs?.Heard(line) == true;

    protected override void Consider(Member?[] owners)
    {
        IReadOnlyList<int> excluded = _host.Orders.Excluded;
        ImmutableArray<uint> incarnations = [.. owners.Select((m, node) => m is null || excluded.Contains(node) ? 0 : MemberRoles.Of(m)!.Incarnation)];
        CostTable table = _costs?.Table ?? CostTable.None;
        string rates = _host.Orders.Rates;
        if (_isPlanning || (incarnations.SequenceEqual(_planned) && table == _plannedFor && rates == _plannedAs.ToString())) return;
        RateOrder order = RateOrder.Parse(rates);
        (_planned, _plannedFor, _plannedAs, _isPlanning) = (incarnations, table, order, true);
        Task.Run(() => _host.Prepare(_host.Planner.Of(incarnations, table, order), owners)).PipeTo(Self);
    }
}
