using System.Globalization;

namespace Gossip.Experiments.Results;

/// <summary>
/// The hidden files with the measurements of an unfinished pool. No file may grow in a shared folder, so each is a whole table under a
/// new name, until the result brings <c>metrics.csv</c>.
/// </summary>
internal static class PoolMetrics
{
    private const string Ending = ".gossip-metrics";

    public static string NameOf(double time, string writer) => FormattableString.Invariant($".{time:F3}-{writer}{Ending}");

    /// <summary>Those among some names, each with the time of its last row. The furthest comes first.</summary>
    public static (string Name, double Time)[] Among(IEnumerable<string> names) =>
        [
            .. from name in names
            where name.EndsWith(Ending, StringComparison.Ordinal)
            let time = double.TryParse(name.Split('-')[0].AsSpan(1), CultureInfo.InvariantCulture, out double read) ? read : double.NaN
            where time >= 0
            orderby time descending
            select (name, time),
        ];

    /// <summary>The file with the measurements of any run in a folder, which need not exist yet.</summary>
    public static string LatestIn(Running.RunFolder folder) =>
        !File.Exists(folder[Running.RunFolder.Metrics])
        && Among(Directory.GetFiles(folder.Path).Select(Path.GetFileName)!) is [var last, ..]
            ? folder[last.Name]
            : folder[Running.RunFolder.Metrics];
}
