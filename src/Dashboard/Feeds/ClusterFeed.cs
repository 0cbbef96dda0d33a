using System.Globalization;
using Gossip.Core;
using Gossip.Dashboard.Views;
using Gossip.Experiments.Measures;
using Gossip.Hosting.Members;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Dashboard.Feeds;

/// <summary>
/// Puts on a board what the processes of a running cluster say. Where nobody measures against the optimum, a node's error is its
/// distance to the mean of all that were heard; where nobody knows the graph, it is put together from what nodes say of their edges. What has been seen once and is silent is shown as gone.
/// </summary>
/// <param name="board">The board.</param>
/// <param name="title">The experiment's name, until a process tells it.</param>
/// <param name="subtitle">What runs, in a line.</param>
/// <param name="isOutside">Whether the page outlasts the run. It then tells who comes and goes, and follows the next run.</param>
internal sealed class ClusterFeed(DashboardState board, string title, string subtitle = "", bool isOutside = false)
{
    /// <summary>What is known where nobody measures.</summary>
    private static readonly string[] Unmeasured = ["time", "consensus_distance", "rounds", "updates"];

    private readonly Lock _gate = new();
    private readonly Dictionary<Edge, ExchangeRateEstimator> _paces = [];
    private readonly Dictionary<Edge, EdgeReport> _edges = [];
    private readonly SortedDictionary<int, (NodeReport Report, string Process)> _nodes = [];
    private readonly SortedDictionary<string, ProcessReport> _processes = new(StringComparer.Ordinal);
    private readonly HashSet<string> _there = [];
    private PeerTable _peers = new();
    private HashSet<int> _members = [];
    private Graph? _graph;
    private bool _hasBegun;
    private bool _hasEnded;
    private bool _isFit;

    /// <summary>The number under which a single server reports, which is no node of the run; null without one.</summary>
    private int? _server;

    /// <summary>What the members have last measured together. Those that have just taken other nodes know nothing of it.</summary>
    private Row? _agreed;

    /// <summary>The last measurement; null while nobody has measured.</summary>
    private Row? _point;
    private double _recorded = double.NegativeInfinity;

    /// <summary>Told what is measured of the whole cluster, by columns: where nobody else measures, how far apart the nodes that were heard are.</summary>
    public Action<IEnumerable<(string Column, double Value)>>? Measured { get; init; }

    /// <summary>The figures that only the process of the page knows.</summary>
    internal Func<IEnumerable<Tile>> OwnTiles { get; init; } = () => [];

    /// <summary>Counts the seconds of the run.</summary>
    internal Timeline Timeline { get; set; } = new(TimeProvider.System);

    /// <summary>Whether anybody sees the board.</summary>
    internal bool IsWatched => board.IsWatched;

    /// <summary>Shows the end that a process has told of. The silence that follows is no loss.</summary>
    public void End(RunEnd end)
    {
        lock (_gate)
        {
            if (_hasEnded) return;
            _hasEnded = true;
            board.End(end, isLast: false);
            board.Note("", end.Words);
        }
    }

