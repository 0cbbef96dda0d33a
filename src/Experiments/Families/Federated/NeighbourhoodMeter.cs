using Gossip.Core;
using Gossip.Experiments.Federated;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Nodes;
using Gossip.Nodes.Live;
using Gossip.Topology;

namespace Gossip.Experiments.Families.Federated;

/// <summary>Measures servers on a graph on a cluster: the mean of the members' models, against the optimum of the members.</summary>
internal sealed class NeighbourhoodMeter : ClusterMeter
{
    private const string Error = "relative_squared_distance";

    private readonly FederatedSetup _setup;
    private readonly PresentClients _present;
    private readonly MembershipTracker _census;

    /// <summary>The nodes whose models are the result.</summary>
    private NodeReport[] _last = [];

    public NeighbourhoodMeter(FederatedSetup setup)
    {
        (_setup, _present, _census) = (setup, new(setup), new(setup.Nodes));
        double[] start = setup.Point ?? new double[setup.Dimension];
        (string, double)[] counts = [("rounds", 0), ("updates", 0), ("gradients", 0), ("bytes", 0)];
        Start = _present.OfAll.Measure(1, (_, x) => start.CopyTo(x), 0, default, counts);
    }

    public override Row Start { get; }

    public override Graph Graph => _setup.Federation.Graph!;

    public override bool HasModel => _last.Length > 0;

    public override string Digest
    {
        get
        {
            using StateDigest digest = new();
            foreach (NodeReport node in _last)
                digest.Add(node.Rows);
            return digest.ToString();
        }
    }

    public override (string RealTime, string Deaths, string Absence) Cautions =>
        (
            "its last round varies between runs",
            "",
            _setup.KnowsOptimum ? "the error refers to the optimum of the others" : "the loss refers to the others' models"
        );

    public override Measurement? Measure(IReadOnlyList<ProcessReport> reports, RunCounters counters)
    {
        if (_census.Of(reports) is not { Nodes: [_, ..] nodes } count)
            return null;
        _present.Are(count.Members);
        (string, double)[] counts =
        [
            ("rounds", nodes.Min(node => node.Rounds)),
            ("updates", counters.Updates),
            ("gradients", counters.Gradients),
            ("bytes", counters.BytesSent),
        ];
        Row point = MeasureBy(_present.Recorder);
        double ofAll = count.Members.Count == _setup.Nodes ? point[Error] : MeasureBy(_present.OfAll)[Error];
        return new(point, count.State with { ErrorOfAll = ofAll }, count.Members, count.Epoch, count.IsWhole)
        {
            Events = counters.Updates,
            Largest = Divergence.Of([.. nodes.Select(node => Divergence.Of(node.Rows))]),
        };

        Row MeasureBy(Recorder recorder) =>
            recorder.Measure(nodes.Length, (k, x) => nodes[k].Rows.CopyTo(x), counters.Time, default, counts);
    }

    /// <summary>The models of the end are the last measurement, so that all that is left speaks of the same moment.</summary>
    public override Measurement? End(IReadOnlyList<ProcessReport> reports, RunCounters counters)
    {
        counters.Take(reports);
        _last = _census.Of(reports)?.Nodes ?? [];
        return Measure(reports, counters);
    }

    public override double Releases(int node, RunCounters counters) => counters.GradientsOf(node);

    public override void Leave(RunFolder folder)
    {
        if (!HasModel)
            return;
        if (_setup.Experiment.Record.State == true)
            folder.Write(RunFolder.State, WriteState);
        _setup.WriteReported(folder, _setup.Reported(_present.Problem, Mean()));
    }

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
        _setup.Add(summary, run, _present.Recorder.Score(stop), _present.Problem, Mean);

    private double[] Mean()
    {
        double[] mean = LongVectors.New(_setup.Dimension);
        foreach (NodeReport node in _last)
        {
            for (int k = 0; k < mean.Length; k++)
                mean[k] += node.Rows[k] / _last.Length;
        }
        return mean;
    }

    private void WriteState(TextWriter text)
    {
        StateFile.WriteHead(text, _setup.Dimension);
        foreach (NodeReport node in _last)
            StateFile.WriteRow(text, Graph.NameOf(node.Node), node.Time, "x", node.Rows);
    }
}
