using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

public sealed class Ordered_events_on_real_processes : IDisposable
{
    private static readonly Dictionary<string, string> s_secret = new() { ["GOSSIP_SECRET"] = "all in good order" };
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullTheory]
    [InlineData("graph: ring:8\nmethod: { name: dadao, constants: tuned }")]
    [LongData("graph: path:8\nmethod: dadao\nexchange: { bits: 4 }")]
    [LongData("graph: barbell:8\nmethod: a2cid2\nnodes: { speed-correction: false }")]
    public void Give_the_bits_and_the_measurements_of_the_simulation_although_a_process_stops_for_a_while(string keys)
    {
        _lab.Write(
            "run.yaml",
            $$"""
            problem: { loss: least-squares, data: shards, l2: 0.1 }
            {{keys}}
            stop: { time: 120 }
            record: { every: 4, state: true }
            """
        );
        _lab.Start("run", "run.yaml", "--out", "simulated").Code().ShouldBe(0);
        Running run = _lab.Start(
            "cluster",
            "run.yaml",
            "--processes",
            "3",
            "--set",
            "cluster.min-time-scale=0.03",
            "--verbose",
            "--out",
            "real"
        );
        run.Tells("^p1: node 3: era 1 begins at time 0$");
        Running.Signal(run.Child("p1"), Running.Freeze);
        Thread.Sleep(300);
        Running.Signal(run.Child("p1"), Running.Thaw);
        run.Code().ShouldBe(0, run.Said);

        foreach ((int node, double[] x) in _lab.Estimates("simulated"))
            _lab.Estimates("real")[node].ShouldBe(x, run.Said);
        Measurements("real").ShouldBeSubsetOf(Measurements("simulated"));
        Measurements("real").Length.ShouldBeGreaterThan(10);

        // The first columns are the time, the gradients, the exchanges and the error.
        string[] Measurements(string folder) =>
            [.. File.ReadLines(_lab[$"{folder}/metrics.csv"]).Select(line => string.Join(',', line.Split(',')[..4]))];
    }

    [FullFact]
    public void Save_the_model_that_met_the_goal_however_far_the_nodes_have_gone_since()
    {
        _lab.Write(
            "run.yaml",
            """
            problem: { loss: least-squares, data: shards, l2: 0.1 }
            graph: ring:8
            method: dadao
            stop: { gradients: 100, time: 100000 }
            record: { every: 1, state: true }
            """
        );
        Running run = _lab.Start("cluster", "run.yaml", "--processes", "2", "--out", "real");
        run.Code().ShouldBe(0, run.Said);
        string time = _lab.Summary("real")["time"]!.ToJsonString();
        _lab.Start("run", "run.yaml", "--set", "stop=null", "--set", $"stop.time={time}", "--out", "simulated").Code().ShouldBe(0);
        foreach ((int node, double[] x) in _lab.Estimates("simulated"))
            _lab.Estimates("real")[node].ShouldBe(x, run.Said);
    }

    [FullFact]
    public void Name_a_gradient_that_hangs_and_still_answer_save_and_stop()
    {
        _lab.Write(
            "model.py",
            """
            import time, numpy as np, gossip
            class Hangs:
                mu = l = 1
                def __init__(self, node):
                    self.node = node
                def start(self):
                    return np.ones(3)
                def gradient(self, x, draw):
                    time.sleep(600 * (self.node == 2 and draw == 20))
                    return x - self.node
                def measure(self, x):
                    return ((x - self.node) ** 2).sum() / 2
            gossip.serve(Hangs)
            """
        );
        _lab.Write("run.yaml", $"problem: {{ loss: process, command: [{Python.With("numpy")}, model.py] }}\ngraph: path:3\nmethod: dadao");
        Running first = Node("0-1");
        string seed = (string)JsonNode.Parse(first.Prints("^{"))!["address"]!;
        Running second = Node("2", "--seeds", seed);

        first.Tells("node 2 is away");
        second.Tells("node 2 is away: its gradient hangs");
        InProcess.Gossip(_lab.Folder, s_secret, "status", "--seeds", seed).Out.ShouldContain("node 2 has been away since");
        File.Delete(_lab["kept/node-2.checkpoint"]);
        InProcess.Gossip(_lab.Folder, s_secret, "stop", "--seeds", seed).Code.ShouldBe(0);
        first.Code().ShouldBe(0, first.Said);
        second.Code().ShouldBe(0, second.Said);
        File.Exists(_lab["kept/node-2.checkpoint"]).ShouldBeTrue();

        Running Node(string nodes, params string[] more) =>
            _lab.Start(s_secret, ["node", "run.yaml", "--nodes", nodes, "--port", "0", "--checkpoint", "kept", .. more]);
    }
}