    /// <summary>Shows what was seen. For several threads.</summary>
    public void Take(ClusterSnapshot sight)
    {
        lock (_gate)
        {
            IReadOnlyList<ProcessReport> reports = [.. sight.Reports.Select(WithFittingNodes)];
            sight = sight with { Reports = reports };
            if (isOutside && _processes.Count > 0 && reports.Count > 0 && !reports.Any(IsKnown)) Forget();
            if (_hasEnded) return;
            title = reports.Select(r => r.Run).FirstOrDefault(name => name is not null) ?? title;
            _isFit |= reports.Any(r => r.Fit is not null);
            board.Tell = sight.Tell;
            _graph ??= sight.Graph;
            if (reports.Any(r => r.Pool?.HasResult == true))
            {
                board.Restate("stopping", "the members fetch and write the result");
                return;
            }
            // Each of several models counts its passes from 0.
            if (!_hasBegun || _point is null && sight.Point is not null || _isFit && sight.Point?.Time < _recorded)
            {
                board.Begin(sight.Point?.Columns.Names ?? Unmeasured);
                _recorded = double.NegativeInfinity;
            }
            _hasBegun = true;
            _point = sight.Point ?? _point;
            _agreed = MemberRecord.RowOf(MemberRecord.Latest(reports)) ?? _agreed;
            Remember(reports);
            ClusterCondition condition = new(reports, Numbers());
            _members = condition.Present;
            Timeline.Take(sight, condition);
            (double[] distances, double consensus) = Consensus(SmallRun.Holds(reports) ? reports : []);
            if (double.IsNaN(consensus) && Server(reports) is null) consensus = sight.Point?["consensus_distance"] ?? double.NaN;
            if (sight.Point is { } point) Measured?.Invoke(point.Columns.Names.Zip(point.Values));
            else if (_point is null) Measured?.Invoke([("consensus_distance", consensus)]);
            Record(sight, reports, consensus);
            RunStatus status = Status(reports, condition);
            if (_nodes.Count == 0)
            {
                Tile[] measured = _point is null ? [] : [.. Charts.TilesOf(_point.Cells(), _point.Columns.Names)];
                board.Show(_peers.HasPeers ? _peers.Complete(status, measured) : status with { Tiles = [.. OwnTiles(), .. measured] });
                return;
            }
            Draw();
            Shading shading = new(Numbers(), Errors(sight, distances));
            board.Show(status with
            {
                TakesOrders = reports.Count > 0 && !_isFit,
                TakesRates = reports.Count > 0 && _edges.Count > 0,
                Rates = reports.Select(r => r.Rates).FirstOrDefault(r => r.Length > 0) ?? "",
                Tiles = Tiles(reports, consensus),
                ErrorName = sight.NodeErrors is not null ? "distance² to the optimum" : "distance² to the mean",
                ErrorRange = shading.Range,
                Nodes = [.. Numbers().Select(node => Line(node, shading) with { State = condition.StateOf(node, status.State) })],
                Edges = Edges(),
                Processes = [.. _processes.Values.Select(Line)],
            });
        }
    }

    /// <summary>The nodes of a fit have no clocks and no reports. To the page, they are those of one epoch.</summary>
    private static ProcessReport WithFittingNodes(ProcessReport report) =>
        report.Fit is not { } fit ? report : report with
        {
            Epoch = 1,
            Paused = fit.IsPassing ? "" : "paused: the members wait for each other",
            Nodes = [.. fit.Nodes.Select(node => new NodeReport(node, 0, 0, 0, 0, 0, [], []))],
        };

    private bool IsKnown(ProcessReport report) => _processes.GetValueOrDefault(report.Name)?.ProcessId == report.ProcessId;

    /// <summary>Only new processes answer, so nothing that was seen is of their run.</summary>
    private void Forget()
    {
        board.Clear();
        _paces.Clear();
        _edges.Clear();
        _nodes.Clear();
        _processes.Clear();
        _there.Clear();
        _peers = new();
        Timeline = Timeline.Anew();
        _point = _agreed = null;
        _server = null;
        _hasBegun = _hasEnded = _isFit = false;
    }

    private void Remember(IReadOnlyList<ProcessReport> reports)
    {
        _peers.Remember(reports);
        // The last answer of a member that has left its pool still names its nodes.
        foreach (ProcessReport report in reports.OrderBy(r => r.Pool?.Seconds))
        {
            _processes[report.Name] = report;
            if (report is { Server: not null, Nodes: [.., var server] }) _server = server.Node;
            if (_there.Add(report.Name) && isOutside) board.Note(report.Name, $"process {report.ProcessId} answers");
            foreach (NodeReport node in report.Nodes)
            {
                _nodes[node.Node] = (node, report.Name);
                Retire(node);
                foreach (EdgeReport edge in node.Edges)
                {
                    Edge key = Edge.Between(node.Node, edge.Peer);
                    _edges[key] = edge;
                    if (!_paces.TryGetValue(key, out ExchangeRateEstimator? pace)) _paces[key] = pace = new();
                    pace.Look(report.Time, edge.Exchanges, edge.Rate);
                }
            }
        }
        foreach (string name in _there.Except(reports.Select(r => r.Name)).ToArray())
        {
            _there.Remove(name);
            if (isOutside) board.Note(name, "no longer answers");
        }
    }

