using System.Globalization;
using System.Text;
using Gossip.Core;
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
    public IEnumerable<string> Lines(IEnumerable<Row> rows) => rows.Select(Line).Prepend(string.Join(',', Names));

    /// <summary>A row as it stands in a file.</summary>
    public string Line(Row row)
    {
        StringBuilder line = new();
        for (int k = 0; k < _columns.Length; k++)
        {
            double value = row.Values[k];
            if (double.IsNaN(value)) line.Append(',');
            else if (_columns[k].IsCount) line.Append(CultureInfo.InvariantCulture, $"{(long)value},");
            else line.Append(CultureInfo.InvariantCulture, $"{value},");
        }
        return line.ToString(0, line.Length - 1);
    }

    /// <summary>Reads the first <paramref name="most"/> rows of a file that such a run has left, in this version or an earlier one.</summary>
    public List<Row> Read(string path, int most = int.MaxValue)
    {
        List<Row> rows = [];
        int[]? places = null;
        int width = 0;
        foreach (string line in InputFile.Lines(path, "the metrics of a run").Take(most == int.MaxValue ? most : most + 1))
        {
            string[] cells = line.Split(',');
            if (places is null)
            {
                string[] heads = StoredColumns.Header(cells);
                (places, width) = ([.. Names.Select(name => Array.IndexOf(heads, name))], heads.Length);
                // version 0.1.0 did not count the bytes of servers, and these columns came with 0.6.0
                string[] later = [ElapsedSeconds, GradientsInAbsences, ExchangesInAbsences];
                if (Names.Except([.. heads, "bytes", .. later]).FirstOrDefault() is { } missing)
                    throw InputException.At($"{path}, line 1", $"no column '{missing}'", "the metrics of this run");
                continue;
            }
            string place = $"{path}, line {rows.Count + 2}";
            if (cells.Length != width) throw InputException.At(place, $"{cells.Length} columns", $"{width}");
            rows.Add(new(this, [.. places.Select(k => k < 0 ? "" : cells[k]).Select(cell => cell == "" ? double.NaN
                : double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out double value) ? value
                : throw InputException.At(place, $"'{cell}'", "a number"))]));
        }
        return rows;
    }
}
