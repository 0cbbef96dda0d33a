using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Graphs;

/// <summary>
/// Measures nodes on a graph. Their error is the distance to the optimum of all objectives that are not given up, relative to the start
/// of the run.
/// </summary>
internal sealed class GossipMeter(GossipSetup setup) : ClusterMeter
{
    private readonly Recorder _all = new(setup, setup.Problem, setup.Theory);
    private readonly Dictionary<string, Recorder> _recorders = [];
    private double[] _nodeErrors = [];
    private Recorder? _last;
    private (NodeStates State, int[] Nodes)? _rows;

    public override IReadOnlyList<double>? NodeErrors(Turnout? turnout)
    {
        if (!setup.KnowsOptimum || turnout is not { Away: [], Nodes: var nodes } || nodes.Any(node => node.Rows is [])) return null;
        Locate(Of(turnout.Members), nodes);
        return [.. _nodeErrors];
    }

    public override string Digest => _rows?.State.Digest() ?? "";

    public override double Releases(int node, long gradients) => Protection.OfEvents(setup.Experiment, gradients);

    public override Turnout End(Turnout turnout)
    {
        int[] nodes = [.. turnout.Nodes.Select(node => node.Node)];
        NodeStates state = NodeStates.Of(setup.Definition.Method, [.. nodes.Select(node => setup.Problem.Objectives[node])], turnout.Nodes);
        _rows = (state, nodes);
        return Summed is null ? turnout with { Nodes = [.. turnout.Nodes.Select(WithEstimate)] } : turnout;

        NodeReport WithEstimate(NodeReport node, int place)
        {
            double[] x = new double[Core.Padding.Of(setup.Dimension)];
            state.Estimate(place, x);
            return node with { Rows = x };
        }
    }

    public override void Leave(RunFolder folder)
    {
        if (_rows is { } rows) setup.Leave(folder, rows.State, rows.Nodes);
    }

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop)
    {
        summary = setup.Add(summary, run, Summed ?? (_last ?? _all).Score(stop), _nodeErrors, _rows?.State, _rows?.Nodes);
        return _nodeErrors is [] ? summary with { NodeErrors = null } : summary;
    }

    public override void Dispose()
    {
        _rows?.State.Dispose();
        base.Dispose();
    }

    protected override Row MeasureStart()
    {
        using StateVectors start = setup.StartState();
        (string, double)[] counts = [("gradients", 0), ("exchanges", 0), ("bytes", 0), (Columns.ExcessLoss, 1)];
        Row row = _all.Measure(start.Nodes, start.Estimate, 0, default, counts);
        _nodeErrors = _all.NodeDistances(start.Nodes, start.Estimate);
        return row;
    }

    protected override Row? MeasureNow(Turnout turnout, Row counts)
    {
        NodeReport[] nodes = [.. turnout.Nodes.Where(node => setup.Experiment.Nodes.Attack?.Has(node.Node) != true)];
        if (nodes.Length == 0) return null;
        Recorder recorder = _last = Of([.. turnout.Members.Union(turnout.Away).Order()]);
        ModelOf estimate = (k, x) => nodes[k].Rows.CopyTo(x);
        Row point = recorder.Measure(nodes.Length, estimate, counts.Time, default, counts.Named("gradients", "exchanges", "bytes"));
        if (setup.Experiment.IsAdaptive) point = point.With(Columns.ExcessLoss, nodes.Max(node => node.ExcessLoss ?? 1));
        Locate(recorder, nodes);
        LastErrorOfAll = recorder == _all
            ? point["relative_squared_distance"]
            : _all.NodeDistances(nodes.Length, estimate).Average() / _all.Origin;
        // The bound holds only for all nodes at the experiment's own rates, from the start on.
        bool hasChanged = turnout.Members.Length < setup.Nodes || turnout.Leader is not { Rates: "", Epochs: <= 1 };
        return hasChanged || nodes.Any(node => node.EarlierGradients > 0) ? point.With("bound", double.NaN) : point;
    }

    private void Locate(Recorder recorder, NodeReport[] nodes)
    {
        double[] errors = recorder.NodeDistances(nodes.Length, (k, x) => nodes[k].Rows.CopyTo(x));
        for (int k = 0; k < nodes.Length; k++) _nodeErrors[nodes[k].Node] = errors[k];
    }

    private Recorder Of(int[] members)
    {
        if (members.Length == setup.Nodes) return _all;
        string key = NodeList.Text(members);
        if (_recorders.TryGetValue(key, out Recorder? known)) return known;
        Problem part = setup.PartOf([.. members.Intersect(setup.Honest)]);
        part.Lost = [.. Enumerable.Range(0, setup.Nodes).Except(members)];
        return _recorders[key] = new(setup, part, Theory.None) { Origin = _all.Origin };
    }
}