    /// <summary>An edge that its node speaks of no more is not used in the present epoch; one that only mended the graph is forgotten.</summary>
    private void Retire(NodeReport node)
    {
        foreach (Edge edge in _edges.Keys.Where(e => e.I == node.Node && node.Edges.All(report => report.Peer != e.J)).ToArray())
        {
            if (_graph is { } graph && graph.IndexOf(edge.I, edge.J) < 0) _edges.Remove(edge);
            else _edges[edge] = _edges[edge] with { Rate = 0 };
        }
    }

    private IEnumerable<int> Numbers() => _graph is null ? _nodes.Keys : Enumerable.Range(0, _graph.Nodes).Union(_nodes.Keys);

    /// <summary>Squared distances to the mean of the estimates that were heard, and their mean; NaN where there are none.</summary>
    private (double[] Distances, double Mean) Consensus(IReadOnlyList<ProcessReport> reports)
    {
        double[] distances = new double[_nodes.Keys.DefaultIfEmpty(-1).Max() + 1];
        Array.Fill(distances, double.NaN);
        NodeReport[] heard = [.. reports.Where(r => r.Epoch != 0).SelectMany(r => r.Nodes).Where(n => n.Rows.Length > 0)];
        if (heard.Length < 2 || heard.Any(n => n.Rows.Length != heard[0].Rows.Length)) return (distances, double.NaN);
        double[] mean = new double[heard[0].Rows.Length];
        foreach (NodeReport node in heard)
            for (int c = 0; c < mean.Length; c++) mean[c] += node.Rows[c] / heard.Length;
        double sum = 0;
        foreach (NodeReport node in heard)
        {
            double distance = 0;
            for (int c = 0; c < mean.Length; c++) distance += (node.Rows[c] - mean[c]) * (node.Rows[c] - mean[c]);
            distances[node.Node] = distance;
            sum += distance;
        }
        return (distances, sum / heard.Length);
    }

    private Func<int, double> Errors(ClusterSnapshot sight, double[] distances) =>
        node => !_members.Contains(node) ? double.NaN
            : sight.NodeErrors is { } errors ? node < errors.Count ? errors[node] : double.NaN
            : node < distances.Length ? distances[node] : double.NaN;

    private void Draw()
    {
        if (_graph is not null) board.Draw(_graph);
        else if (_edges.Count > 0) board.Draw(new(Math.Max(_nodes.Keys.Max(), _edges.Keys.Max(e => e.J)) + 1, _edges.Keys.Order(), title));
        else if (_processes.Values.Any(p => p.Server is not null) && _nodes.Count > 1)
            board.Draw(new(_nodes.Keys.Max() + 1, Enumerable.Range(0, _nodes.Keys.Max()).Select(client => Edge.Between(client, _nodes.Keys.Max())), title));
    }

    private void Record(ClusterSnapshot sight, IReadOnlyList<ProcessReport> reports, double consensus)
    {
        ServerReport? server = Server(reports);
        double time = sight.Point?.Time ?? reports.Where(r => r.Epoch != 0).Select(r => r.Time).DefaultIfEmpty(double.NaN).Max();
        if (!(time > _recorded) || !sight.IsOnAgenda || _point is not null && sight.Point is null) return;
        _recorded = time;
        IEnumerable<(string Column, double Value)> cells = sight.Point is { } point
            ? point.Columns.Names.Zip(point.Values)
            : [("time", time), ("consensus_distance", consensus)];
        if (sight.Point is null && server is not null) cells = [.. cells, ("rounds", server.Rounds), ("updates", server.Updates)];
        // zeros have no place on the logarithmic axis of distances
        cells = cells.Select(cell => Column.Of(cell.Column).IsLog && cell.Value == 0 ? (cell.Column, double.NaN) : cell);
        board.AddCells([.. cells, (Charts.Seconds, Timeline.Seconds)]);
    }

