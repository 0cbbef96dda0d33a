using System.Diagnostics;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Topology;

namespace Gossip.Dashboard.Views;

/// <summary>
/// Keeps what pages are shown: feeds put it there, any number of pages read it, each from where it was. For several threads.
/// </summary>
internal sealed class DashboardState
{
    private const int MostPoints = 3000, MostNotices = 400;
    private readonly Lock _gate = new();
    private readonly List<Notice> _notices = [];
    private List<double[]> _points = [];
    private IReadOnlyList<string> _columns = [];
    private IReadOnlyList<Chart> _charts = [];
    private RunStatus _present = RunStatus.Nothing;
    private GraphLayout? _sketch;
    private int _stride = 1, _skipped, _forgotten;
    private double[]? _latest;
    private long _readAt;
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Grows with every change of what cannot be added to: then a page needs the whole.</summary>
    private long _edition = 1;

    /// <summary>Gives what is shown an order, false where nobody takes it in time; null where nobody can.</summary>
    public Func<OperatorCommand, CancellationToken, Task<bool>>? Tell { get; set; }

    /// <summary>The file of the report that the page links to; null for none.</summary>
    internal string? Report => _present.Report;

    /// <summary>Where a run stands now.</summary>
    public void Show(RunStatus present) => Change(() => _present = _present.IsLast ? _present : present);

    /// <summary>Changes the state alone, and takes no more orders.</summary>
    internal void Restate(string state, string words) => Show(_present with { State = state, Words = words, TakesOrders = false });

    /// <summary>Says how the run has ended. The figures of its result take the place of the last ones that were seen.</summary>
    /// <param name="end">The end.</param>
    /// <param name="isLast">Whether the page closes now.</param>
    internal void End(RunEnd end, bool isLast = true) => Change(() =>
    {
        IReadOnlyDictionary<string, double> figures = end.Figures ?? new Dictionary<string, double>();
        AddResult(figures);
        Tile[] tiles = [.. Charts.TilesOf(figures, _columns)];
        // The result of a pool has all nodes, even if the last look has found them moving.
        if (_present.Pool is not null && end.State is RunEnd.Done or RunEnd.Missed)
            _present = _present.WithAllNodes();
        _present = _present with
        {
            State = end.State,
            Words = end.Words,
            TakesOrders = false,
            TakesRates = false,
            IsLast = isLast,
            Tiles = [.. tiles.UnionBy(_present.Tiles, tile => tile.Name)],
            Nodes = [.. _present.Nodes.Select(node => node.IsThere ? node with { State = "" } : node)],
            Peers = [.. _present.Peers.Select(peer => peer.IsThere ? peer with { State = "has ended" } : peer)],
            Processes = [.. _present.Processes.Select(process => process.IsThere ? process with { Words = "" } : process)],
        };
    });

    /// <summary>Says that the process of the page ends without a result.</summary>
    internal void End(string state, string words) => End(new(state, words));

    /// <summary>Forgets the graph, the curves and the events, since another run is shown from now on.</summary>
    internal void Clear() => Change(() =>
    {
        _sketch = null;
        _forgotten += _notices.Count;
        _notices.Clear();
        Begin([]);
    });

    /// <summary>Something was told, now or at an earlier time.</summary>
    public void Note(string who, string line, DateTime? at = null) => Change(() =>
    {
        DateTime time = at ?? DateTime.Now;
        string format = time.Date == DateTime.Today ? "HH:mm:ss" : "yyyy-MM-dd HH:mm:ss";
        _notices.Add(new(time.ToString(format, System.Globalization.CultureInfo.InvariantCulture), who, line));
        if (_notices.Count <= MostNotices) return;
        _notices.RemoveAt(0);
        _forgotten++;
    });

    /// <summary>The graph, where it is another than before.</summary>
    public void Draw(Graph graph)
    {
        if (_sketch is { } known && known.Graph.Nodes == graph.Nodes && known.Graph.Edges.SequenceEqual(graph.Edges)) return;
        GraphLayout sketch = new(graph);
        Change(() => (_sketch, _edition) = (sketch, _edition + 1));
    }

    /// <summary>Measurements begin anew, with these columns.</summary>
    public void Begin(IReadOnlyList<string> columns) => Change(() =>
        (_columns, _charts, _points, _stride, _skipped, _latest, _edition) = (columns, Charts.Of([.. columns]), [], 1, 0, null, _edition + 1));

