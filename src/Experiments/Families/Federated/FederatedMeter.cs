using Gossip.Experiments.Families.Federated;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Methods.Federated;
using Gossip.Nodes.Federated;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Federated;

/// <summary>
/// Measures clients and their server on a cluster: the model of whoever holds the server in the greatest term, against the optimum of the
/// clients that take part.
/// </summary>
internal sealed class FederatedMeter : ClusterMeter
{
    private readonly FederatedSetup _setup;
    private readonly PresentClients _present;
    private readonly FederationState _state;
    /// <summary>Gradients of an update; null where clients differ in that.</summary>
    private readonly int? _gradientsEach;
    private ulong _term;
    private double _releases;
    private ServerReport? _server;
    private (ulong Term, long Version) _end;

    public FederatedMeter(FederatedSetup setup)
    {
        _setup = setup;
        _present = new(setup);
        _state = FederationState.Start(setup.Federation, setup.Point);
        LocalUpdate local = setup.Federation.Method.Local;
        _gradientsEach = local.StepsEach is null ? local.Steps * local.GradientsEach : null;
        Start = _present.OfAll.Measure(1, (_, x) => _state.Server.Model.CopyTo(x), 0, default, ("rounds", 0), ("updates", 0), ("gradients", 0), ("bytes", 0));
    }

    public override Row Start { get; }

    public override bool HasModel => _end.Term > 0;

    public override string Digest => _state.Digest();

    public override (string RealTime, string Deaths, string Absence) Cautions => (
        "results vary between runs", "", _setup.KnowsOptimum ? "the error refers to the optimum of the others" : "the loss refers to the others' models");

    public override Measurement? Measure(IReadOnlyList<ProcessReport> reports, RunCounters counters)
    {
        if (Holder(reports) is not { } holder) return null;
        (ServerReport server, int clients) = (holder.Server!, _setup.Nodes);
        if (holder.Nodes.FirstOrDefault(n => n.Node == clients) is not { } node) return null;
        int[] members = [.. Enumerable.Range(0, clients).Except(server.Absent)];
        if (members.Length == 0) return null;
        (_releases, _server) = (Math.Max(_releases, server.Releases), server);
        _present.Are(members);
        Row point = MeasureBy(_present.Recorder);
        double ofAll = members.Length == clients ? point["relative_squared_distance"] : MeasureBy(_present.OfAll)["relative_squared_distance"];
        string paused = reports.All(r => r.Paused.Length > 0) ? holder.Paused : "";
        ClusterState state = new(members.Length, clients, reports.Count, ofAll, reports.Max(r => r.Unit), reports.Min(r => r.Margin), paused);
        return new(point, state, members, server.Term, true) { Events = server.Updates, Largest = Divergence.Of(node.Rows.AsSpan(0, _setup.Dimension)) };

        Row MeasureBy(Recorder recorder) => recorder.Measure(1, (_, x) => node.Rows.AsSpan(0, _setup.Dimension).CopyTo(x), holder.Time, default,
            ("rounds", server.Rounds), ("updates", server.Updates), ("gradients", server.Updates * _gradientsEach ?? counters.Gradients), ("bytes", counters.BytesSent));
    }

    /// <summary>The state of the server at the end is the last measurement, so that all that is left speaks of the same moment.</summary>
    public override Measurement? End(IReadOnlyList<ProcessReport> reports, RunCounters counters)
    {
        if (Holder(reports) is not { } holder || Measure(reports, counters) is not { } reading) return null;
        ReadOnlySpan<double> book = holder.Nodes.First(n => n.Node == _setup.Nodes).Rows;
        _state.Take(book, holder.Time);
        if (_state.Server.Staleness is { Numbers: var tally }) book[^tally.Length..].CopyTo(tally);
        _end = (holder.Server!.Term, holder.Server.Version);
        return reading;
    }

    /// <summary>Until its whole state has come at the end, the server tells only of its worst client.</summary>
    public override double Releases(int node, RunCounters counters) => _setup.Federation.Method.Privacy is null ? counters.GradientsOf(node) : _end.Term == 0 ? _releases : _state.Releases(node);

    public override void Merge(TextWriter text, IEnumerable<string> recordings) => UpdateLog.Merge(text, recordings, _end.Term, _end.Version);

    public override void Leave(RunFolder folder)
    {
        if (HasModel) _setup.Leave(_state, folder, _present.Problem);
    }

    public override Summary Add(Summary summary, Outcome run, CancellationToken stop)
    {
        if (_server?.Standstill is { } why) summary = _server.Silent.IsEmpty ? summary with { SlowdownCauses = [why] } : summary with { Advice = why };
        foreach ((int client, double influence) in _server?.Shares ?? new Dictionary<int, double>())
            _state.Server.Latest?.Influences[client] = influence;
        return _setup.Add(summary, run, _state, _present.Recorder.Score(stop), _present.Problem);
    }

    public override void Dispose()
    {
        _state.Dispose();
        base.Dispose();
    }

    /// <summary>The report of whoever holds the server; null where nobody says so, or only somebody of an earlier term.</summary>
    private ProcessReport? Holder(IReadOnlyList<ProcessReport> reports)
    {
        ProcessReport? holder = reports.Where(r => r.Server is not null).MaxBy(r => r.Server!.Term);
        if (holder is null || holder.Server!.Term < _term) return null;
        _term = holder.Server.Term;
        return holder;
    }
}
