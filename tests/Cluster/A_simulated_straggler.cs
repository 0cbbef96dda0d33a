using System.Text.Json.Nodes;
using Gossip.Experiments;
using Gossip.Hosting.Monitoring;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Events;
using Gossip.Runs.Families.Graphs;
using Gossip.Wire;

namespace Gossip.Cluster.Tests;

/// <summary>Two nodes, of which one is five times slower. Real gradients sleep, and counts are per unit of time, so the machine's pace is not in them.</summary>
public sealed class A_simulated_straggler : IDisposable
{
    private const string Secret = "slow and steady";

    /// <summary>Ticks are random: over so many units, the fast node's gradients per unit vary by 0.03, a third of the tolerance.</summary>
    private const double Units = 1000;

    private const string Dadao = "{ name: dadao, constants: paper }";
    private const string OnCluster = "links={ timing: cluster, gradient-ms: 150 }";
    private const string Timed = "nodes.timed-gradients=true";
    private readonly Lab _lab = new();

    private static string Problem => $"problem: {{ loss: process, command: [{Python.With("numpy")}, model.py] }}\ngraph: complete:2\n";

    public void Dispose() => _lab.Dispose();

    /// <summary>A cluster ends a slow gradient of DADAO after 3.5 units, and <c>timed-gradients</c> after the 4 of other methods.</summary>
    [Fact]
    public void Of_dadao_takes_an_eighth_fewer_gradients_with_timed_gradients_than_with_the_timing_of_a_cluster() =>
        (Simulated(Dadao, Timed).Slow / Simulated(Dadao, OnCluster).Slow).ShouldBe(3.5 / 4, 0.01);

    /// <summary>It compares with real clocks, so it needs a quiet machine.</summary>
    [Theory]
    [LongData(Dadao, OnCluster, 0.7)]
    [LongData("{ name: a2cid2, step-size: 0.1 }", Timed, 0.8)]
    public async Task Takes_as_many_gradients_as_a_real_one_whose_neighbour_stays_busy(string method, string timing, double fastSpan)
    {
        CancellationToken ended = TestContext.Current.CancellationToken;
        (double fast, double slow) = Simulated(method, timing);
        WriteModel(0.15, noise: 0.1);
        _lab.Write("real.yaml", $"{Problem}method: {method}\nstop: {{ time: 1000000 }}");
        string seed = JsonNode.Parse(Node("0").Prints("^{"))!["address"]!.GetValue<string>();
        Node("1", "--seeds", seed).Tells("2 of 2 nodes");
        PeerAddress[] seeds = [PeerAddress.Parse(seed, "seed")];
        await using ClusterInspector visit = (
            await ClusterInspector.Begin("test", seeds, new ClusterSecurity(Secret, null), Effort.Patience(30), ended)
        ).ShouldNotBeNull();

        // the unit settles once both nodes have timed some gradients
        await Probes.Until(async () => await Nodes() is [_, { Gradients: > 5 }]);
        NodeReport[] from = await Nodes();
        NodeReport[] to = from;
        while (to[0].Time < from[0].Time + Units)
        {
            await Task.Delay(500, ended);
            to = await Nodes();
        }
        double[] real = [.. from.Zip(to, (first, last) => (last.Gradients - first.Gradients) / (last.Time - first.Time))];
        TestContext.Current.SendDiagnosticMessage("real {0:F3} and {1:F3}, simulated {2:F3} and {3:F3}", real[0], real[1], fast, slow);

        real[0].ShouldBe(fast, 0.1);
        // The slow node is always busy, so its count hardly varies. Spans of 3.5 and 4 would differ by 0.036.
        real[1].ShouldBe(slow, 0.02);

        Dictionary<string, string> secret = new() { ["GOSSIP_SECRET"] = Secret };
        JsonNode nodes = JsonNode.Parse(InProcess.Gossip(_lab.Folder, secret, "status", "--seeds", seed, "--json").Out)!["node_list"]!;
        nodes[0]!["busy"]!.GetValue<double>().ShouldBe(fastSpan * fast, 0.23);
        nodes[1]!["busy"]!.GetValue<double>().ShouldBeGreaterThan(0.85);
        InProcess.Gossip(_lab.Folder, secret, "status", "--seeds", seed).Out.ShouldMatch(@" busy\n.* \d+ %\n");

        async Task<NodeReport[]> Nodes() =>
            [.. (await visit.Ask(false, ended)).SelectMany(report => report.Nodes).OrderBy(node => node.Node)];
    }

