using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Hosting.Launch;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Results;
using Gossip.Runs.Stored;

namespace Gossip.Experiments.Tests;

/// <summary>A run writes each number once. Stored files with earlier names, or with both names, are read whole.</summary>
public sealed class Columns_of_stored_runs : IDisposable
{
    private const string Text = "problem: { data: rows.csv, loss: least-squares }\ngraph: ring:4\nseed: 3\nstop: { time: 40 }\n";

    private static readonly (string Was, string Now)[] s_names =
    [
        ("error", "relative_squared_distance"),
        ("communications", "exchanges"),
        ("wall_time", "simulated_time"),
    ];

    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Fact]
    public void Are_written_under_the_names_of_today_only()
    {
        Run();
        string[] header = File.ReadLines(_temp["out/metrics.csv"]).First().Split(',');
        string summary = File.ReadAllText(_temp["out/summary.json"]);
        header.ShouldBeUnique(StringComparer.OrdinalIgnoreCase);
        foreach ((string was, string now) in s_names)
        {
            header.ShouldContain(now);
            header.ShouldNotContain(was);
            summary.ShouldContain($"\"{now}\":");
            summary.ShouldNotContain($"\"{was}\":");
        }
    }

    [Fact]
    public void Are_enough_to_replay_a_run_under_their_earlier_names()
    {
        Summary summary = Run();
        foreach ((string was, string now) in s_names)
        {
            Replace("out/metrics.csv", $",{now},", $",{was},");
            Replace("out/summary.json", $"\"{now}\":", $"\"{was}\":");
        }
        string json = File.ReadAllText(_temp["out/summary.json"]);
        Summary.FromJson(json).Error.ShouldBe(summary.Error);
        Replay.Of(_temp["out"], stop: TestContext.Current.CancellationToken).FirstDifference.ShouldBeNull();
        Summary.FromJson(json.Replace("\"time\",", "\"clocks\",")).StopReason.ShouldBe(StopReason.EventsExhausted);
    }

    [Fact]
    public void Are_read_once_where_they_stand_twice()
    {
        File.WriteAllText(_temp["metrics.csv"], "round,gradient_variance,gradient_variation,margin,sigma2,Sigma2\n1,2,3,4,2,3\n");
        MetricsTable table = MetricsTable.Read(_temp["metrics.csv"]);
        // A user's program may measure a margin of its own.
        table.Names.ShouldBe(["round", "gradient_variance", "gradient_variation", "margin"]);
        table.Columns.Select(column => column.Single()).ShouldBe([1, 2, 3, 4]);
    }

    [Fact]
    public void Stand_once_in_a_table_that_goes_on()
    {
        File.WriteAllText(_temp["cluster.csv"], "time,seconds,processes,membership,epoch,margin\n0,1,2,ab,ab,0.5\n1,2");
        new ClusterFile(_temp["cluster.csv"], continues: true).Dispose();
        File.ReadAllText(_temp["cluster.csv"]).ShouldBe("time,seconds,processes,membership,stability_margin\n0,1,2,ab,0.5\n");
    }

    [Fact]
    public void Keep_the_measures_of_a_program_in_a_summary()
    {
        JsonNode? stored = JsonNode.Parse("""{"margin":1,"cluster":{"margin":2}}""");
        StoredColumns.Migrate(stored)!.ToJsonString().ShouldBe("""{"margin":1,"cluster":{"stability_margin":2}}""");
    }

    [Fact]
    public void Tell_the_name_of_today_to_whoever_asks_for_an_earlier_one()
    {
        Should
            .Throw<InputException>(() => Column.Named("regret-alone", "--y"))
            .Message.ShouldBe("--y: found the earlier name 'regret-alone', expected 'regret_without_gossip'");
        // The manual has this key in stop and in sweeps.
        Column.Named("error", "--y").Name.ShouldBe("relative_squared_distance");
    }

    private void Replace(string file, string from, string to) =>
        File.WriteAllText(_temp[file], File.ReadAllText(_temp[file]).Replace(from, to));

    private Summary Run()
    {
        File.WriteAllLines(_temp["rows.csv"], Enumerable.Range(0, 24).Select(r => $"{r % 5 - 2},{r % 7}").Prepend("a,y"));
        return Runner.Run(Experiment.Parse(Text, _temp["run.yaml"]), new() { Predicts = false, Folder = _temp["out"] }).Summary;
    }
}
