using System.Globalization;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>Learners on a graph through an experiment file: rows of an independent implementation, and the same bits again.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Online_networks : IDisposable
{
    private readonly Shell _shell = new();

    public Online_networks()
    {
        _shell.Write("net.yaml", """
            problem: { stream: { kind: iid, sigma: 0.5 } }
            graph: ring:8
            method: { name: sea-omd, mixing: gradient-tracking }
            """);
        File.Copy(Repository.PathOf("examples/data/breast_cancer.csv"), _shell["cancer.csv"]);
        _shell.Write("rows.yaml", """
            problem:
              stream: { file: cancer.csv, loss: logistic, order: random }
              split: sorted
              standardise: true
              bias: true
            graph: ring:6
            method: { name: sea-omd, domain: { ball: 3 }, schedule: asynchronous, mixing: adapt-then-combine }
            """);
    }

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("ring:8", "{kind: iid, sigma: 0.5}", "{name: sea-omd, mixing: gradient-tracking}", 4.43039346, 16.32925233)]
    [InlineData("ring:8", "{kind: iid, sigma: 0.5, heterogeneity: 1}", "{name: sea-omd, mixing: adapt-then-combine}", 22.36035511,
        172.38900987)]
    [InlineData("grid:2x4", "{kind: shift, segments: 10, sigma: 0.3, heterogeneity: 1}", "{name: sea-omd, mixing: adapt-then-combine}", -223.55541309, -64.42345717)]
    [InlineData("complete:8", "{kind: alternating, amplitude: 0.5, sigma: 0, heterogeneity: 1}", "{name: sea-omd, mixing: gradient-tracking}", 60.18825612, 219.72316089)]
    [InlineData("ring:8", "{kind: iid, sigma: 1}", "{name: ogd, mixing: combine-then-adapt}", 5.65238099, 18.61209762)]
    public void Have_the_reference_regret_with_gossip_and_without(string graph, string stream, string method, double regret, double alone)
    {
        JsonObject summary = Run("net.yaml", "--set", $"graph={graph}", "--set", $"problem.stream={stream}", "--set", $"method={method}");
        Number(summary, "regret").ShouldBe(regret, 1e-8);
        Number(summary, "regret_without_gossip").ShouldBe(alone, 1e-8);
        Number(summary, "regret_min").ShouldBeLessThanOrEqualTo(regret + 1e-8);
        Number(summary, "regret_max").ShouldBeGreaterThanOrEqualTo(regret - 1e-8);
        int edges = summary["edges"]!.GetValue<int>(), vectors = method.Contains("gradient-tracking", StringComparison.Ordinal) ? 2 : 1;
        summary["exchanges"]!.GetValue<long>().ShouldBe(2000L * edges);
        summary["bytes_sent"]!.GetValue<long>().ShouldBe(2000L * edges * 2 * vectors * 5 * 8);
    }

    [Fact]
    public void Leave_a_row_for_every_node_a_picture_and_a_report_that_replays()
    {
        JsonObject summary = Run("net.yaml", "--set", "stop.rounds=300");
        _shell.Read("runs/net/state.csv").TrimEnd().Split('\n').Length.ShouldBe(1 + 2 * 8);
        string[] metrics = _shell.Read("runs/net/metrics.csv").TrimEnd().Split('\n');
        metrics[0].ShouldBe("time,rounds,loss,regret,regret_min,regret_max,regret_without_gossip,"
            + "dynamic_regret,dynamic_regret_without_gossip,consensus_distance,exchanges,bytes_sent");
        double.Parse(metrics[^1].Split(',')[3], CultureInfo.InvariantCulture).ShouldBe(Number(summary, "regret"));
        _shell.Read("runs/net/convergence.svg").ShouldContain(">alone<");
        _shell.Read("runs/net/report.html").ShouldContain("The benefit of gossip");
        _shell.Inside("replay", "runs/net").Code.ShouldBe(0);
    }

    [Theory]
    [InlineData("ring:6", "uniform")]
    [InlineData("lollipop:6", "optimal")]
    public void On_clocks_give_the_same_bits_on_one_loop_and_on_actors(string graph, string rates)
    {
        JsonObject one = Run("rows.yaml", "--set", $"graph={graph}", "--set", $"edge-rates={rates}", "--set", "record.events=true");
        JsonObject other = Run("rows.yaml", "--set", $"graph={graph}", "--set", $"edge-rates={rates}", "--set", "runtime={kind: actors, threads: 3}", "--set", "record.events=true", "--out", "other");
        one["rounds"]!.GetValue<int>().ShouldBe(569 / 6);
        Number(one, "regret").ShouldBeLessThan(0.85 * Number(one, "regret_without_gossip"));
        other["digest"]!.GetValue<string>().ShouldBe(one["digest"]!.GetValue<string>());
        foreach (string file in (string[])["metrics.csv", "state.csv", "events.csv"]) _shell.Read($"other/{file}").ShouldBe(_shell.Read($"runs/rows/{file}"));
        _shell.Read("other/events.csv").Split('\n').Count(line => line.Contains("exchange", StringComparison.Ordinal))
            .ShouldBe(one["exchanges"]!.GetValue<int>());
        _shell.Inside("replay", "other").Code.ShouldBe(0);
    }

    [FullTheory]
    [LongData("synchronous", "sequential")]
    [InlineData("asynchronous", "actors")]
    public void Go_on_after_an_interruption_to_the_same_bits(string pace, string runtime)
    {
        string[] settings = ["--set", "stop.rounds=40000", "--set", "graph=ring:4", "--set", $"method.schedule={pace}"];
        JsonObject whole = Run(["net.yaml", .. settings]);
        string[] changes = [.. settings.Where(word => word != "--set"), $"runtime={runtime}"];
        Midway.Stop(Experiments.Experiment.Read(_shell["net.yaml"], changes), new() { Folder = _shell["cut"] }, at: 10);
        Finished finished = _shell.Inside("run", "--resume", "cut", "--json");
        finished.Code.ShouldBe(0, finished.Error);
        JsonNode.Parse(finished.Out)!["digest"]!.GetValue<string>().ShouldBe(whole["digest"]!.GetValue<string>());
        _shell.Read("cut/metrics.csv").ShouldBe(_shell.Read("runs/net/metrics.csv"));
    }

    private static double Number(JsonObject summary, string key) => summary[key]!.GetValue<double>();

    private JsonObject Run(params string[] arguments)
    {
        Finished finished = _shell.Inside(["run", .. arguments, "--json"]);
        finished.Code.ShouldBe(0, finished.Error);
        return JsonNode.Parse(finished.Out)!.AsObject();
    }
}
