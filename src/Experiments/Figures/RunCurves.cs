using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Figures;

/// <summary>The curves of some runs: one from each folder and measure, or one with a band for runs with the same label.</summary>
internal static class RunCurves
{
    private static readonly Dictionary<string, string[]> s_columns = new()
    {
        ["time"] = ["time", "round"],
        ["messages"] = ["exchanges", "updates"],
        ["exchanges"] = ["exchanges"],
        ["bytes"] = ["bytes", "bytes_sent"],
        ["round"] = ["round", "rounds"],
    };

    /// <summary>Reads them.</summary>
    public static IReadOnlyList<FigureCurve> Read(IReadOnlyList<string> folders, FigureSettings settings)
    {
        _ = Column.Named(settings.X, "--x"); // refuses an earlier name
        if (!FigureSettings.Abscissas.Contains(settings.X)) throw InputException.At("--x", $"'{settings.X}'", $"one of {string.Join(", ", FigureSettings.Abscissas)}{Nearest.Hint(settings.X, FigureSettings.Abscissas)}");
        MetricsTable[] tables = [.. folders.Select(TableOf)];
        Column[] measures = MeasuresOf(tables, folders, settings.Y);
        if (settings.Labels.Count > 0 && settings.Labels.Count != folders.Count) throw InputException.At("--labels", $"{settings.Labels.Count} names", $"{folders.Count}, one for each run");
        IReadOnlyList<string> names = settings.Labels.Count > 0 ? settings.Labels : NamesOf(folders);
        string[] panels = [.. folders.Select(folder => settings.Grid is null ? "" : $"{settings.Grid} {ValueOf(folder, settings.Grid)}")];
        return
        [
            .. from y in measures
               from runs in Enumerable.Range(0, folders.Count).GroupBy(k => (Name: names[k], Panel: panels[k]))
               let isTest = y.Name.StartsWith("test_", StringComparison.Ordinal) && measures.Any(other => $"test_{other.Name}" == y.Name)
               let bands = BandsOf([.. runs.Select(k => Points(tables[k], XOf(tables[k], folders[k], settings.X), tables[k][y.Name]!))])
               select new FigureCurve(isTest ? $"{runs.Key.Name}, test" : runs.Key.Name, runs.Key.Panel, y, [.. bands.Select(band => band.Time)], [.. bands.Select(band => band.Value)], runs.All(k => IsReached(folders[k]))),
        ];
    }

    private static MetricsTable TableOf(string folder)
    {
        if (!File.Exists(new RunFolder(folder)[RunFolder.Metrics])) throw InputException.At(folder, $"no {RunFolder.Metrics}", "the folder of a run or of a sweep");
        MetricsTable table = MetricsTable.Read(new RunFolder(folder)[RunFolder.Metrics]);
        return table.Rows > 0 ? table : throw InputException.At(folder, "no measurements", "a run that has started");
    }

    private static Column[] MeasuresOf(MetricsTable[] tables, IReadOnlyList<string> folders, IReadOnlyList<string> wanted)
    {
        string[] common = [.. Measured(tables[0]).Where(name => tables.All(table => Measured(table).Contains(name)))];
        if (wanted.Count == 0) return [Column.Of(CellRun.Usual.FirstOrDefault(common.Contains) ?? throw InputException.At("--y", "nothing", $"a column: {string.Join(" and ", folders)} have no error, regret or loss in common"))];
        return [.. wanted.Select(each => Column.Named(each, "--y") is var column && common.Contains(column.Name) ? column
            : throw InputException.At("--y", $"'{each}'", $"one of {string.Join(", ", common)}{Nearest.Hint(each, common)}"))];
    }

    private static double[] XOf(MetricsTable table, string folder, string wanted) => Find(table, wanted)
        ?? throw InputException.At("--x", $"'{wanted}', which {folder} does not have", $"one of {string.Join(", ", FigureSettings.Abscissas.Where(x => Find(table, x) is not null))}");

    private static double[]? Find(MetricsTable table, string x) =>
        s_columns.GetValueOrDefault(x, [x]).Select(name => table[name]).FirstOrDefault(column => column is not null && column.Any(double.IsFinite)) is not { } found ? null
        // one each way
        : x == "messages" ? [.. found.Select(count => 2 * count)] : found;

    private static IEnumerable<string> Measured(MetricsTable table) =>
        table.Named.Where(column => column.Column.Any(double.IsFinite)).Select(column => column.Name);

    /// <summary>The band over some runs, with x in place of the time.</summary>
    private static IReadOnlyList<QuantileBand> BandsOf(IReadOnlyList<CurvePoint>[] runs) =>
        QuantileBand.Of(runs, values => values.ToArray() is [var one] ? new(one, double.NaN, double.NaN) : Estimate.OfQuantiles(values, Sweep.MiddleShare));

    private static CurvePoint[] Points(MetricsTable table, double[] x, double[] y) =>
        [.. Enumerable.Range(0, table.Rows).Where(row => double.IsFinite(x[row])).Select(row => new CurvePoint(x[row], 0, 0, 0, 0, y[row]))];

    /// <summary>The names of the folders; if two are equal, with the folders above them.</summary>
    private static string[] NamesOf(IReadOnlyList<string> folders)
    {
        string[] full = [.. folders.Select(folder => Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)))], names = [.. full.Select(path => Path.GetFileName(path))];
        return names.Distinct().Count() == names.Length ? names : [.. full.Select(path => $"{Path.GetFileName(Path.GetDirectoryName(path))}/{Path.GetFileName(path)}")];
    }

    private static string ValueOf(string folder, string key)
    {
        IReadOnlyDictionary<string, string> settings = Experiment.Read(new RunFolder(folder)[RunFolder.Experiment]).Settings();
        string[] values = [.. settings.Where(pair => pair.Key == key || pair.Key.StartsWith($"{key}.", StringComparison.Ordinal)).Select(pair => pair.Value)];
        return values.Length > 0 ? values[0] : throw InputException.At("--grid", $"'{key}'", $"a key of {folder}{Nearest.Hint(key, settings.Keys)}");
    }

    private static bool IsReached(string folder)
    {
        string summary = new RunFolder(folder)[RunFolder.Summary];
        return File.Exists(summary) && Replay.ReadSummary(summary).StopReason is StopReason.Error or StopReason.Goal;
    }
}