    private static ServerReport? Server(IReadOnlyList<ProcessReport> reports) => reports.Select(r => r.Server).Where(s => s is not null).MaxBy(s => s!.Term);

    private RunStatus Status(IReadOnlyList<ProcessReport> reports, ClusterCondition condition)
    {
        IEnumerable<string> silent =
            from lane in reports.SelectMany(r => r.Others).Distinct().Except(reports.Select(r => r.Lane).OfType<PeerAddress>())
            select _processes.Values.FirstOrDefault(p => p.Lane == lane)?.Name ?? $"{lane}";
        (string state, string words) = reports.Count == 0
            ? (_processes.Count == 0 ? "waiting" : "lost", "no process answers")
            : condition.Name(Timeline.HasBegun, [.. silent.Order(StringComparer.Ordinal)]);
        return new()
        {
            Title = title,
            Subtitle = subtitle,
            State = state,
            Words = words,
            Seconds = Timeline.Seconds,
            Absences = [.. Timeline.Bands.Select(band => board.BandOf(band.Words, band.From, band.To))],
            Pool = condition.Pool is { } pool ? Lines(pool, condition.Speeds) : null,
        };
    }

    private static PoolLines Lines(PoolReport pool, IReadOnlyDictionary<string, double> speeds)
    {
        IEnumerable<PoolMember> members = pool.Members.OrderBy(member => member.Name, NaturalOrder.Comparer);
        return new([.. members.Select(LineOf)], [.. pool.Changes.Select(PoolWords.ChangeInSeconds)]);

        string LineOf(PoolMember member) =>
            PoolWords.Holding(member.Name, member.Nodes)
            + (speeds.TryGetValue(member.Name, out double speed) ? $", and can take {PoolWords.Speed(speed)} gradients a second" : "");
    }

    private List<Tile> Tiles(IReadOnlyList<ProcessReport> reports, double consensus)
    {
        Dictionary<string, double> figures = _point?.Cells() ?? [];
        figures["consensus_distance"] = consensus;
        if (Server(reports) is { } server) (figures["rounds"], figures["updates"]) = (server.Rounds, server.Updates);
        // The clocks of members go on during an absence, so only their measurements have the run's own time and counts.
        figures["time"] = _isFit ? double.NaN : _agreed?.Time ?? reports.Select(r => r.Time).DefaultIfEmpty(double.NaN).Max();
        AddTotal("gradients", reports.Sum(r => r.Nodes.Sum(n => n.Gradients)));
        if (_edges.Count > 0) AddTotal("exchanges", reports.Sum(r => r.Nodes.Sum(n => n.Exchanges)) / 2);
        List<Tile> tiles = [.. OwnTiles(), .. Charts.TilesOf(figures, _point?.Columns.Names ?? [])];
        int[] counted = [.. Numbers().Where(node => node != _server)];
        int all = counted.Length, there = counted.Count(_members.Contains);
        tiles.Add(new("nodes", there == all ? $"{all}" : $"{there} of {all}", $"in {Counted(reports.Count, "process", "processes")}"));
        if (reports.Count == 0 || _isFit) return tiles;
        double[] margins = [.. reports.Select(r => r.Margin).Where(margin => !double.IsNaN(margin))];
        string pace = margins.All(margin => margin == 1) ? "as measured" : $"{Display.Number(margins.Min())} times the recommended unit";
        tiles.Add(new("unit of time", $"{Display.Number(reports.Max(r => r.Unit) * 1e3)} ms", pace));
        return tiles;

        // The counts of the nodes fall when some are away or start again.
        void AddTotal(string name, long ofNodes) =>
            figures[name] = _agreed?[name] >= 0 ? _agreed[name] : Math.Max(ofNodes, _point?.Count(name) ?? 0);
    }

