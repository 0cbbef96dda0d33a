using System.Globalization;
using Gossip.Core;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Stored;

namespace Gossip.Runs.Results;

/// <summary>metrics.csv of any kind of run as columns, for the other formats.</summary>
/// <param name="Names">The columns' names in order.</param>
/// <param name="Columns">The columns, NaN where a cell is empty.</param>
internal sealed record MetricsTable(IReadOnlyList<string> Names, IReadOnlyList<double[]> Columns)
{
    /// <summary>Number of rows.</summary>
    public int Rows => Columns[0].Length;

    /// <summary>The column of a name, or null where the run has none.</summary>
    public double[]? this[string name] =>
        Names.Index().FirstOrDefault(c => c.Item == name) is (var index, not null) ? Columns[index] : null;

    /// <summary>Reads the file, with each column once and under today's name.</summary>
    public static MetricsTable Read(string path)
    {
        string[] lines = [.. InputFile.Lines(path, "the metrics of a run")];
        string[] names = lines.Length > 0 ? lines[0].Split(',') : throw InputException.At(path, "an empty file", "the metrics of a run");
        double[][] columns = [.. names.Select(_ => new double[lines.Length - 1])];
        for (int row = 0; row < lines.Length - 1; row++)
        {
            string[] cells = lines[row + 1].Split(',');
            if (cells.Length != names.Length) throw InputException.At($"{path}, line {row + 2}", $"{cells.Length} columns", $"{names.Length}");
            for (int c = 0; c < cells.Length; c++) columns[c][row] = cells[c] == "" ? double.NaN
                    : double.TryParse(cells[c], NumberStyles.Float, CultureInfo.InvariantCulture, out double value) ? value : throw InputException.At($"{path}, line {row + 2}", $"'{cells[c]}'", "a number");
        }
        string[] header = StoredColumns.Header(names);
        int[] places = StoredColumns.Places(header);
        return new([.. places.Select(place => header[place])], [.. places.Select(place => columns[place])]);
    }

    /// <summary>Each column with its name.</summary>
    public IEnumerable<(string Name, double[] Column)> Named => Names.Zip(Columns);

    /// <summary>The same as Parquet.</summary>
    public ParquetTable ToParquet()
    {
        ParquetTable table = new();
        foreach ((string name, double[] column) in Named)
        {
            if (Column.Of(name).IsCount) table.Counts(name, column.Select(value => double.IsNaN(value) ? (long?)null : (long)value));
            else table.Numbers(name, column);
        }
        return table;
    }
}
