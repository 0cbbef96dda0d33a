using System.Collections.Concurrent;
using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Launch;

/// <summary>The measurements of a launcher's members. Each member prints all that it sees, and the record keeps each once.</summary>
internal sealed class LaunchedRecord : IDisposable
{
    private const string RowWord = "measured: ";

    private readonly ConcurrentQueue<Row> _heard = [];
    private readonly List<Row> _rows = [];
    private readonly Columns _shown;
    private readonly RunFolder _folder;
    private RowFile? _metrics;
    private ClusterFile? _states;

    /// <summary>Reads the first <paramref name="earlier"/> measurements of an interrupted run, which are none for a new one.</summary>
    public LaunchedRecord(Setup setup, RunFolder folder, int earlier)
    {
        _folder = folder;
        _shown = new([.. setup.Columns.Names, .. AbsentWork.ColumnsOf(setup.Experiment)]);
        Columns = new(_shown.Names.Union([Columns.ElapsedSeconds, ClusterMeter.ErrorOfAll, "gradients", "bytes", "r2"]));
        Dictionary<double, double> seconds = earlier > 0 ? ClusterFile.ReadSeconds(folder[RunFolder.Cluster]) : [];
        // The last measurement of an interrupted run may be missing among these seconds.
        foreach (Row row in _shown.Read(folder[RunFolder.Metrics], earlier))
            _rows.Add(Widened(row).With(Columns.ElapsedSeconds, Math.Max(seconds.GetValueOrDefault(row.Time), Seconds)));
    }

    /// <summary>The columns of the members: those of <c>metrics.csv</c>, and what the launcher shows elsewhere.</summary>
    public Columns Columns { get; }

    public IReadOnlyList<Row> Rows => _rows;

    /// <summary>What the members have measured at time 0, which may be a model from checkpoints; null until then.</summary>
    public Row? Found { get; private set; }

    public double Seconds => _rows is [.., var last] ? last[Columns.ElapsedSeconds] : 0;

    /// <summary>The line by which a member tells its parent of a measurement.</summary>
    public static string LineOf(Row row) => RowWord + JsonSerializer.Serialize(row.Cells(), Folds.Json);

    /// <summary>Begins the files. Members go on from the earlier measurements. A new run shows <paramref name="start"/> first.</summary>
    public void Begin(IEnumerable<string> members, Row start)
    {
        foreach (string own in members)
            AtomicFile.Write(Path.Combine(own, RunFolder.Metrics), string.Concat(Columns.Lines(_rows).Select(line => $"{line}\n")));
        bool isNew = _rows is [];
        if (isNew)
            _rows.Add(Widened(start).With(Columns.ElapsedSeconds, 0));
        Rewrite(continues: !isNew);
    }

    /// <summary>Takes a line that a member has printed, on any thread.</summary>
    public void Hear(string line)
    {
        // A member that is killed may leave half a line.
        if (line.StartsWith(RowWord, StringComparison.Ordinal) && line.EndsWith('}'))
            _heard.Enqueue(RowOf(JsonSerializer.Deserialize<Dictionary<string, double>>(line[RowWord.Length..], Folds.Json)!));
    }

    /// <summary>The new measurements. The seconds order them, since the time goes back when a lost node returns.</summary>
    public IEnumerable<Row> News()
    {
        while (_heard.TryDequeue(out Row? row))
        {
            if (row.Time == 0)
                Found ??= row;
            bool isLater = (row[Columns.ElapsedSeconds], row.Time).CompareTo((Seconds, _rows[^1].Time)) > 0;
            bool hasStart = _rows[0].Cells().Keys.Except(["time", Columns.ElapsedSeconds]).Any();
            if (row.Time == 0 ? !hasStart : isLater)
                yield return row;
        }
    }

    /// <summary>Adds a measurement, in the place of those that are not earlier.</summary>
    public void Add(Row row, ulong epoch, ClusterState state, long resends)
    {
        if (_rows.RemoveAll(each => each.Time >= row.Time) > 0)
            Rewrite(continues: _rows.Count > 0);
        _rows.Add(row);
        _metrics!.Add(Shown(row));
        _metrics.Flush();
        _states!.Add(row.Time, row["relative_squared_distance"], epoch, state, Seconds, row.Count("bytes"), resends);
    }

    public Row RowOf(IEnumerable<KeyValuePair<string, double>> cells) => Columns.Row(cells.Select(cell => (cell.Key, cell.Value)));

    /// <summary>A measurement with the columns of <c>metrics.csv</c>.</summary>
    public Row Shown(Row row) => _shown.Row(row.Named(_shown.Names));

    public void Dispose()
    {
        _metrics?.Dispose();
        _states?.Dispose();
    }

    /// <summary>Learners have other names for their gradients and their bytes.</summary>
    private Row Widened(Row row) =>
        Columns.Row([("gradients", row["rounds"]), ("bytes", row["bytes_sent"]), .. row.Named(row.Columns.Names)]);

    private void Rewrite(bool continues)
    {
        Dispose();
        _metrics = new(_folder[RunFolder.Metrics], _shown, _rows.Select(Shown));
        if (continues)
            ClusterFile.CutAfter(_folder[RunFolder.Cluster], _rows[^1].Time);
        _states = new(_folder[RunFolder.Cluster], continues);
    }
}
