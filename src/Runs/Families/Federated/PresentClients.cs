using Gossip.Experiments.Measures;
using Gossip.Objectives;
using Gossip.Runs.Config;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Federated;

/// <summary>The problem of the clients that take part in a run on a cluster, and what measures models against it.</summary>
internal sealed class PresentClients
{
    private readonly FederatedSetup _setup;
    private readonly Dictionary<string, (Problem, Recorder)> _known = [];

    /// <summary>Begins with all clients.</summary>
    public PresentClients(FederatedSetup setup)
    {
        _setup = setup;
        OfAll = setup.Measuring(setup.Problem);
        (Problem, Recorder) = _known[NodeList.Text(Enumerable.Range(0, setup.Nodes))] = (setup.Problem, OfAll);
    }

    /// <summary>What measures against the problem of all clients.</summary>
    public Recorder OfAll { get; }

    public Problem Problem { get; private set; }

    public Recorder Recorder { get; private set; }

    /// <summary>From now on, these clients take part. Errors stay relative to the start of the run.</summary>
    public void Are(IReadOnlyList<int> clients)
    {
        string key = NodeList.Text(clients);
        if (!_known.ContainsKey(key))
            _known[key] = Of(clients);
        (Problem, Recorder) = _known[key];
    }

    public Row MeasureStart()
    {
        double[] start = _setup.Point ?? new double[_setup.Dimension];
        return OfAll.Measure(1, (_, x) => start.CopyTo(x), 0, default, ("rounds", 0), ("updates", 0), ("gradients", 0), ("bytes", 0));
    }

    /// <summary>Measures the servers' models against the optimum of the clients that take part, and that of all.</summary>
    public (Row Point, double ErrorOfAll) Measure(Turnout turnout, double time, (string, double)[] counts)
    {
        Are(turnout.Members);
        Row point = MeasureBy(Recorder);
        return (point, (Recorder == OfAll ? point : MeasureBy(OfAll))["relative_squared_distance"]);

        Row MeasureBy(Recorder recorder) =>
            recorder.Measure(
                turnout.Nodes.Length,
                (k, x) => turnout.Nodes[k].Rows.AsSpan(0, _setup.Dimension).CopyTo(x),
                time,
                default,
                counts
            );
    }

    private (Problem, Recorder) Of(IReadOnlyList<int> clients)
    {
        double sum = clients.Sum(_setup.Problem.Weight);
        double[] weights = new double[_setup.Nodes];
        foreach (int client in clients)
            weights[client] = _setup.Problem.Weight(client) / sum;
        Problem problem = _setup.Problem.Weighted(weights);
        problem.Lost = [.. Enumerable.Range(0, _setup.Nodes).Except(clients)];
        Recorder recorder = _setup.Measuring(problem);
        recorder.Origin = OfAll.Origin;
        return (problem, recorder);
    }
}
