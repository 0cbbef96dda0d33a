using System.Text.Json.Nodes;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary>Four sites have parabolas of 100 numbers, so a message has 6,400 bits. A gradient takes 20 ms.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Seconds_on_a_measured_network : IDisposable
{
    private const string Table = "source,target,rtt_ms\na,b,20\na,c,900\na,d,400\nb,c,60\nb,d,50\nc,d,30\n";
    private const string Plan = "edge-rates={ kind: optimal, objective: time }";

    private readonly Shell _shell = new();

    public Seconds_on_a_measured_network()
    {
        _shell.Write(
            "q.csv",
            string.Concat(Enumerable.Range(1, 4).Select(node => $"{node},{string.Join(',', Enumerable.Repeat(node, 100))}\n"))
        );
        _shell.Write("table.csv", Table);
        _shell.Write(
            "run.yaml",
            """
            problem: { loss: quadratic, data: q.csv }
            graph: ring:4
            links: { timing: cluster, latencies: table.csv, gradient-ms: 20 }
            method: { name: dadao, constants: certified }
            stop: { error: 1.0e-6, time: 1000 }
            record: { every: 1 }
            """
        );
    }

    public void Dispose() => _shell.Dispose();

    /// <summary>A round of EXTRA takes a gradient and a message.</summary>
    [Theory]
    [InlineData("latency_ms", "200", 200, "count as one way")]
    [InlineData("rtt_ms", "400", 200, null)]
    [InlineData("latency_ms,bandwidth_mbps", "200,0.1", 264, "count as one way")]
    [InlineData("rtt_ms,bandwidth_kbps", "400,100", 264, null)]
    [InlineData("bandwidth_mbps", "0.1", 64, "count as 0")]
    [InlineData("time_ms,latency_ms,bandwidth_mbps", "999,200,0.1", 264, "the round trips are not used")]
    [InlineData("cost_ms,bandwidth_mbps", "400,0.1", 264, "costs are read as round trips")]
    [InlineData("rtt_ms,cost,length_km", "400,400,10", 200, null)]
    [InlineData("latency_ms,capacity", "200,10", 200, "they have no unit")]
    public void A_message_takes_its_way_and_its_bytes(string columns, string cells, double milliseconds, string? note)
    {
        _shell.Write("net.csv", $"source,target,{columns}\n0,1,{cells}\n1,2,{cells}\n2,3,{cells}\n");
        Finished run = Run("method=extra", "stop={ time: 20 }", "graph=net.csv", "links={ latencies: graph, gradient-ms: 20 }");
        Result("simulated_time").ShouldBe(20 + milliseconds, 1e-9);
        run.Error.Contains(note ?? "net.csv: ").ShouldBe(note is not null, run.Error);
    }

    [Theory]
    [InlineData("ring:4", Table, 400)]
    [InlineData("path:4", Table, 60)]
    [InlineData("path:4", "source,target,rtt_ms\n0,1,0\n1,2,80\n2,3,10\n", 80)]
    [InlineData("path:4", "source,target,rtt_ms,bandwidth_mbps\n0,1,2,0.1\n1,2,80,\n2,3,10,\n", 130)]
    [InlineData("path:4", "0 1 10ms\n1 2 70ms\n2 3 10ms\n", 70)]
    [InlineData("named.edges", Table, 50)]
    [InlineData("path:4", ",a,b,c,d\na,0,20,900,400\nb,20,0,60,50\nc,900,60,0,30\nd,400,50,30,0\n", 60)]
    [InlineData("named.edges", "source,target,time_ms\n0,1,10\n1,2,80\n2,3,10\n", 80)]
    public void One_table_serves_any_graph_on_its_sites(string graph, string table, double slowest)
    {
        _shell.Write("named.edges", "c d\nd b\nb a\n");
        _shell.Write("table.csv", table);
        Run("method=extra", "stop={ time: 20 }", $"graph={graph}");
        Result("simulated_seconds").ShouldBe(20 * (20 + slowest / 2) / 1e3, 1e-9);
    }

    [Fact]
    public void A_message_of_two_vectors_takes_the_bytes_of_both()
    {
        Run("method=gradient-tracking", "stop={ time: 20 }", "links.bandwidth=0.1");
        Result("simulated_seconds").ShouldBe(20 * (0.02 + 0.2 + 2 * 0.064), 0.021);
    }

    [Fact]
    public void A_saved_plan_finds_its_sites_in_a_table_of_another_order()
    {
        JsonNode plan = Json("optimize-rates", "table.csv", "--objective", "time", "--gradient", "20ms", "--out", "plan.json");
        _shell.Write("table.csv", "source,target,rtt_ms\n" + string.Join('\n', Table.Split('\n')[1..^1].Reverse()));
        Run("graph=complete:4", "edge-rates=plan.json").Error.ShouldContain("the nodes 0 c, 1 d, 2 b, 3 a");
        Result("busiest_node").ShouldBe(Number(plan, "value"), 1e-9);
    }

    [Fact]
    public void Two_nodes_with_cheap_gradients_take_one_way_for_each_exchange()
    {
        _shell.Write("q.csv", "1,0\n2,1\n");
        _shell.Write("pair.csv", "source,target,rtt_ms\na,b,100\n");
        Run("graph=pair.csv", "links={ timing: cluster, gradient-ms: 1.0e-6 }");
        Result("simulated_seconds").ShouldBe(0.05 * Result("exchanges"), 1e-6);
    }

    [Fact]
    public void Unused_measurements_are_named()
    {
        Run("graph=table.csv", "links=null").Error.ShouldContain("does not use its round trips; links.latencies: graph");
        Run("graph=table.csv", "links={ latencies: graph }").Error.ShouldNotContain("round trips");
    }

    [Fact]
    public void A_forecast_and_every_runtime_give_the_same_seconds()
    {
        Run();
        double seconds = Result("simulated_seconds");
        Number(Json("forecast", "run.yaml"), "seconds").ShouldBe(seconds, 0.03 * seconds);
        Run("runtime=actors");
        Result("simulated_seconds").ShouldBe(seconds);
    }

    [Fact]
    public void A_sweep_ranks_by_seconds()
    {
        _shell.Write("sweep.yaml", "experiment: run.yaml\nsweep: { graph: ['complete:4', 'star:4', 'path:4'] }\n");
        JsonNode sweep = Json("sweep", "sweep.yaml");
        ((string)sweep["ranked_by"]!).ShouldBe("simulated seconds to the target");
        sweep["ranking"]!.AsArray().Select(rank => (string)rank!["values"]!["graph"]!).ShouldBe(["path:4", "complete:4", "star:4"]);
    }

    [Fact]
    public void The_plan_of_a_run_saves_seconds_and_replays()
    {
        Run("graph=complete:4");
        double equal = Result("simulated_seconds");
        Run("graph=complete:4", Plan);
        Result("simulated_seconds").ShouldBeLessThan(equal / 2);
        Succeeds("verify-plan", "out/plan.json");
        Succeeds("replay", "out");
    }

    [Fact]
    public void No_plan_is_slower_than_equal_rates_or_keeps_a_vanishing_rate()
    {
        foreach (int seed in Enumerable.Range(1, Effort.Of(8, 100)))
        {
            Draws draws = new CounterStream((ulong)seed, RandomStreamId.Test).From();
            (int sites, double spread) = (3 + draws.Below(6), 2 * draws.Uniform());
            string table = "source,target,rtt_ms\n";
            foreach ((int i, int j) in Topology.GraphSpec.Parse($"erdos-renyi:{sites},p=0.8", (ulong)seed).Edges)
                table += $"{i},{j},{1 + (int)(50 * Math.Exp(spread * draws.Normal()))}\n";
            string[] gradient = seed % 2 == 0 ? ["--gradient", "20ms"] : [];
            JsonNode plan = Json([
                "optimize-rates",
                _shell.Write("net.csv", table),
                "--objective",
                "time",
                "--out",
                "plan.json",
                .. gradient,
            ]);
            Number(plan, "unit_seconds").ShouldBeLessThanOrEqualTo(Number(plan, "unit_seconds_uniform") * (1 + 1e-6), table);
            plan["edges"]!.AsArray().Select(edge => Number(edge!, "rate")).ShouldAllBe(rate => rate == 0 || rate > 1e-5, table);
            Succeeds("verify-plan", "plan.json");
            Succeeds(["design", "net.csv", "--steps", "200", "--degree", "7", "--plan", "design.json", .. gradient]);
            Succeeds("verify-plan", "design.json");
        }
    }

    [Theory]
    [InlineData("1", true)]
    [InlineData("1000", false)]
    public void A_design_takes_a_short_but_thin_link_only_for_a_small_model(string parameters, bool isTaken)
    {
        _shell.Write("net.csv", "source,target,latency_ms,bandwidth_mbps\n0,1,1,0.1\n1,2,9,1000\n2,3,9,1000\n0,3,9,1000\n");
        JsonNode first = Json("design", "net.csv", "--links", "3", "--parameters", parameters)["edges"]![0]!;
        ((Number(first, "i"), Number(first, "j")) == (0, 1)).ShouldBe(isTaken);
    }

    [Theory]
    [InlineData("no successful measurement of 0 - 3…each edge of ring:4", "links.latencies=path.csv")]
    [InlineData("no node e", "graph=other.edges")]
    [InlineData("gradient-ms", "links={ timing: cluster }")]
    [InlineData("no nodes.downtime", "nodes.downtime.fraction=0.1")]
    public void What_cannot_be_predicted_is_refused(string expected, string change)
    {
        _shell.Write("path.csv", "source,target,rtt_ms\n0,1,5\n1,2,5\n2,3,5\n");
        _shell.Write("other.edges", "a b\nb c\nc e\n");
        _shell.ShouldRefuse(expected, _shell.Inside, ["run", "run.yaml", "--set", change]);
    }

    [FullFact]
    public void A_real_cluster_runs_the_same_file_with_the_same_plan()
    {
        Run("graph=complete:4", Plan);
        JsonNode real = Json("cluster", "run.yaml", "--set", "graph=complete:4", "--set", Plan, "--processes", "2", "--out", "real");
        ((string)real["stop_reason"]!, Number(real, "total_rate")).ShouldBe(("error", Result("total_rate")));
    }

    private Finished Run(params string[] changes) =>
        Succeeds(["run", "run.yaml", "--out", "out", .. changes.SelectMany(change => new[] { "--set", change })]);

    private double Result(string key) => Number(JsonNode.Parse(_shell.Read("out/summary.json"))!, key);

    private JsonNode Json(params string[] arguments) => JsonNode.Parse(Succeeds([.. arguments, "--json"]).Out)!;

    private Finished Succeeds(params string[] arguments)
    {
        Finished finished = _shell.Inside(arguments);
        finished.Code.ShouldBe(0, finished.Error);
        return finished;
    }

    private static double Number(JsonNode node, string key) => node[key]!.GetValue<double>();
}
