using System.Globalization;
using Gossip.Core;
using Gossip.Dashboard.Views;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Drawing;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Topology;

namespace Gossip.Dashboard.Feeds;

/// <summary>Puts the folder of a run on a board: one that has ended, or one that still goes on, whose files are read as they grow.</summary>
internal sealed class FolderFeed : IAsyncDisposable
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    /// <summary>How long a folder may be silent. Members give signs of life, and other runs write only their measurements.</summary>
    private static readonly TimeSpan s_silenceOfMembers = TimeSpan.FromSeconds(15), s_silenceOfOthers = TimeSpan.FromMinutes(2);

    private readonly DashboardState _board;
    private readonly RunFolder _folder;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _reading;
    private readonly Dictionary<double, double> _secondsAt = [];
    private GrowingTable _cluster = null!, _metrics = null!;
    private double _seconds;
    private bool _hasSeconds;
    private RatedGraph? _rated;
    private Experiment? _experiment;
    private DateTime? _experimentOf;
    private string _epoch = "", _nodes = "", _outcome = "";

    /// <summary>The date of the folder's last sign of life, and when that was on this machine's clock.</summary>
    private (DateTime Written, DateTime At)? _sign;

    /// <summary>Begins to read a folder. One that has files, but not those of a run, is an <see cref="InputException"/>.</summary>
    public FolderFeed(string folder, DashboardState board)
    {
        if (!Directory.Exists(folder)) throw InputException.At(folder, File.Exists(folder) ? "a file" : "no such folder", "the folder of a run");
        (_board, _folder) = (board, new(folder));
        if (File.Exists(_folder[RunFolder.Sweep]))
            throw InputException.At(folder, "a sweep", $"the folder of a run; open {Path.Combine(folder, RunFolder.Report)} in a browser");
        bool hasFiles = Directory.EnumerateFiles(folder).Any(file => !Path.GetFileName(file).StartsWith('.'));
        if (hasFiles && !File.Exists(_folder[RunFolder.Experiment]))
            throw InputException.At(folder, $"no {RunFolder.Experiment}", "the folder of a run");
        Look();
        _reading = Task.Run(Read);
    }

    /// <summary>Whether the time of the run counts passes, from 0.</summary>
    private bool IsFit => _experiment!.Profile.IsFit;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _reading.ConfigureAwait(false);
        _stop.Dispose();
    }

    private async Task Read()
    {
        while (!_stop.IsCancellationRequested)
        {
            await Task.Delay(Every, _stop.Token).ContinueWith(_ => { }, TaskScheduler.Default).ConfigureAwait(false);
            try
            {
                Look();
            }
            catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or InputException)
            {
                // A run may be replacing its files, and the next look then sees more.
                _board.Restate("waiting", cause.Message);
            }
        }
    }

    private void Look()
    {
        ReadExperiment();
        if (_experiment is null)
        {
            _board.Show(RunStatus.Nothing with { Title = Path.GetFileName(_folder.Path), Words = "no run has begun in this folder yet" });
            return;
        }
        PoolMetrics? ofPool = PoolMetrics.LatestIn(_folder);
        ReadPoints(_folder[ofPool?.Name ?? RunFolder.Metrics]);
        TellOfCluster();
        Summary? summary = File.Exists(_folder[RunFolder.Summary]) ? Replay.ReadSummary(_folder[RunFolder.Summary]) : null;
        RunEnd? end = summary is null ? null : Endings.ForPages(summary, _experiment.Stop, _folder.Lack);
        if (summary is not null && summary.Outcome != _outcome)
            _board.Note("", _outcome = summary.Outcome, File.GetLastWriteTime(_folder[RunFolder.Summary]));
        (string state, string words) = end is null ? StateOfUnfinished(ofPool) : (end.State, end.Words);
        Shading shading = new(Enumerable.Range(0, summary?.NodeErrors?.Count ?? 0), node => summary!.NodeErrors![node]);
        _board.Show(new()
        {
            Title = _experiment.Name,
            Subtitle = $"{_experiment.Method.Name}{(_experiment.Graph.Specs.Count > 0 ? $" on {string.Join(", ", _experiment.Graph.Named.Take(4))}" : "")}",
            State = state,
            Words = words,
            Report = end is not null && File.Exists(_folder[RunFolder.Report]) ? _folder[RunFolder.Report] : null,
            Tiles = Tiles(summary, end),
            Absences = [.. summary?.Interruptions?.Select(each => _board.BandOf(each.Words, each.From, each.To)) ?? []],
            ErrorName = "distance² to the optimum",
            ErrorRange = shading.Range,
            Nodes = [.. Enumerable.Range(0, _rated?.Graph.Nodes ?? 0).Select(node => new NodeLine(node, $"{node}", "", true, shading.Of(node), shading.Words(node), "", "", "", ""))],
            Edges = Edges(),
        });
    }

    /// <summary>A pool writes a table every few seconds, and a member of a job renews its lock.</summary>
    private (string State, string Words) StateOfUnfinished(PoolMetrics? ofPool)
    {
        if (!File.Exists(_metrics.Path))
            return ("waiting", "no measurements yet");
        FileInfo held = new(_folder[".lock"]);
        DateTime written = new[] { File.GetLastWriteTimeUtc(_metrics.Path), held.LastWriteTimeUtc }.Max();
        // The clock of the writer may differ, so its dates count only at the first look.
        if (_sign?.Written != written)
            _sign = (written, _sign is null ? written : DateTime.UtcNow);
        if (DateTime.UtcNow - _sign.Value.At > (held is { Exists: true, Length: 0 } ? s_silenceOfOthers : s_silenceOfMembers))
            return ("lost", $"nothing has been written since {_sign.Value.At.ToLocalTime():yyyy-MM-dd HH:mm:ss}, and there is no result");
        return ofPool is { IsPaused: true } ? ("paused", "all clocks are paused on request") : ("running", "");
    }

    /// <summary>A job has seconds among its measurements, and <c>gossip cluster</c> in its second table. Other runs have none.</summary>
    private void ReadPoints(string path)
    {
        _metrics.Path = path;
        _metrics.Read();
        if (_cluster.Read().IsNew)
            _secondsAt.Clear();
        foreach (double[] state in _cluster.News)
            _secondsAt[state[0]] = state[1];
        int own = _metrics.Columns.ToList().IndexOf(Columns.ElapsedSeconds);
        if (_metrics.IsNew)
        {
            _hasSeconds = own >= 0 || File.Exists(_folder[RunFolder.Cluster]);
            string[] columns = _hasSeconds ? [.. _metrics.Columns, Charts.Seconds] : [.. _metrics.Columns];
            _board.Begin(IsFit ? [.. columns, Columns.Passes] : columns);
            _seconds = 0;
        }
        if (_metrics.News.Count > 0)
            _board.Add(_metrics.News.Select(row => _hasSeconds ? WithSeconds(row) : row).Select(row => IsFit ? [.. row, row[0] + 1] : row));

        // A row that the second table lacks keeps the seconds of the row before it.
        double[] WithSeconds(double[] row) => [.. row, _seconds = own >= 0 ? row[own] : _secondsAt.GetValueOrDefault(row[0], _seconds)];
    }

    /// <summary>Each run writes its experiment first, so a new one ends all that is known of the run before.</summary>
    private void ReadExperiment()
    {
        string path = _folder[RunFolder.Experiment];
        DateTime written = File.GetLastWriteTimeUtc(path);
        if (written == _experimentOf) return;
        _board.Clear();
        _board.Show(RunStatus.Nothing);
        _secondsAt.Clear();
        (_metrics, _cluster) = (new(_folder[RunFolder.Metrics]), new(_folder[RunFolder.Cluster]));
        _epoch = _nodes = _outcome = "";
        _rated = null;
        _experiment = File.Exists(path) ? Experiment.Read(path) : null;
        _experimentOf = written;
        if (_experiment is not { Graph.Specs.Count: > 0 }) return;
        try
        {
            ReadGraph(_experiment);
        }
        catch (InputException missing)
        {
            // a folder may be looked at elsewhere, without the files that the run was made from
            _board.Note("", $"cannot draw the graph: {missing.Message}");
        }
    }

    private void ReadGraph(Experiment experiment)
    {
        GraphFile file = Networks.Graphs(experiment)[0];
        string plan = _folder[RunFolder.Plan];
        // rates are those that the run wrote down, or can be had without solving anything
        _rated = File.Exists(plan) ? RateFile.Read(plan, file.Graph)
            : experiment.Rates.Plan is null && experiment.Profile.IsOnGraph ? Networks.Rate(experiment, Networks.Graphs(experiment), double.PositiveInfinity, null).Shown
            : RatedGraph.Uniform(file.Graph, 0);
        _board.Draw(_rated.Graph);
    }

    private IReadOnlyList<EdgeLine> Edges()
    {
        if (_rated is null) return [];
        double fastest = _rated.Rates.Max();
        IReadOnlySet<int> shown = _board.Shown;
        return
        [
            .. _rated.Graph.Edges.Select((edge, e) => new EdgeLine(edge.I, edge.J, fastest > 0 ? Display.Number(_rated.Rates[e]) : "", "", GraphLayout.Width(_rated.Rates[e], fastest), "planned", ""))
                .Where(line => shown.Contains(line.I) && shown.Contains(line.J)),
        ];
    }

    private List<Tile> Tiles(Summary? summary, RunEnd? end)
    {
        Dictionary<string, double> figures = _metrics.Cells();
        if (IsFit && _metrics.Last("time") is { } time) figures[Columns.Passes] = time + 1;
        // A summary has scores that were measured only at the end.
        foreach ((string name, double value) in end?.Figures ?? new Dictionary<string, double>()) figures[name] = value;
        List<Tile> tiles = [.. Charts.TilesOf(figures, _metrics.Columns)];
        if (summary is not null) tiles.Add(new("computing time, s", Display.Number(summary.Seconds)));
        if (_cluster.Text("nodes") is { } nodes) tiles.Add(new("nodes", nodes, $"in {_cluster.Text("processes")} processes"));
        if (_cluster.Last("unit") is { } unit) tiles.Add(new("unit of time", $"{Display.Number(unit * 1e3)} ms", $"{Display.Number(_cluster.Last("stability_margin") ?? double.NaN)} times the recommended unit"));
        return tiles;
    }

    private void TellOfCluster()
    {
        if (_cluster.Text("membership") is not { } epoch || _cluster.Text("nodes") is not { } nodes || (epoch == _epoch && nodes == _nodes)) return;
        (_epoch, _nodes) = (epoch, nodes);
        string time = Display.Number(_cluster.Last("time") ?? double.NaN);
        string line = $"membership: {nodes} nodes in {_cluster.Text("processes")} processes, at time {time}";
        _board.Note("", line, File.GetLastWriteTime(_cluster.Path));
    }
}
