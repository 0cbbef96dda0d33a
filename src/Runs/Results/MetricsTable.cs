using Gossip.Core;
using Gossip.Core.Tables;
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
        const string Expected = "the metrics of a run";
        CsvRow[] lines = [.. PlainCsv.Read(path, Expected)];
        string[] header = lines is [] ? throw InputException.At(path, "an empty file", Expected) : StoredColumns.Header(lines[0].Cells);
        double[][] rows = [.. lines.Skip(1).Select(line => line.Numbers(header.Length))];
        int[] places = StoredColumns.Places(header);
        return new([.. places.Select(place => header[place])], [.. places.Select(place => Array.ConvertAll(rows, row => row[place]))]);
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
