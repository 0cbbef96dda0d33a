using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Federated;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Federated;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Federated;

/// <summary>Measures the model of a cluster's server, against the optimum of the clients that take part.</summary>
internal sealed class FederatedMeter(FederatedSetup setup) : ClusterMeter
{
    private readonly PresentClients _present = new(setup);
    private readonly FederationState _state = FederationState.Start(setup.Federation, setup.Point);

    /// <summary>The server at the end; null until then.</summary>
    private ServerReport? _server;

    public override string Digest => _state.Digest();

    public override Turnout End(Turnout turnout)
    {
        _server = turnout.Leader.Server;
        _present.Are(turnout.Members);
        ReadOnlySpan<double> book = turnout.Nodes[0].Rows;
        _state.Take(book, turnout.Leader.Time);
        if (_state.Server.Staleness is { Numbers: var tally }) book[^tally.Length..].CopyTo(tally);
        return turnout;
    }

    public override double Releases(int node, long gradients) =>
        setup.Federation.Method.Privacy is null ? gradients : _state.Releases(node);

    public override void Merge(TextWriter text, IEnumerable<string> recordings) =>
        UpdateLog.Merge(text, recordings, _server?.Term ?? 0, _server?.Version ?? 0);

    public override void Leave(RunFolder folder)
    {
        if (_server is not null) setup.Leave(_state, folder, _present.Problem);
    }

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop)
    {
        if (_server?.Standstill is { } why)
            summary = _server.Silent.IsEmpty ? summary with { SlowdownCauses = [why] } : summary with { Advice = why };
        foreach ((int client, double influence) in _server?.Shares ?? new Dictionary<int, double>())
            _state.Server.Latest?.Influences[client] = influence;
        return setup.Add(summary, run, _state, Summed ?? _present.Recorder.Score(stop), _present.Problem);
    }

    public override void Dispose()
    {
        _state.Dispose();
        base.Dispose();
    }

    protected override Row MeasureStart() => _present.MeasureStart();

    protected override Row MeasureNow(Turnout turnout, Row counts)
    {
        ServerReport server = turnout.Leader.Server!;
        LocalUpdate local = setup.Federation.Method.Local;
        double gradients = local.StepsEach is null ? server.Updates * local.Steps * local.GradientsEach : counts["gradients"];
        (string, double)[] own = [("rounds", server.Rounds), ("updates", server.Updates), ("gradients", gradients)];
        (Row point, LastErrorOfAll) = _present.Measure(turnout, counts.Time, [.. own, .. counts.Named("bytes")]);
        return point;
    }
}
