using System.Globalization;
using System.Text;
using Gossip.Hosting.Monitoring;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip status</c> shows to people.</summary>
internal static class StatusText
{
    /// <summary>Tables longer than this show what is worst.</summary>
    private const int MostRows = 20;

    public static string Of(ClusterStatus status, bool verbose)
    {
        StringBuilder text = new();
        if (status.IsOfPeers) return OfPeers(status);
        if (status.Processes.IsEmpty) Line(text, "the cluster's state is unknown");
        else Line(text, $"{status.Members} of {status.Nodes} nodes in {status.Processes.Length} {(status.Processes.Length == 1 ? "process" : "processes")}{(status.Unseen.Length > 0 ? $", without {status.Unseen}" : "")}{(verbose ? $", membership {status.Epoch}" : "")}");
        string pace = double.IsNaN(status.UnitSeconds) ? "" : $", unit of time {ProgressView.Unit(status.UnitSeconds, status.Margin)}";
        if (!status.Processes.IsEmpty) Line(text, $"time {NumberFormat.Number(status.Time)}{pace}{(double.IsNaN(status.Error) ? "" : $", error {NumberFormat.Number(status.Error)}")}{(double.IsNaN(status.ConsensusDistance) ? "" : $", consensus distance {NumberFormat.Number(status.ConsensusDistance)}")}");
        if (MeasuredText(status.Measured) is { Length: > 0 } measured) Line(text, $"the common model at time {NumberFormat.Number(status.Measured!["time"])}: {measured}");
        if (status is { BusiestNode: { } load, BusiestNodeId: { } node, GradientSeconds: { } gradient }) Line(text, $"busiest node: {new BusiestNode(node, load)}; a gradient takes {NumberFormat.Number(gradient * 1e3)} ms");
        if (status.Server is { } server) Line(text, $"server at {server.Process}, term {server.Term}: {server.Rounds} rounds, {server.Updates} updates{(server.Absent.Length > 0 ? $", without clients {server.Absent}" : "")}");
        if (status.Epsilon is { } ε) Line(text, $"privacy: epsilon {NumberFormat.Number(ε)} is spent at the worst node");
        Table(text, ["process", "nodes", "unit of time", "over recommended", "checkpoint", "state"], status.Processes.Select(p =>
            (string[])[p.Name, p.Nodes, Milliseconds(p.UnitSeconds), double.IsNaN(p.Margin) ? "-" : NumberFormat.Number(p.Margin), double.IsNaN(p.CheckpointAgeSeconds) ? "none" : $"{p.CheckpointAgeSeconds:0} s old", p.State]));
        Table(text, ["node", "process", "gradients", "exchanges", "resends", "gradient", "busy"], status.NodeList.OrderByDescending(n => n.Resends).ThenBy(n => n.Node).Take(MostRows).OrderBy(n => n.Node).Select(n =>
            (string[])[$"{n.Node}", n.Process, $"{n.Gradients}", $"{n.Exchanges}", $"{n.Resends}", Milliseconds(n.GradientSeconds), n.Busy is { } busy ? SlowdownAnalysis.Share(busy) : "-"]), status.NodeList.Length);
        Table(text, ["edge", "planned per unit", "realised per unit", "latency", "deadline", "backlog"], status.Edges.OrderBy(e => double.IsNaN(e.RealisedRate) ? 0 : e.RealisedRate / e.PlannedRate).Take(MostRows).OrderBy(e => (e.I, e.J)).Select(e =>
            (string[])[$"{e.I}-{e.J}", NumberFormat.Number(e.PlannedRate), double.IsNaN(e.RealisedRate) ? "-" : $"{NumberFormat.Number(e.RealisedRate)} ({(100 * e.RealisedRate / e.PlannedRate).ToString("0", CultureInfo.InvariantCulture)} %)", Milliseconds(e.LatencySeconds), Milliseconds(e.DeadlineSeconds), $"{e.Backlog}"]), status.Edges.Length);
        // where exchanges are short and all edges are used, the table above says all
        EdgeStatus[] links = [.. status.UnusedEdges, .. status.Edges.Where(e => e.BitsPerSecond > 0)];
        Table(text, ["link", "exchange", "round trip", "bandwidth", "state"], links.OrderByDescending(e => e.LatencySeconds).Take(MostRows).OrderBy(e => (e.I, e.J)).Select(e =>
            (string[])[$"{e.I}-{e.J}", Milliseconds(e.LatencySeconds), Milliseconds(e.RoundTripSeconds), e.BitsPerSecond > 0 ? $"{NumberFormat.Number(e.BitsPerSecond / 1e6)} Mbit/s" : "-", e.PlannedRate > 0 ? "used" : "unused"]), links.Length);
        return WithVerdict(text, status);
    }

    private static string OfPeers(ClusterStatus status)
    {
        StringBuilder text = new();
        Line(text, $"{status.PeerStates.Count} {(status.PeerStates.Count == 1 ? "peer" : "peers")}");
        Table(text, ["peer", "state"], status.PeerStates.Select(p => (string[])[p.Name, p.State]));
        return WithVerdict(text, status);
    }

    private static string WithVerdict(StringBuilder text, ClusterStatus status)
    {
        Table(text, ["relayed link", "through"], status.Relayed.Take(MostRows).Select(link => (string[])[$"{link.From} - {link.To}", link.Through]), status.Relayed.Length);
        text.Append('\n');
        foreach (string note in status.Notes) Line(text, $"note: {note}");
        foreach (string problem in status.Problems) Line(text, $"problem: {problem}");
        if (status.Healthy) Line(text, "healthy");
        return text.ToString().TrimEnd();
    }

    private static string Milliseconds(double seconds) => double.IsNaN(seconds) ? "-" : $"{NumberFormat.Number(seconds * 1e3)} ms";

    private static string MeasuredText(IReadOnlyDictionary<string, double>? measured) => string.Join(", ", ((string[])["loss", "accuracy", "r2", "test_loss", "test_accuracy", "gradient_norm"])
        .Where(name => measured?.ContainsKey(name) == true)
        .Select(name => $"{(name == "accuracy" ? "node-weighted " : "")}{Column.Of(name).Title} "
            + $"{NumberFormat.Number(measured![name])}"));

    private static void Table(StringBuilder text, string[] head, IEnumerable<string[]> body, int all = 0)
    {
        string[][] rows = [head, .. body];
        if (rows.Length == 1) return;
        int[] widths = [.. head.Select((_, c) => rows.Max(row => row[c].Length))];
        text.Append('\n');
        foreach (string[] row in rows) Line(text, string.Join("  ", row.Select((cell, c) => cell.PadRight(widths[c]))).TrimEnd());
        if (all > rows.Length - 1) Line(text, $"the worst {rows.Length - 1} of {all}; --json shows all");
    }

    private static void Line(StringBuilder text, string line) => text.Append(line).Append('\n');
}
