using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Federated;

namespace Gossip.Experiments.Studies;

/// <summary>The measurements that a site has seen, in <c>metrics.csv</c> where it has a folder. A restarted site continues the file.</summary>
internal sealed class SiteRecord : IDisposable
{
    private readonly List<Row> _rows;
    private readonly RowFile? _file;

    public SiteRecord(SiteModel model, IEnumerable<string> programMeasures, RunFolder? folder)
    {
        Columns = new(Names(model).Union(programMeasures));
        _rows = folder is null ? [] : Earlier(folder[RunFolder.Metrics]);
        _file = folder is null ? null : new(folder[RunFolder.Metrics], Columns, _rows);
        Count = _rows.Count;
    }

    public Columns Columns { get; }

    /// <summary>All measurements; only the last one where there is no folder, since such a run may go on for ever.</summary>
    public IReadOnlyList<Row> Rows => _rows;

    /// <summary>How many measurements the site has seen.</summary>
    public int Count { get; private set; }

    public void Add(Row row)
    {
        if (_file is null)
            _rows.Clear();
        _rows.Add(row);
        Count++;
        _file?.Add(row);
        _file?.Flush();
    }

    /// <summary>The known numbers of a row, by the names of their columns.</summary>
    public static Dictionary<string, double> Cells(Row row) =>
        row.Columns.Names.Zip(row.Values).Where(cell => !double.IsNaN(cell.Second)).ToDictionary();

    /// <summary>The latest measurement that one of some processes has seen; null where none has.</summary>
    public static IReadOnlyDictionary<string, double>? Latest(IEnumerable<Nodes.Live.ProcessReport> reports) =>
        reports.Select(report => report.Measured).OfType<IReadOnlyDictionary<string, double>>().MaxBy(cells => cells["time"]);

    /// <summary>The row that has these cells and no others.</summary>
    public static Row? RowOf(IReadOnlyDictionary<string, double>? cells) => cells is null ? null : new(new(cells.Keys), [.. cells.Values]);

    public void Dispose() => _file?.Dispose();

    private static IEnumerable<string> Names(SiteModel model)
    {
        Experiment experiment = model.Experiment;
        string counts =
            experiment.Profile.HasServer ? "rounds updates gradients"
            : model.Learner is null ? "gradients exchanges consensus_distance"
            : "rounds gradients exchanges consensus_distance model_loss";
        string[] asked = ["accuracy-least", "accuracy-median", "epsilon"];
        return $"time {counts} loss accuracy r2 test_loss test_accuracy gradient_norm {SiteMeter.ErrorBound} bytes"
            .Split(' ')
            .Concat(asked.Where(experiment.Records).Select(name => name.Replace('-', '_')));
    }

    private List<Row> Earlier(string path)
    {
        // A crash may have cut the last line.
        string text = File.Exists(path) ? File.ReadAllText(path) : "";
        string whole = text[..(text.LastIndexOf('\n') + 1)];
        if (whole.Length == 0)
            return [];
        File.WriteAllText(path, whole);
        return Columns.Read(path);
    }
}
