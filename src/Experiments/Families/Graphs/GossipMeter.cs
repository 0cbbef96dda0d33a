using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes;
using Gossip.Nodes.Live;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Topology;

namespace Gossip.Experiments.Processes;

/// <summary>
/// Measures nodes on a graph. Those that take part are those of the largest epoch; their error is the distance to the optimum of all
/// objectives that are not given up, relative to the start of the run.
/// </summary>
internal sealed class GossipMeter : ClusterMeter
{
    private readonly GossipSetup _setup;
    private readonly Recorder _all;
    private readonly Dictionary<string, Recorder> _recorders = [];
    private readonly MembershipTracker _census;
    private readonly double[] _nodeErrors;
    private Recorder _last;
    private Measurement? _reading;
    private (NodeStates State, int[] Nodes)? _rows;
    private bool _hasOtherRates;

    public GossipMeter(GossipSetup setup)
    {
        (_setup, _census) = (setup, new(setup.Nodes));
        _all = _last = new(setup, setup.Problem, setup.Theory);
        using StateVectors start = setup.StartState();
        Start = _all.Measure(start.Nodes, start.Estimate, 0, default, ("gradients", 0), ("exchanges", 0), ("bytes", 0),
            (Columns.ExcessLoss, 1));
        _nodeErrors = _all.NodeDistances(start.Nodes, start.Estimate);
        _recorders[NodeList.Text([.. Enumerable.Range(0, setup.Nodes)])] = _all;
    }

    public override Row Start { get; }

    public override IReadOnlyList<double>? NodeErrors => _setup.KnowsOptimum ? [.. _nodeErrors] : null;

    public override Graph Graph => _setup.Schedule.Graphs[0].Graph;

    public override bool HasModel => _rows is not null;

    public override string Digest => _rows?.State.Digest() ?? "";

    public override (string RealTime, string Deaths, string Absence) Cautions => (
        $"{(HasBound ? "the proven bound assumes gradients without delay, and " : "")}results may vary between runs",
        HasBound ? "; the proven bound ends where the first node was missing" : "",
        _setup.KnowsOptimum ? "the error refers to the others and their own optimum" : "the loss refers to the others' models");

    public override IEnumerable<string> Doubts => _hasOtherRates ? [$"rates or links changed during the run{(HasBound ? "; the proven bound ends there" : "")}"] : [];

    private bool HasBound => double.IsFinite(_setup.Theory.Scale);

    public override Measurement? Measure(IReadOnlyList<ProcessReport> reports, RunCounters counters)
    {
        if (_census.Of(reports) is not { } count) return null;
        (NodeReport[] nodes, IReadOnlyList<int> members) = ([.. count.Nodes.Where(node => _setup.Experiment.Nodes.Attack?.Has(node.Node) != true)], count.Members);
        if (nodes.Length == 0) return null;
        // the bound is that of the experiment's own rates
        _hasOtherRates |= reports.Any(r => r.Rates.Length > 0);

        Recorder recorder = _last = Of([.. members.Union(count.Away).Order()]);
        ModelOf estimate = (k, x) => nodes[k].Rows.CopyTo(x);
        Row point = recorder.Measure(nodes.Length, estimate, counters.Time, default, ("gradients", counters.Gradients), ("exchanges", counters.Communications), ("bytes", counters.BytesSent));
        if (_setup.Experiment.IsAdaptive) point = point.With(Columns.ExcessLoss, nodes.Max(node => node.ExcessLoss ?? 1));
        if (members.Count < _setup.Nodes || _hasOtherRates) point = point.With("bound", double.NaN);
        double[] errors = recorder.NodeDistances(nodes.Length, estimate);
        for (int k = 0; k < nodes.Length; k++) _nodeErrors[nodes[k].Node] = errors[k];
        double ofAll = recorder == _all ? point["relative_squared_distance"] : _all.NodeDistances(nodes.Length, estimate).Average() / _all.Origin;
        return _reading = new(point, count.State with { ErrorOfAll = ofAll }, members, count.Epoch, count.IsWhole)
        {
            Events = counters.Gradients + counters.Communications,
            Away = count.Away,
            Largest = Divergence.Of([.. nodes.Select(node => Divergence.Of(node.Rows))]),
        };
    }

    public override double Releases(int node, RunCounters counters) => Trust.Protection.OfEvents(_setup.Experiment, counters.GradientsOf(node));

    public override Measurement? End(IReadOnlyList<ProcessReport> reports, RunCounters counters)
    {
        _rows = FinalRows.Of(_setup, reports);
        // nodes have trained on since their last report, and a network's figures are to be those of the model that is saved
        if (_rows is not var (state, nodes) || _setup.Experiment.Problem is { Network: null, Program: null } || _reading is null) return null;
        int[] honest = [.. Enumerable.Range(0, nodes.Length).Where(k => _setup.Experiment.Nodes.Attack?.Has(nodes[k]) != true)];
        if (honest.Length == 0) return null;
        counters.Take(reports);
        Row point = _last.Measure(honest.Length, (k, x) => state.Estimate(honest[k], x), counters.Time, default, ("gradients", counters.Gradients), ("exchanges", counters.Communications), ("bytes", counters.BytesSent));
        if (_setup.Experiment.IsAdaptive) point = point.With(Columns.ExcessLoss, _reading.Point[Columns.ExcessLoss]);
        return _reading with { Point = point };
    }

    public override void Leave(RunFolder folder)
    {
        if (_rows is { } rows) _setup.Leave(folder, rows.State, rows.Nodes);
    }

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) => _setup.Add(summary, run, _last.Score(stop), _nodeErrors, _rows?.State, _rows?.Nodes);

    public override void Dispose()
    {
        _rows?.State.Dispose();
        base.Dispose();
    }

    private Recorder Of(IReadOnlyList<int> members)
    {
        string key = NodeList.Text(members);
        if (_recorders.TryGetValue(key, out Recorder? known)) return known;
        Problem part = _setup.PartOf([.. members.Intersect(_setup.Honest)]);
        part.Lost = [.. Enumerable.Range(0, _setup.Nodes).Except(members)];
        return _recorders[key] = new(_setup, part, Theory.None) { Origin = _all.Origin };
    }
}