    private static string Counted(int count, string one, string many) => $"{count} {(count == 1 ? one : many)}";

    private NodeLine Line(int node, Shading shading)
    {
        bool isThere = _members.Contains(node);
        if (!_nodes.TryGetValue(node, out (NodeReport Report, string Process) known)) return new(node, $"{node}", "", false, "gone", "", "", "", "", "");
        (NodeReport report, string process) = known;
        return new(node, node == _server ? "server" : $"{node}", process, isThere, isThere ? shading.Of(node) : "gone", shading.Words(node),
            Count(report.Gradients - report.EarlierGradients), Count(report.Exchanges),
            Display.Number(report.Time), report.GradientSeconds > 0 ? $"{Display.Number(report.GradientSeconds * 1e3)} ms" : "")
        {
            Busy = isThere && report.Busy is { } busy ? FormattableString.Invariant($"{100 * busy:0} %") : "",
        };

        string Count(long count) => _isFit ? "" : Display.Count(count);
    }

    private IReadOnlyList<EdgeLine> Edges()
    {
        double fastest = _edges.Values.Select(e => e.Rate).DefaultIfEmpty(0).Max();
        IEnumerable<Edge> all = _graph is null ? _edges.Keys.Order() : _graph.Edges.Union(_edges.Keys.Order());
        IReadOnlySet<int> shown = board.Shown;
        return
        [
            .. all.Where(e => shown.Contains(e.I) && shown.Contains(e.J)).Select(edge =>
            {
                if (!_edges.TryGetValue(edge, out EdgeReport report)) return new EdgeLine(edge.I, edge.J, "", "", GraphLayout.Width(0, 0), "gone", "");
                ExchangeRateEstimator pace = _paces[edge];
                bool isThere = _members.Contains(edge.I) && _members.Contains(edge.J);
                return new EdgeLine(edge.I, edge.J, Display.Number(report.Rate), isThere ? Display.Number(pace.Realised) : "", GraphLayout.Width(report.Rate, fastest),
                    !isThere ? "gone" : report.Rate == 0 ? "unused" : StateOf(pace, report.Rate), TimeOf(report));
            }),
        ];
    }

    private static string TimeOf(EdgeReport edge) =>
        edge.RoundTrip > 0 ? $"{Display.Number(edge.RoundTrip * 1e3)} ms{(edge.BitsPerSecond > 0 ? $" at {Display.Number(edge.BitsPerSecond / 1e6)} Mbit/s" : "")}" : "";

    /// <summary>A Poisson clock strays from its rate by the root of what is expected; three of these are no fault of the edge.</summary>
    private static string StateOf(ExchangeRateEstimator pace, double planned)
    {
        if (!(pace.Expected >= 10)) return "young";
        double ratio = pace.Realised / planned, noise = 3 / Math.Sqrt(pace.Expected);
        return ratio + noise >= 0.9 ? "well" : ratio + noise >= 0.5 ? "weak" : "poor";
    }

    private ProcessLine Line(ProcessReport report)
    {
        bool isThere = _there.Contains(report.Name);
        // In a pool, others take the nodes of a process that has gone.
        string nodes = NodeList.Text(report.Nodes.Select(n => n.Node).Where(node => _nodes[node].Process == report.Name));
        ProcessLine line = new(report.Name, report.ProcessId.ToString(CultureInfo.InvariantCulture), isThere, nodes,
            report.Epoch == 0 ? "none" : report.Epoch.ToString("x16", CultureInfo.InvariantCulture)[..8], Display.Number(report.Time), $"{Display.Number(report.Unit * 1e3)} ms",
            report.Margin == 1 ? "" : Display.Number(report.Margin), Display.Count(report.BytesSent), isThere ? report.Paused : "does not answer");
        return _isFit ? line with { Epoch = "", Time = "", Unit = "", Margin = "" } : line;
    }
}
