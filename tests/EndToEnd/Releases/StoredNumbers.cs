using System.Globalization;
using System.Text.Json.Nodes;
using Gossip.Runs.Stored;

namespace Gossip.EndToEnd.Tests;

/// <summary>
/// Compares what a release stored with what the present program writes: every file, key and column stays, under today's name and up to
/// rounding.
/// </summary>
internal static class StoredNumbers
{
    /// <summary>Durations, text for people, forecasts, and whatever follows from the last bits.</summary>
    private static readonly string[] Free = (
        "seconds events_per_second rounds_per_second updates_per_second digest folder name version outcome threads "
        + "forecast_rate slowdown_causes optimum_residual convergence_rate notes"
    ).Split(' ');

    /// <summary>Keys that may go: the marks of a file's format, and text for people that only a run with a warning has.</summary>
    private static readonly string[] Optional = ["format", "reading", "advice"];

    public static void FolderShouldStay(string then, string now, double relative = 1e-6, double absolute = 1e-12)
    {
        foreach (string name in Directory.GetFiles(then).Select(file => Path.GetFileName(file)))
        {
            if (name.Contains("expected", StringComparison.Ordinal))
                continue;
            File.Exists(Path.Combine(now, name)).ShouldBeTrue($"{name} is gone");
            if (name.EndsWith(".csv", StringComparison.Ordinal) || name is "summary.json" or "model.json")
                FileShouldStay(Path.Combine(then, name), Path.Combine(now, name), relative, absolute);
        }
    }

    public static void FileShouldStay(string then, string now, double relative = 1e-6, double absolute = 1e-12) =>
        Differences(Path.GetFileName(now), Read(then), FitWithAuc(then) is null ? WithoutHistogram(now) : Read(now), (relative, absolute))
            .ShouldBeEmpty();

    public static void ColumnsShouldStay(string then, string now, double tolerance, params string[] columns)
    {
        JsonArray chosen = [.. Read(then).AsArray().Select(row => Chosen(row!.AsObject()))];
        Differences(Path.GetFileName(now), chosen, Read(now), (tolerance, tolerance / 100)).ShouldBeEmpty();

        JsonObject Chosen(JsonObject row) => new(columns.Select(name => KeyValuePair.Create(name, (JsonNode?)row[name]!.DeepClone())));
    }

    /// <summary>A table that went on from a stored one has no earlier name, and no row of the earlier width.</summary>
    public static void ShouldHaveTheColumnsOfToday(string table)
    {
        string[] header = File.ReadLines(table).First().Split(',');
        StoredColumns.Header(header).Distinct().ShouldBe(header);
        File.ReadLines(table).Where(line => !line.Contains('"')).ShouldAllBe(line => line.Count(c => c == ',') == header.Length - 1);
    }

    /// <summary>The closing pass of a logistic fit sends 1,024 numbers for the AUC, which the first three releases did not send.</summary>
    private static JsonNode WithoutHistogram(string path)
    {
        JsonNode file = Read(path);
        if (FitWithAuc(path) is not { } fit)
            return file;
        long bytes = 1024L * sizeof(double) * (fit["sites"]!.AsArray().Count - 1);
        if (Path.GetFileName(path) == "metrics.csv")
            Subtract(file.AsArray()[^1]!, "bytes", bytes);
        if (Path.GetFileName(path) == "summary.json")
        {
            Subtract(file, "bytes_sent", bytes);
            Subtract(file["fit"]!, "numbers_sent", 1024);
        }
        return file;

        static void Subtract(JsonNode node, string key, long amount) =>
            node[key] = double.Parse(node[key]!.ToString(), CultureInfo.InvariantCulture) - amount;
    }

    /// <summary>The fit in the summary beside a file, if it has an AUC.</summary>
    private static JsonNode? FitWithAuc(string path)
    {
        string summary = Path.Combine(Path.GetDirectoryName(path)!, "summary.json");
        return File.Exists(summary) && Read(summary)["fit"] is { } fit && fit["auc"] is not null ? fit : null;
    }

    private static JsonNode Read(string path)
    {
        if (path.EndsWith(".json", StringComparison.Ordinal))
            return WithoutFalseClaim(StoredColumns.Migrate(JsonNode.Parse(File.ReadAllText(path)))!, path);
        string[][] lines = [.. File.ReadLines(path).Select(line => line.Split(','))];
        string[] header = StoredColumns.Header(lines[0]);
        return new JsonArray([.. lines.Skip(1).Select(Row)]);

        JsonObject Row(string[] cells) =>
            new(header.Zip(cells, (head, cell) => KeyValuePair.Create(head, (JsonNode?)cell)).DistinctBy(cell => cell.Key));
    }

    /// <summary>Earlier releases wrote an epsilon into models whose noise followed from the seed. Their summaries keep it.</summary>
    private static JsonNode WithoutFalseClaim(JsonNode file, string path)
    {
        if (Path.GetFileName(path) == "model.json" && (bool?)file["privacy"]?["is_simulated"] == true)
            file["privacy"] = new JsonObject { ["not_covered"] = new JsonArray("privacy.generator") };
        return file;
    }

    private static IEnumerable<string> Differences(string place, JsonNode? then, JsonNode? now, (double, double) tolerance) =>
        (then, now) switch
        {
            (JsonObject keys, JsonObject present) => keys.SelectMany(pair =>
                Optional.Contains(pair.Key) ? []
                : !present.ContainsKey(pair.Key) ? [$"{place}.{pair.Key} is gone"]
                : Free.Contains(pair.Key) ? []
                : Differences($"{place}.{pair.Key}", pair.Value, present[pair.Key], tolerance)
            ),
            (JsonArray items, JsonArray present) when items.Count == present.Count => items.SelectMany(
                (item, k) => Differences($"{place}[{k}]", item, present[k], tolerance)
            ),
            _ => Agree(then?.ToString() ?? "", now?.ToString() ?? "", tolerance) ? [] : [$"{place} was {then}, and is {now}"],
        };

    private static bool Agree(string then, string now, (double Relative, double Absolute) tolerance)
    {
        if (then == "" || then == now)
            return true;
        // A label such as 01 must keep its spelling.
        if (then is ['0', >= '0' and <= '9', ..])
            return false;
        return double.TryParse(then, CultureInfo.InvariantCulture, out double before)
            && double.TryParse(now, CultureInfo.InvariantCulture, out double after)
            && Math.Abs(before - after) <= tolerance.Relative * Math.Abs(before) + tolerance.Absolute;
    }
}
