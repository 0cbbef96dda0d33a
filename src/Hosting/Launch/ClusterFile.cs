using System.Globalization;
using Gossip.Core;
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
            : GrowingFile.Begin(path, string.Join(',', s_columns));
    }

    /// <summary>The seconds of the measurements that a file has, by their times. A crash may have cut its last line.</summary>
    public static Dictionary<double, double> ReadSeconds(string path)
    {
        Dictionary<double, double> seconds = new() { [0] = 0 };
        foreach (string line in File.Exists(path) ? InputFile.Lines(path, "the states of a cluster") : [])
        {
            if (line.Split(',') is [var first, var second, _, ..] && double.TryParse(first, CultureInfo.InvariantCulture, out double time)
                && double.TryParse(second, CultureInfo.InvariantCulture, out double at)) seconds[time] = at;
        }
        return seconds;
    }

    /// <summary>Removes the rows of a file that are later than some time.</summary>
    public static void CutAfter(string path, double last)
    {
        string[] lines = File.Exists(path) ? [.. InputFile.Lines(path, "the states of a cluster")] : [];
        if (Array.Exists(lines, IsLater))
            AtomicFile.Write(path, string.Concat(lines.TakeWhile(line => !IsLater(line)).Select(line => $"{line}\n")));

        bool IsLater(string line) => double.TryParse(line.Split(',')[0], CultureInfo.InvariantCulture, out double time) && time > last;
    }

    public void Add(double time, double error, ulong epoch, ClusterState s, double seconds, long bytes, long resends)
    {
        FormattableString[] cells =
        [
            $"{time}", $"{seconds:F3}", $"{s.Processes}", $"{s.Nodes}", $"{epoch:x16}", $"{s.Unit}", $"{s.Margin}",
            $"{error}", $"{s.ErrorOfAll}", $"{bytes}", $"{resends}",
        ];
        _text.WriteLine(string.Join(',', cells.Select(FormattableString.Invariant)));
        _text.Flush();
    }

    public void Dispose() => _text.Dispose();
}
