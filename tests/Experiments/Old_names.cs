using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Tests;

/// <summary>What has a better name has its old one too in this version, and folders that know the old names only are read.</summary>
public sealed class Old_names : IDisposable
{
    private const string Text = "problem: { data: rows.csv, loss: least-squares }\ngraph: ring:4\nseed: 3\nstop: { time: 40 }\n";
    private readonly TempFolder _temp = new();

    public Old_names() => File.WriteAllText(_temp["rows.csv"], "a,y\n" + string.Concat(Enumerable.Range(0, 24).Select(r => $"{r % 5 - 2},{r % 7}\n")));

    public void Dispose() => _temp.Dispose();

    [Fact]
    public void Stand_in_tables_and_objects_with_the_same_numbers()
    {
        Run(Text);
        string[][] rows = [.. File.ReadLines(_temp["out/metrics.csv"]).Select(line => line.Split(','))];
        using JsonDocument summary = JsonDocument.Parse(File.ReadAllText(_temp["out/summary.json"]));
        foreach ((string was, string now) in ((string, string)[])[("error", "relative_squared_distance"), ("communications", "exchanges"), ("wall_time", "simulated_time")])
        {
            int old = Array.IndexOf(rows[0], was), place = Array.IndexOf(rows[0], now);
            place.ShouldBeInRange(0, old - 1);
            foreach (string[] row in rows.Skip(1)) row[old].ShouldBe(row[place]);
            summary.RootElement.GetProperty(was).GetRawText().ShouldBe(summary.RootElement.GetProperty(now).GetRawText());
        }
        rows[0].ShouldBeUnique();
    }

    [Fact]
    public void Are_enough_to_replay_a_run()
    {
        Summary summary = Run(Text);
        string[][] rows = [.. File.ReadLines(_temp["out/metrics.csv"]).Select(line => line.Split(','))];
        int present = rows[0].Count(name => Renamed.Now(name) == name);
        rows[0] = [.. rows[0].Select(name => Renamed.Was(name) ?? name)];
        File.WriteAllLines(_temp["out/metrics.csv"], rows.Select(row => string.Join(',', row.Take(present))));
        string json = File.ReadAllText(_temp["out/summary.json"]);
        foreach (string now in (string[])["relative_squared_distance", "exchanges", "simulated_time", "proven_rate", "convergence_rate"]) json = string.Join('\n', json.Split('\n').Where(line => !line.Contains($"\"{now}\"", StringComparison.Ordinal)));
        Summary.FromJson(json).Error.ShouldBe(summary.Error);
        File.WriteAllText(_temp["out/summary.json"], json);
        Replay.Of(_temp["out"], stop: TestContext.Current.CancellationToken).FirstDifference.ShouldBeNull();
        Summary.FromJson(json.Replace("\"time\",", "\"clocks\",", StringComparison.Ordinal)).StopReason.ShouldBe(StopReason.EventsExhausted);
    }

    [Fact]
    public void And_new_ones_end_a_run()
    {
        Run(Text.Replace("time: 40", "relative-squared-distance: 0.01", StringComparison.Ordinal)).StopReason.ShouldBe(StopReason.Error);
        foreach (string word in (string[])["exchanges", "communications"])
            Run(Text.Replace("time: 40", $"{word}: 20", StringComparison.Ordinal)).StopReason.ShouldBe(StopReason.Goal);
        Should.Throw<InputException>(() => Run(Text.Replace("time: 40", "error: 0.1, relative-squared-distance: 0.01", StringComparison.Ordinal))).Message.ShouldContain("they mean the same");
    }

    private Summary Run(string text)
    {
        if (Directory.Exists(_temp["out"])) Directory.Delete(_temp["out"], recursive: true);
        return Runner.Run(Experiment.Parse(text, _temp["run.yaml"]), new() { Predicts = false, Folder = _temp["out"] }).Summary;
    }
}
