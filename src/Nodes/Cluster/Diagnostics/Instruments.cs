using System.Diagnostics.Metrics;
using System.Globalization;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Cluster.Diagnostics;

/// <summary>
/// The metrics of a process, read off its <see cref="StatusSampler"/> when somebody collects them: nothing is counted twice and an event costs
/// nothing. Names are those of Prometheus without its endings: the exporter adds <c>_total</c> and units.
/// </summary>
internal sealed class Instruments : IDisposable
{
    /// <summary>The name of the meter.</summary>
    public const string Name = "Gossip";

    private readonly Meter _meter = new(Name);
    private readonly Health _health;

    /// <summary>Offers the metrics of the process whose health this is.</summary>
    public Instruments(Health health)
    {
        _health = health;
        OfProcess();
        OfNodes();
        OfEdges();
        OfServers();
    }

    /// <inheritdoc/>
    public void Dispose() => _meter.Dispose();

    private void OfProcess()
    {
        _meter.CreateObservableGauge("gossip.ready", () => _health.Ready().IsOk ? 1 : 0, null, "1 if the process takes part in the run, else 0");
        Gauge("gossip.time", null, "The method's time: 1 is one expected gradient per node", r => r.Time);
        Gauge("gossip.unit", "s", "Seconds per unit of time", r => r.Unit);
        Gauge("gossip.stability_margin", null, "The unit divided by the recommended unit; below 0.5 the run is outside its safe region", r => r.Margin);
        Gauge("gossip.paused", null, "1 if the process's clocks are paused, else 0", r => r.Paused.Length > 0 ? 1 : 0);
        Gauge("gossip.held", null, "1 if the process is paused on request or has spent its privacy budget, else 0", r => r.IsHeld ? 1 : 0);
        Gauge("gossip.membership", null, "The current membership as a number below 2^32, equal at all processes that agree; with a server, its term", r => r.Epoch % (1UL << 32));
        Counter("gossip.memberships", null, "Memberships that the process has entered; each change of members creates one", r => r.Epochs);
        Gauge("gossip.members", null, "Nodes that take part", r => r.Members);
        Gauge("gossip.nodes", null, "Nodes of the experiment", r => r.AllNodes);
        Gauge("gossip.nodes.own", null, "Nodes that this process owns", (_, p) => p.Host.OwnNodes.Count);
        Gauge("gossip.processes", null, "Processes in the cluster, this one included", r => r.Others.Length + 1);
        Counter("gossip.sent", "By", "Bytes sent to other processes' nodes", r => r.BytesSent);
        Counter("gossip.received", "By", "Bytes received from other processes' nodes", (_, p) => p.Host.BytesReceived);
        Counter("gossip.messages.dropped", null, "Messages to other processes' nodes that could not be sent", (_, p) => p.Host.Dropped);
        Gauge("gossip.state", "By", "Size of the rows of this process's nodes", (r, p) => (p.Host is LiveHost { HasSingleRows: true } ? 4.0 : 8.0) * r.Dimension * r.RowNames.Length * r.Nodes.Length);
        Gauge("gossip.clock.lateness", "s", "The delay of the clocks, smoothed", (_, p) => p.Host.Clocks.Lateness);
        Gauge("gossip.mailbox.wait", "s", "The longest wait in a node's mailbox", (_, p) => p.Host.Clocks.Waiting);
        Gauge("gossip.checkpoint.age", "s", "The largest age of a node's last checkpoint; absent without checkpoints", r => r.CheckpointAge);
        Counter("gossip.checkpoint.failures", null, "Checkpoints that could not be written", r => r.CheckpointFailures);
        Gauge("gossip.certificate.left", "s", "The time until the process's certificate expires; absent without one", (_, p) => p.Host.Options.Certificate?.TimeLeft.TotalSeconds ?? double.NaN);
    }

    private void OfNodes()
    {
        NodeCounter("gossip.node.gradients", null, "Gradients applied", n => n.Gradients);
        NodeCounter("gossip.node.exchanges", null, "Exchanges applied at the node's end", n => n.Exchanges);
        NodeCounter("gossip.node.resends", null, "Messages sent again because they did not arrive in time", n => n.Resends);
        NodeGauge("gossip.node.gradient", "s", "The duration of a gradient, or of a client's local round, smoothed", n => n.GradientSeconds);
        NodeGauge("gossip.node.staleness", null, "Units of time since the node's last event", n => n.Staleness);
    }

