using System.Text.Json;
using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Objectives.Measures;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>The measurements that a member has seen, in <c>metrics.csv</c> where it has a folder. A restarted member continues the file.</summary>
internal sealed class MemberRecord : IDisposable
{
    private readonly List<Row> _rows;
    private readonly IMemberContext _member;
    private readonly RestartPoint _restart;
    private readonly WholeState? _whole;
    private readonly MemberProgress _progress;

    public MemberRecord(MemberModel model, IEnumerable<string> programMeasures, IMemberContext member)
    {
        _member = member;
        string? begun = member.WithParent ? member.Folder?[RunFolder.Metrics] : null;
        Columns = new(File.Exists(begun) ? HeadOf(begun) : Names(model).Union(programMeasures));
        _progress = new(member, Columns);
        _rows =
            member.Kept is { } kept ? Parse(kept.Read(PoolParts.Progress))
            : member.Continues ? Earlier(member.Folder![RunFolder.Metrics])
            : [];
        Count = _rows.Count;
        string? restart = member.CheckpointFile(NodeCheckpoints.Restart);
        _restart = new(restart, member.Continues);
        _whole = restart is null ? null : new(Path.GetDirectoryName(restart)!, model.Own);
        if (_restart.Rows is null)
            _whole?.Discard();
    }

    public Columns Columns { get; }

    /// <summary>All measurements; only the last one of a run that may go on for ever.</summary>
    public IReadOnlyList<Row> Rows => _rows;

    /// <summary>How many measurements the member has seen.</summary>
    public int Count { get; private set; }

    /// <summary>Whether the checkpoints are those from before a loss again, while the measurements go beyond it.</summary>
    public bool IsRestored => _restart.Rows is not null && _whole is { IsKept: false };

    public void Add(Row row)
    {
        _member.BeginOutput();
        // A point that has met a goal comes again if a member is lost before the result is agreed.
        if (!row.Equals(_rows.LastOrDefault()))
            Append(row);
        _progress.Publish(_rows);
        if (_member.Kept is not { } kept)
            return;
        Row[] rows = [.. _rows];
        kept.Keep(PoolParts.Progress, row.Time, () => JsonSerializer.SerializeToUtf8Bytes(rows.Select(each => each.Cells()), Folds.Json));
    }

    /// <summary>Keeps the present state, unless an earlier loss has kept one. All further training lacks the rows of some nodes.</summary>
    public void MarkLoss()
    {
        if (_restart.Rows is null || IsRestored)
            _whole?.Keep();
        _restart.Mark(_rows.Count);
    }

    /// <summary>Drops the measurements since <see cref="MarkLoss"/>, also that of an earlier start; false if there was no loss.</summary>
    public bool GoBack()
    {
        if (_restart.Rows is not { } kept)
            return false;
        bool hadRows = _rows.Count > 0;
        Count = Math.Min(kept, _rows.Count);
        _rows.RemoveRange(Count, _rows.Count - Count);
        if (hadRows)
            _progress.Publish(_rows);
        _restart.Clear();
        _whole?.Discard();
        return true;
    }

    /// <summary>Closes the file. Returns all measurements, with those of the agreed result as the last.</summary>
    public Row[] Close(IReadOnlyDictionary<string, double> result)
    {
        _progress.Dispose();
        Row last = Columns.Row(result.Select(cell => (cell.Key, cell.Value)));
        // Several measurements may have the time of the result.
        int before = _rows.Count(row => row.Time <= last.Time) - (_rows.Exists(row => row.Time == last.Time) ? 1 : 0);
        return [.. _rows.Take(before), last];
    }

    /// <summary>The latest measurement that one of some processes has seen; null where none has.</summary>
    public static IReadOnlyDictionary<string, double>? Latest(IEnumerable<ProcessReport> reports) =>
        reports.Select(report => report.Measured).OfType<IReadOnlyDictionary<string, double>>().MaxBy(cells => cells["time"]);

    /// <summary>The row that has these cells and no others.</summary>
    public static Row? RowOf(IReadOnlyDictionary<string, double>? cells) => cells is null ? null : new(new(cells.Keys), [.. cells.Values]);

    /// <summary>Tells of the measures that a file names and no member can take; null for none.</summary>
    public static string? NoteOnMeasures(Experiment experiment)
    {
        string[] names = [.. Measure.All.OfType<NodeScore>().Select(score => score.Name).Where(experiment.Record.Measures.Contains)];
        return names.Length == 0
            ? null
            : $"record.measures: members do not record {WordList.Of(names)}, since they share no rows; gossip run and gossip cluster do";
    }

    public void Dispose() => _progress.Dispose();

    private static string[] HeadOf(string path) => PlainCsv.Read(path, "the metrics of a run").First().Cells;

    private static IEnumerable<string> Names(MemberModel model)
    {
        Experiment experiment = model.Experiment;
        string counts =
            experiment.Profile.HasServer ? "rounds updates gradients"
            : model.Learner is null ? "gradients exchanges consensus_distance"
            : "rounds gradients exchanges consensus_distance model_loss";
        string[] asked = ["accuracy-least", "accuracy-median", "epsilon"];
        return $"time {counts} loss accuracy r2 test_loss test_accuracy gradient_norm {StopRule.ErrorBound} bytes"
            .Split(' ')
            .Concat(asked.Where(experiment.Records).Select(name => name.Replace('-', '_')))
            .Concat(experiment.IsAdaptive ? [Columns.ExcessLoss] : [])
            .Append(Columns.ElapsedSeconds)
            .Concat(AbsentWork.ColumnsOf(experiment));
    }

    private void Append(Row row)
    {
        if (!_member.Ends)
            _rows.Clear();
        _rows.Add(row);
        Count++;
    }

    private List<Row> Parse(byte[]? kept) =>
        [
            .. from cells in kept is null ? [] : JsonSerializer.Deserialize<Dictionary<string, double>[]>(kept, Folds.Json)!
            select Columns.Row(cells.Select(cell => (cell.Key, cell.Value))),
        ];

    private List<Row> Earlier(string path)
    {
        // A crash may have cut the last line.
        string[] whole = [.. PlainCsv.ReadWhole(path).Select(row => row.Text)];
        if (whole.Length > 0)
            AtomicFile.WriteLines(path, whole);
        return Columns.Read(path);
    }
}
