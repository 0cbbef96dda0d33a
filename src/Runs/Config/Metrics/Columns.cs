using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Stored;

namespace Gossip.Experiments.Measures;

/// <summary>The columns of a run in the order of metrics.csv, the first of which is its time.</summary>
public sealed class Columns
{
    /// <summary>The column in which the members of a cluster note the seconds of their training.</summary>
    internal const string ElapsedSeconds = "elapsed_seconds";

    /// <summary>The column in which adaptive constants estimate how much of the first excess loss is left.</summary>
    internal const string ExcessLoss = "excess_loss";

    /// <summary>The passes of a fit, which pages show in the place of its time. No file has this column.</summary>
    internal const string Passes = "passes";

    /// <summary>The columns of the work that a cluster has done while some node was away.</summary>
    internal const string GradientsInAbsences = "gradients_in_absences", ExchangesInAbsences = "exchanges_in_absences";

    private readonly Dictionary<string, int> _places;
    private readonly Column[] _columns;

    /// <summary>Columns that are known, by name.</summary>
    public Columns(IEnumerable<string> names)
    {
        _columns = [.. names.Select(Column.Of)];
        Names = [.. _columns.Select(column => column.Name)];
        _places = Names.Index().ToDictionary(name => name.Item, name => name.Index, StringComparer.Ordinal);
    }

    /// <summary>Their names.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>
    /// Whether a run with these columns is scored on its training rows. A learner is scored on each row before it learns from it.
    /// </summary>
    internal static bool ScoreTrainingRows(IEnumerable<string> names) =>
        !names.Any(name => name is "round" or "regret" or "recent_loss" or "model_loss");

    /// <summary>The place of a column; −1 where the run does not have it.</summary>
    public int IndexOf(string name) => _places.GetValueOrDefault(name, -1);

    /// <summary>A row with these cells; NaN in all others. Cells of columns that the run does not have are left out, and of two for one column the later counts.</summary>
    public Row Row(params IEnumerable<(string Column, double Value)> cells)
    {
        double[] values = new double[_columns.Length];
        Array.Fill(values, double.NaN);
        foreach ((string column, double value) in cells)
            if (IndexOf(column) is >= 0 and var at) values[at] = value;
        return new(this, values);
    }

    /// <summary>The lines of a file of these rows. Numbers round-trip; what is not known is an empty cell.</summary>
    public IEnumerable<string> Lines(IEnumerable<Row> rows) => rows.Select(Line).Prepend(PlainCsv.Line(Names));

    /// <summary>A row as it stands in a file.</summary>
    public string Line(Row row) => PlainCsv.Line(_columns.Select((column, k) => CellOf(row.Values[k], column)));

    /// <summary>Reads up to <paramref name="most"/> rows that a run of any version has left, as far as their lines are whole.</summary>
    public List<Row> Read(string path, int most = int.MaxValue)
    {
        IEnumerable<CsvRow> lines = PlainCsv.ReadWhole(path);
        if (most <= 0 || lines.Take(2).ToArray() is not [var header, _]) return [];
        string[] heads = StoredColumns.Header(header.Cells);
        // version 0.1.0 did not count the bytes of servers, and these columns came with 0.6.0
        string[] later = [ElapsedSeconds, GradientsInAbsences, ExchangesInAbsences];
        if (Names.Except([.. heads, "bytes", .. later]).FirstOrDefault() is { } missing)
            throw InputException.At(header.Place, $"no column '{missing}'", "the metrics of this run");
        int[] places = [.. Names.Select(name => Array.IndexOf(heads, name))];
        IEnumerable<double[]> rows = lines.Skip(1).Take(most).Select(line => line.Numbers(heads.Length));
        return [.. rows.Select(numbers => new Row(this, [.. places.Select(k => k < 0 ? double.NaN : numbers[k])]))];
    }

    private static string? CellOf(double value, Column column) =>
        double.IsNaN(value) ? null : column.IsCount ? PlainCsv.Line((long)value) : PlainCsv.Line(value);
}
