using System.Globalization;

namespace Gossip.Runs.Results;

/// <summary>
/// A hidden file with the measurements of an unfinished pool. No file may grow in a shared folder, so each is a whole table under a
/// new name, until the result brings <c>metrics.csv</c>.
/// </summary>
/// <param name="Name">The file's name.</param>
/// <param name="Time">The time of its last row.</param>
/// <param name="Number">Orders the tables of one time.</param>
/// <param name="IsPaused">Whether somebody had paused the run.</param>
internal sealed record PoolMetrics(string Name, double Time, long Number, bool IsPaused)
{
    private const string Ending = ".gossip-metrics";
    private const string Paused = "paused";

    public static string NameOf(double time, string writer, long number, bool isPaused) =>
        FormattableString.Invariant($".{time:F3}-{writer}-{number}{(isPaused ? $"-{Paused}" : "")}{Ending}");

    /// <summary>Those among some names. The furthest comes first.</summary>
    public static PoolMetrics[] Among(IEnumerable<string> names) =>
        [
            .. from name in names
            where name.EndsWith(Ending, StringComparison.Ordinal)
            let parts = name[..^Ending.Length].TrimStart('.').Split('-')
            let time = double.TryParse(parts[0], CultureInfo.InvariantCulture, out double read) ? read : double.NaN
            let number = long.TryParse(parts.ElementAtOrDefault(2), CultureInfo.InvariantCulture, out long read) ? read : 0
            where time >= 0
            orderby time descending, number descending
            select new PoolMetrics(name, time, number, parts[^1] == Paused),
        ];

    /// <summary>The furthest table in a folder without <c>metrics.csv</c>; null for none.</summary>
    public static PoolMetrics? LatestIn(RunFolder folder) =>
        File.Exists(folder[RunFolder.Metrics]) ? null : Among(Directory.GetFiles(folder.Path).Select(Path.GetFileName)!).FirstOrDefault();
}
