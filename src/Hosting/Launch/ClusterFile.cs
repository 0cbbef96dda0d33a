using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Experiments.Running;
using Gossip.Runs.Stored;

namespace Gossip.Hosting.Launch;

/// <summary>cluster.csv: where a cluster stood at every measurement, row for row beside metrics.csv.</summary>
internal sealed class ClusterFile : IDisposable
{
    private static readonly string[] s_columns = ["time", "seconds", "processes", "nodes", "membership", "unit", "stability_margin", "relative_squared_distance", "relative_squared_distance_of_all", "bytes_sent", "resends"];
    private readonly GrowingFile _text;

    public ClusterFile(string path, bool continues = false)
    {
        continues &= File.Exists(path);
        if (continues) StoredColumns.Rewrite(path);
        _text = continues
            ? new(DiskFile.Open(path, FileMode.Append, FileAccess.Write))
            : GrowingFile.Begin(path, PlainCsv.Line(s_columns));
    }

    /// <summary>The seconds of the measurements that a file has, by their times. A crash may have cut its last line.</summary>
    public static Dictionary<double, double> ReadSeconds(string path)
    {
        Dictionary<double, double> seconds = new() { [0] = 0 };
        foreach (CsvRow row in PlainCsv.ReadWhole(path))
            if (row.Number(0) is { } time && row.Number(1) is { } at) seconds[time] = at;
        return seconds;
    }

    /// <summary>Removes the rows of a file that are later than some time.</summary>
    public static void CutAfter(string path, double last)
    {
        CsvRow[] rows = [.. PlainCsv.ReadWhole(path)];
        if (Array.FindIndex(rows, row => row.Number(0) > last) is >= 0 and var later)
            AtomicFile.WriteLines(path, rows[..later].Select(row => row.Text));
    }

    public void Add(double time, double error, ulong epoch, ClusterState s, double seconds, long bytes, long resends)
    {
        string at = FormattableString.Invariant($"{seconds:F3}");
        string members = $"{epoch:x16}";
        _text.WriteLine(PlainCsv.Line(time, at, s.Processes, s.Nodes, members, s.Unit, s.Margin, error, s.ErrorOfAll, bytes, resends));
        _text.Flush();
    }

    public void Dispose() => _text.Dispose();
}