    /// <summary>Every fourth gradient of node 1 lasts thirty times as long. If the nodes went on meanwhile, the error would grow without bound.</summary>
    [FullFact]
    public void That_hiccups_does_not_make_tuned_dadao_diverge()
    {
        _lab.Write(
            "model.py",
            """
            import time, numpy as np, gossip
            class Hiccups:
                mu, l = 0.01, 1
                def __init__(self, node):
                    self.node, self.curvature = node, np.array([0.01, 0.1, 0.3, 1])
                def start(self):
                    return np.full(4, 5.0)
                def gradient(self, x, draw):
                    time.sleep(0.45 if self.node == 1 and draw % 4 == 3 else 0.015)
                    return self.curvature * (x - self.node)
                def measure(self, x):
                    return ((x - 0.5) ** 2).mean()
            gossip.serve(Hiccups)
            """
        );
        _lab.Write("real.yaml", $"{Problem}method: {{ name: dadao, constants: tuned }}\nstop: {{ time: 600 }}");
        Running run = _lab.Start("cluster", "real.yaml", "--processes", "2", "--out", "out");
        run.Code().ShouldBe(0, run.Said);
        JsonNode summary = _lab.Summary("out");
        ((double)summary["loss"]!).ShouldBeLessThan(1e-2);
        ((double)summary["time"]!).ShouldBe(600);
    }

    [FullFact]
    public void Counts_as_much_as_its_neighbour_in_ad_psgd()
    {
        WriteModel(0.02);
        _lab.Write("real.yaml", $"{Problem}method: {{ name: ad-psgd, step-size: 0.1 }}\nstop: {{ time: 300 }}\nrecord: {{ state: true }}");
        Running run = _lab.Start("cluster", "real.yaml", "--processes", "2", "--out", "out");
        run.Code().ShouldBe(0, run.Said);
        // The optima of the nodes are 0 and 1. By their gradients alone, they would agree on 0.2.
        _lab.Estimates("out").Values.Average(x => x[0]).ShouldBe(0.5, 0.15);
    }

    /// <summary>The gradients per unit of time of both nodes, in virtual time.</summary>
    private (double Fast, double Slow) Simulated(string method, string timing)
    {
        const double Time = 20_000;
        string text = $$"""
            problem: { loss: least-squares, data: shards/node-00.csv, l2: 1 }
            graph: complete:2
            method: {{method}}
            nodes: { speed: [1, 0.2] }
            """;
        using GossipSetup setup = GossipSetup.Of(Experiment.Parse(Paper.Of(text), _lab["simulated.yaml"], [timing]));
        using IRuntime run = setup.Runtime();
        run.Advance(Time);
        return (run.State.GradientsOf(0) / Time, run.State.GradientsOf(1) / Time);
    }

    /// <summary>Noisy gradients keep a run from coming to rest.</summary>
    private void WriteModel(double seconds, double noise = 0) =>
        _lab.Write(
            "model.py",
            FormattableString.Invariant(
                $"""
                import time, numpy as np, gossip
                class Sleeper:
                    mu = l = 1
                    def __init__(self, node):
                        self.node = node
                    def start(self):
                        return np.ones(3)
                    def gradient(self, x, draw):
                        time.sleep({seconds} * [1, 5][self.node])
                        return x - self.node + {noise} * np.sin(draw)
                    def measure(self, x):
                        return ((x - self.node) ** 2).sum() / 2
                gossip.serve(Sleeper)
                """
            )
        );

    private Running Node(string nodes, params string[] more) =>
        _lab.Start(
            new Dictionary<string, string> { ["GOSSIP_SECRET"] = Secret },
            ["node", "real.yaml", "--nodes", nodes, "--host", "127.0.0.1", "--port", "0", .. more]
        );
}
