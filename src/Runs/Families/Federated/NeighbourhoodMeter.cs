using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.State;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Federated;

/// <summary>Measures servers on a graph on a cluster: the mean of the members' models, against the optimum of the members.</summary>
internal sealed class NeighbourhoodMeter(FederatedSetup setup) : ClusterMeter
{
    private readonly PresentClients _present = new(setup);

    /// <summary>The nodes whose models are the result.</summary>
    private NodeReport[] _last = [];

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

    public override Turnout End(Turnout turnout)
    {
        _last = turnout.Nodes;
        _present.Are(turnout.Members);
        return turnout;
    }

    public override void Leave(RunFolder folder)
    {
        if (_last is [])
            return;
        if (setup.Experiment.Record.State == true)
            folder.Write(RunFolder.State, WriteState);
        setup.WriteReported(folder, setup.Reported(_present.Problem, Mean()));
    }

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
        setup.Add(summary, run, Summed ?? _present.Recorder.Score(stop), _present.Problem, Mean);

    protected override Row MeasureStart() => _present.MeasureStart();

    protected override Row MeasureNow(Turnout turnout, Row counts)
    {
        (string, double)[] all = [("rounds", turnout.Nodes.Min(node => node.Rounds)), .. counts.Named("updates", "gradients", "bytes")];
        (Row point, LastErrorOfAll) = _present.Measure(turnout, counts.Time, all);
        return point;
    }

    private double[] Mean()
    {
        double[] mean = LongVectors.New(setup.Dimension);
        foreach (NodeReport node in _last)
        {
            for (int k = 0; k < mean.Length; k++)
                mean[k] += node.Rows[k] / _last.Length;
        }
        return mean;
    }

    private void WriteState(TextWriter text)
    {
        StateFile.WriteHead(text, setup.Dimension);
        foreach (NodeReport node in _last)
            StateFile.WriteRow(text, setup.Federation.Graph!.NameOf(node.Node), node.Time, "x", node.Rows);
    }
}