    private void OfEdges()
    {
        EdgeGauge("gossip.edge.planned_rate", null, "Planned exchanges per unit of time", (_, _, e) => e.Rate);
        EdgeGauge("gossip.edge.realised_rate", null, "Exchanges per unit of time over the last half minute", (p, n, e) => p.Realised(n, e.Peer));
        _meter.CreateObservableCounter("gossip.edge.exchanges", () => Edges((_, _, e) => e.Exchanges).Select(m => new Measurement<long>((long)m.Value, m.Tags)), null, "Exchanges on the edge since members last changed");
        EdgeGauge("gossip.edge.latency", "s", "The duration of an exchange, smoothed", (_, _, e) => e.Exchanges > 0 ? e.RoundTrip : double.NaN);
        EdgeGauge("gossip.edge.deadline", "s", "The time after which a missing message is sent again", (_, _, e) => e.Deadline);
        EdgeGauge("gossip.edge.backlog", null, "1 while the node waits at an exchange on this edge", (_, _, e) => e.Waiting);
        EdgeGauge("gossip.edge.disagreement", null, "The distance between the two ends' messages at the last exchange; 0 at consensus", (_, _, e) => e.Disagreement);
    }

    private void OfServers()
    {
        _meter.CreateObservableCounter("gossip.federated.rounds", () => Server(s => s.Rounds), null, "Completed rounds, at the process that hosts the server");
        _meter.CreateObservableCounter("gossip.federated.updates", () => Server(s => s.Updates), null, "Received updates, at the process that hosts the server");
        _meter.CreateObservableGauge("gossip.federated.term", () => Server(s => (long)s.TermNumber), null, "The server's term, at the process that hosts the server");
        _meter.CreateObservableGauge("gossip.federated.absent", () => Server(s => s.Absent.Length), null, "Clients whose processes are missing, at the process that hosts the server");
    }

    private void Gauge(string name, string? unit, string what, Func<ProcessReport, double> read) => Gauge(name, unit, what, (report, _) => read(report));

    private void Gauge(string name, string? unit, string what, Func<ProcessReport, StatusSampler, double> read)
    {
        _meter.CreateObservableGauge(name, () => Process(read).Where(v => !double.IsNaN(v)).Select(v => new Measurement<double>(v)), unit, what);
    }

    private void Counter(string name, string? unit, string what, Func<ProcessReport, long> read) => Counter(name, unit, what, (report, _) => read(report));

    private void Counter(string name, string? unit, string what, Func<ProcessReport, StatusSampler, long> read)
    {
        _meter.CreateObservableCounter(name, () => Process(read).Select(v => new Measurement<long>(v)), unit, what);
    }

    private void NodeGauge(string name, string? unit, string what, Func<NodeReport, double> read) => _meter.CreateObservableGauge(name, () => Nodes(read), unit, what);

    private void NodeCounter(string name, string? unit, string what, Func<NodeReport, long> read) => _meter.CreateObservableCounter(name, () => Nodes(read), unit, what);

    private void EdgeGauge(string name, string? unit, string what, Func<StatusSampler, int, EdgeReport, double> read) => _meter.CreateObservableGauge(name, () => Edges(read), unit, what);

    private IEnumerable<T> Process<T>(Func<ProcessReport, StatusSampler, T> read)
    {
        if (_health.Pulse is { Last: { } report } pulse) yield return read(report, pulse);
    }

    private IEnumerable<Measurement<T>> Nodes<T>(Func<NodeReport, T> read) where T : struct
    {
        if (_health.Pulse is not { Last: { } report }) yield break;
        // a server's own entry comes after all clients
        foreach (NodeReport node in report.Nodes)
            if (node.Node < report.AllNodes) yield return new(read(node), new KeyValuePair<string, object?>("node", node.Node));
    }

    private IEnumerable<Measurement<double>> Edges(Func<StatusSampler, int, EdgeReport, double> read)
    {
        if (_health.Pulse is not { Last: { Epoch: not 0 } report } pulse) yield break;
        foreach (NodeReport node in report.Nodes)
            foreach (EdgeReport edge in node.Edges)
                if (edge.Rate > 0 && read(pulse, node.Node, edge) is var value && !double.IsNaN(value))
                    yield return new(value, new KeyValuePair<string, object?>("edge", string.Create(CultureInfo.InvariantCulture, $"{node.Node}-{edge.Peer}")));
    }

    private IEnumerable<Measurement<long>> Server(Func<ServerReport, long> read)
    {
        if (_health.Pulse is { Last.Server: { } server }) yield return new(read(server));
    }
}
