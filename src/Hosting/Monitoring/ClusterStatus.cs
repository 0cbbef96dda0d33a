using System.Collections.Immutable;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Wire;

namespace Gossip.Hosting.Monitoring;

/// <summary>Where a running cluster stands, and what is wrong with it. Numbers that are not known are null in JSON.</summary>
internal sealed record ClusterStatus
{
    private const double SafeMargin = 0.5;

    private static readonly JsonSerializerOptions Options = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new FiniteOrNull() },
    };

    /// <summary>Whether nothing is wrong.</summary>
    public bool Healthy => Problems.IsEmpty;

    /// <summary>What is wrong, a sentence each.</summary>
    public required ImmutableArray<string> Problems { get; init; }

    /// <summary>What was ordered and is in force, a sentence each.</summary>
    public required ImmutableArray<string> Notes { get; init; }

    /// <summary>The epoch that most nodes are in, as 16 hexadecimal digits; a server's term.</summary>
    [JsonPropertyName("membership")]
    public required string Epoch { get; init; }

    /// <summary>Nodes that take part, of processes that answer.</summary>
    public required int Members { get; init; }

    /// <summary>Nodes of the experiment.</summary>
    public required int Nodes { get; init; }

    /// <summary>d.</summary>
    public required int Dimension { get; init; }

    /// <summary>The latest time of any process.</summary>
    public required double Time { get; init; }

    /// <summary>Seconds per unit of time, the longest of any process.</summary>
    public required double UnitSeconds { get; init; }

    /// <summary>The unit over the shortest that is safe, the least of any process.</summary>
    [JsonPropertyName("stability_margin")]
    public required double Margin { get; init; }

    /// <summary>How long a gradient takes on the slowest node; null where <see cref="BusiestNode"/> is.</summary>
    public double? GradientSeconds { get; init; }

    /// <summary>B of <see cref="Runs.Results.BusiestNode"/>, as measured; null where there are no edges, or too little is known.</summary>
    public double? BusiestNode { get; init; }

    /// <summary>The number of that node.</summary>
    public int? BusiestNodeId { get; init; }

    /// <summary>Gradients of the nodes that take part, in their present lives.</summary>
    public required long Gradients { get; init; }

    /// <summary>Bytes sent by the processes that are there.</summary>
    public required long BytesSent { get; init; }

    /// <summary>(1/n) Σ|xᵢ − x̄|² over the nodes that take part; NaN of federated runs. For large models, it is the members' last measurement.</summary>
    public required double ConsensusDistance { get; init; }

    /// <summary>The relative mean squared distance to the optimum of those that take part; NaN where it was not measured.</summary>
    [JsonPropertyName("relative_squared_distance")]
    public double Error { get; init; } = double.NaN;

    /// <summary>The most privacy that a node of these processes has spent; null without privacy.</summary>
    public double? Epsilon { get; init; }

    /// <summary>What the members last measured of their common model, by the names of columns; null where they measure nothing.</summary>
    public IReadOnlyDictionary<string, double>? Measured { get; init; }

    /// <summary>The processes.</summary>
    public required ImmutableArray<ProcessStatus> Processes { get; init; }

    /// <summary>The nodes, by number.</summary>
    public required ImmutableArray<NodeStatus> NodeList { get; init; }

    /// <summary>The edges in force.</summary>
    public required ImmutableArray<EdgeStatus> Edges { get; init; }

    /// <summary>The server of a federated run, or null.</summary>
    public ServerStatus? Server { get; init; }

    /// <summary>The lanes of processes that did not answer: nothing is known of them.</summary>
    public required ImmutableArray<string> Silent { get; init; }

    /// <summary>The links that go through a relay, each once.</summary>
    public ImmutableArray<RelayedLink> Relayed { get; init; } = [];

    /// <summary>The nodes that were taken out on purpose.</summary>
    public ImmutableArray<int> Excluded { get; init; } = [];

    /// <summary>The edges that the plan in force does not use. Probes time them.</summary>
    public ImmutableArray<EdgeStatus> UnusedEdges { get; init; } = [];

    /// <summary>Whether the processes belong to training loops of the user. The state of each process then says all.</summary>
    internal bool IsOfPeers { get; init; }

    /// <inheritdoc cref="PoolReport.FittingNodes"/>
    private int[] FittingNodes { get; init; } = [];

    /// <summary>The name and the state of each peer. A process of an experiment may have several.</summary>
    internal IReadOnlyList<(string Name, string State)> PeerStates { get; init; } = [];

    /// <summary>The problem of a cluster whose time was the same at both looks.</summary>
    internal const string NoProgress = "no progress: time has stopped";

    /// <summary>From what processes said at two moments, the rates between them, and the lanes of all that were asked.</summary>
    public static ClusterStatus Of(IReadOnlyList<ProcessReport> first, IReadOnlyList<ProcessReport> second, EdgeRates rates, IEnumerable<PeerAddress> asked)
    {
        ProcessReport[] living = [.. second.Where(r => r.Epoch != 0)];
        ulong epoch = living.GroupBy(r => r.Epoch).OrderByDescending(g => g.Sum(r => r.Nodes.Length)).Select(g => g.Key).FirstOrDefault();
        ProcessReport[] inIt = [.. living.Where(r => r.Epoch == epoch)];
        ProcessReport? holder = inIt.Where(r => r.Server is not null).MaxBy(r => r.Server!.Term);
        double time = inIt.Select(r => r.Time).DefaultIfEmpty().Max(), before = first.Where(r => r.Epoch == epoch && epoch != 0).Select(r => r.Time).DefaultIfEmpty(time).Max();
        MeasuredLinks? links = MeasuredLinks.Of(inIt);
        EdgeStatus[] edges = [.. inIt.SelectMany(r => r.Nodes).SelectMany(n => n.Edges.Select(e => Of(n, e, rates, time - before))).OrderBy(e => (e.I, e.J))];
        ClusterStatus status = new()
        {
            GradientSeconds = links?.GradientSeconds,
            BusiestNode = links?.Busiest.Load,
            BusiestNodeId = links?.Busiest.Node,
            Excluded = [.. second.SelectMany(r => r.Excluded).Distinct().Order()],
            Relayed = [.. second.SelectMany(r => r.Relayed ?? []).Select(link => string.CompareOrdinal(link.From, link.To) < 0 ? link : new(link.To, link.From, link.Through))
                .DistinctBy(link => (link.From, link.To)).OrderBy(link => link.From, StringComparer.Ordinal).ThenBy(link => link.To, StringComparer.Ordinal)],
            Epsilon = second.Max(r => r.Epsilon),
            Measured = MemberRecord.Latest(second),
            IsOfPeers = second.Any(r => r.IsPeer),
            PeerStates = [.. second.SelectMany(r => r.Peers?.Select(peer => (peer.Name, peer.Describe())) ?? [(r.Name, r.Standing)])],
            Problems = [],
            Notes = [],
            Epoch = epoch.ToString("x16", CultureInfo.InvariantCulture),
            // others may still count nodes whose process has just died
            Members = Math.Min(holder?.Members ?? inIt.Select(r => r.Members).DefaultIfEmpty().Max(), inIt.Sum(r => NodesOf(r).Count())),
            Nodes = second.Select(r => r.AllNodes).DefaultIfEmpty().Max(),
            Dimension = second.Select(r => r.Dimension).DefaultIfEmpty().Max(),
            Time = time,
            UnitSeconds = inIt.Select(r => r.Unit).DefaultIfEmpty(double.NaN).Max(),
            Margin = inIt.Select(r => r.Margin).DefaultIfEmpty(double.NaN).Min(),
            Gradients = inIt.Sum(r => r.Nodes.Sum(n => n.Gradients)),
            BytesSent = second.Sum(r => r.BytesSent),
            ConsensusDistance = ConsensusOf(inIt),
            Processes = [.. second.Select(r => Of(r, epoch))],
            NodeList = [.. second.SelectMany(r => NodesOf(r).Select(n => new NodeStatus(n.Node, r.Name, n.Gradients, n.Exchanges, n.Resends, n.GradientSeconds, n.Staleness) { Busy = n.Busy })).OrderBy(n => n.Node)],
            Edges = [.. edges.Where(e => e.PlannedRate > 0)],
            UnusedEdges = [.. edges.Where(e => e.PlannedRate == 0)],
            Silent = [.. asked.Except(second.Select(r => r.Lane).OfType<PeerAddress>()).Select(lane => $"{lane}").Order(StringComparer.Ordinal)],
            Server = holder is null ? null : new(holder.Name, holder.Server!.TermNumber, holder.Server.Rounds, holder.Server.Updates, Runs.Config.NodeList.Text(holder.Server.Absent)),
        };
        if (status.IsOfPeers) status = status with { Members = second.Sum(r => r.Peers?.Count ?? 0), Time = second.Max(r => r.Time) };
        if (second.SelectMany(PoolReport.FittingNodes).ToArray() is [_, ..] fitting)
            status = status with { FittingNodes = fitting, Members = fitting.Length, Time = second.Max(r => r.Pool?.Time ?? 0) };
        string[] excluded = status.Excluded.IsEmpty ? [] : [$"excluded: {Runs.Config.NodeList.Text(status.Excluded)}"];
        string[] ordered =
            [.. inIt.Where(r => r.Rates.Length > 0).Take(1).Select(r => $"rates on request: {r.Rates}"), .. excluded,
                .. SpeedsOfPool(second), .. ChangesOfPool(second)];
        bool isHeld = second.Any(r => r.IsHeld);
        return status with { Problems = [.. status.Faults(second, isHeld || time > before)], Notes = isHeld ? [second.Any(r => r.Paused == Ledger.Spent) ? Ledger.Spent : "its clocks are paused on request", .. ordered] : [.. ordered] };
    }

    /// <summary>Whether these reports come from the same processes, with the same nodes, the same of them have started, and a server is still there.</summary>
    internal bool Describes(IReadOnlyList<ProcessReport> reports) =>
        Processes.Select(Outline).ToHashSet().SetEquals(reports.Select(r => Outline(Of(r, r.Epoch))))
        && (Server is null || reports.Any(r => r.Server is not null));

    /// <summary>How many nodes have a state to export. Those of a process that has not started, or has yet to rejoin, have none.</summary>
    internal int StartedNodes => NodeList.Count(node => Processes.Any(process => process.Name == node.Process && process.HasStarted));

    private static (string Name, string Nodes, bool HasStarted) Outline(ProcessStatus process) => (process.Name, process.Nodes, process.HasStarted);

    /// <summary>As one JSON object.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, Options);

    /// <summary>The nodes that no process spoke of, as 0-3,7.</summary>
    public string Unseen => Runs.Config.NodeList.Text(UnseenNodes);

    private int[] UnseenNodes => [.. Enumerable.Range(0, Nodes).Except([.. Excluded, .. FittingNodes, .. NodeList.Select(n => n.Node)])];

    private IEnumerable<string> Faults(IReadOnlyList<ProcessReport> reports, bool moves)
    {
        foreach (string lane in Silent) yield return $"the process at {lane} does not answer";
        if (reports.Count == 0) yield return "no process reports its state";
        foreach (ProcessReport report in reports.Where(report => !report.IsSpare && !PoolReport.FittingNodes(report).Any()))
        {
            if (report.Paused.Length > 0 && !report.IsHeld) yield return $"{report.Name}: {report.Paused}";
            else if (report.Epoch == 0 && !report.IsPeer) yield return $"{report.Name}: {report.Standing}";
            else if (report.Epoch.ToString("x16", CultureInfo.InvariantCulture) != Epoch) yield return $"{report.Name}: has another membership than most";
            if (report.Server?.Standstill is { } why) yield return why;
            if (report.Trouble.Length > 0) yield return $"{report.Name}: {report.Trouble}";
        }
        if (Members + Excluded.Length < Nodes) yield return $"{Members} of {Nodes} nodes take part";
        if (UnseenNodes is [_, ..] unseen) yield return $"the state of {Runs.Config.NodeList.Named(unseen)} is unknown";
        if (Members > 0 && !moves && !IsOfPeers && FittingNodes is []) yield return NoProgress;
        if (Margin < SafeMargin) yield return $"outside the safe region: the unit of time is {NumberFormat.Number(Margin)} times the recommended one";
        foreach (EdgeStatus edge in Edges.Where(e => e.IsShort))
            yield return $"edge {edge.I}-{edge.J} delivers {NumberFormat.Number(edge.RealisedRate)} exchanges per unit of time instead of {NumberFormat.Number(edge.PlannedRate)}";
    }

    private static string[] SpeedsOfPool(IReadOnlyList<ProcessReport> reports) =>
        PoolReport.SpeedsIn(reports) is { Count: > 0 } speeds ? [PoolWords.Speeds(speeds)] : [];

    /// <summary>The last changes of a pool, a note each.</summary>
    private static IEnumerable<string> ChangesOfPool(IReadOnlyList<ProcessReport> reports) =>
        from change in (PoolReport.Latest(reports)?.Changes ?? []).TakeLast(5)
        select $"pool: {PoolWords.Change(change)}";

    /// <summary>All but a server, which is reported as one more.</summary>
    private static IEnumerable<NodeReport> NodesOf(ProcessReport r) => r.Nodes.Where(n => n.Node < r.AllNodes || r.AllNodes == 0);

    private static ProcessStatus Of(ProcessReport r, ulong epoch)
    {
        string state = r.IsStopping ? "is stopping" : r.Paused.Length > 0 ? r.Paused : r.Epoch == 0 ? r.Standing : r.Epoch == epoch ? "runs" : "has another membership";
        return new(r.Name, r.ProcessId, Runs.Config.NodeList.Text(NodesOf(r).Select(n => n.Node)), r.Epoch.ToString("x16", CultureInfo.InvariantCulture), state, r.Unit, r.Margin, r.BytesSent, r.CheckpointAge);
    }

    private static EdgeStatus Of(NodeReport node, EdgeReport edge, EdgeRates rates, double span) =>
        new(node.Node, edge.Peer, edge.Rate, rates.Of(node.Node, edge.Peer), edge.Exchanges, edge.Rate * span, Known(edge.RoundTrip), edge.Deadline, edge.Waiting)
        {
            RoundTripSeconds = Known(edge.Ping),
            BitsPerSecond = Known(edge.BitsPerSecond),
        };

    private static double Known(double measured) => measured > 0 ? measured : double.NaN;

    /// <summary>The consensus distance of the estimates in these reports; without estimates, the one that the members have last measured.</summary>
    internal static double ConsensusOf(IReadOnlyList<ProcessReport> reports)
    {
        if (reports.Any(r => r.Server is not null)) return double.NaN;
        double[][] rows = [.. reports.SelectMany(r => r.Nodes).Select(n => n.Rows)];
        if (rows is [] or [[], ..]) return MemberRecord.Latest(reports)?.GetValueOrDefault("consensus_distance", double.NaN) ?? double.NaN;
        double[] mean = Mean(rows);
        return rows.Average(x => x.Zip(mean, (a, b) => (a - b) * (a - b)).Sum());
    }

    private static double[] Mean(double[][] rows) => [.. Enumerable.Range(0, rows[0].Length).Select(c => rows.Average(x => x[c]))];
}