    /// <summary>Adds measurements. Of very many only every second, fourth … is kept.</summary>
    public void Add(IEnumerable<double[]> points) => Change(() =>
    {
        foreach (double[] point in points)
        {
            _latest = point;
            if (++_skipped < _stride) continue;
            _skipped = 0;
            _points.Add(point);
            if (_points.Count <= MostPoints) continue;
            _points = [.. _points.Where((_, k) => k % 2 == 0)];
            (_stride, _edition) = (2 * _stride, _edition + 1);
        }
    });

    /// <summary>Adds one measurement by the names of its columns. Earlier points have no number in a column that is new.</summary>
    internal void AddCells(IReadOnlyList<(string Column, double Value)> cells)
    {
        lock (_gate)
        {
            if (cells.Select(cell => cell.Column).Except(_columns).ToArray() is [_, ..] further)
            {
                _columns = [.. _columns, .. further];
                _charts = Charts.Of(_columns);
                _points = _points.ConvertAll<double[]>(point => [.. point, .. further.Select(_ => double.NaN)]);
                _edition++;
            }
            Dictionary<string, double> values = cells.ToDictionary();
            Add([[.. _columns.Select(name => values.GetValueOrDefault(name, double.NaN))]]);
        }
    }

    /// <summary>The band of some seconds. Its times are those of the last points before its ends.</summary>
    internal Band BandOf(string words, double from, double? to)
    {
        lock (_gate)
        {
            List<string> names = [.. _columns];
            (int time, int seconds) = (names.IndexOf("time"), names.IndexOf(Charts.Seconds));
            return new(words, TimeAt(from), to is { } end ? TimeAt(end) : null, from, to);

            double TimeAt(double at) => time < 0 || seconds < 0 ? 0 : _points.FindLast(point => point[seconds] <= at)?[time] ?? 0;
        }
    }

    /// <summary>What a page that is at <paramref name="at"/> has to be told; a new page is at 0.</summary>
    public Update Read(ref Cursor at)
    {
        lock (_gate)
        {
            _readAt = Stopwatch.GetTimestamp();
            bool isWhole = at.Edition != _edition;
            IReadOnlyList<double[]> points = isWhole ? WithLatest() : [.. _points.Skip(at.Points)];
            IReadOnlyList<Notice> notices = [.. _notices.Skip(isWhole ? 0 : Math.Max(0, at.Notices - _forgotten))];
            at = new(_edition, _points.Count, _forgotten + _notices.Count);
            return new()
            {
                IsWhole = isWhole,
                Present = _present,
                Drawing = isWhole ? _sketch?.Drawing : null,
                Columns = isWhole ? _columns : null,
                Charts = isWhole ? _charts : null,
                Points = points,
                Notices = notices,
            };
        }
    }

    /// <summary>Whether somebody has read it of late.</summary>
    internal bool IsWatched => Volatile.Read(ref _readAt) is var at and not 0 && Stopwatch.GetElapsedTime(at).TotalSeconds < 20;

    /// <summary>Done at the next change.</summary>
    internal Task Changed
    {
        get
        {
            lock (_gate) return _changed.Task;
        }
    }

    /// <summary>The nodes that are drawn; none before there is a graph.</summary>
    internal IReadOnlySet<int> Shown => _sketch?.Shown ?? [];

    /// <summary>Lets the curves end at the result, if that has come after the last look.</summary>
    private void AddResult(IReadOnlyDictionary<string, double> figures)
    {
        bool isLater = _columns is ["time", ..] && figures.GetValueOrDefault("time", double.NaN) > _latest?[0];
        if (isLater && _present.Seconds is { } seconds)
            Add([[.. _columns.Select(name => name == Charts.Seconds ? seconds : figures.GetValueOrDefault(name, double.NaN))]]);
    }

    private List<double[]> WithLatest() => _latest is null || (_points.Count > 0 && _points[^1] == _latest) ? [.. _points] : [.. _points, _latest];

    private void Change(Action change)
    {
        TaskCompletionSource changed;
        lock (_gate)
        {
            change();
            (changed, _changed) = (_changed, new(TaskCreationOptions.RunContinuationsAsynchronously));
        }
        changed.TrySetResult();
    }
}
