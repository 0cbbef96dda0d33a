using System.Diagnostics;
using System.Text.Json.Nodes;
using Gossip.Hosting.Monitoring;
using Gossip.Hosting.Node;
using Gossip.Wire;

namespace Gossip.Cluster.Tests;

/// <summary>
/// A star of three processes with slow cables, whose hub only answers. Gradients sleep. The smallest rates of a star are 1, so B is two round trips over a gradient.
/// </summary>
public sealed class The_busiest_node_sets_the_pace : IDisposable
{
    private const double Gradient = 0.3, RoundTrip = 0.3, B = 2 * RoundTrip / Gradient, Units = 96;
    private const string Secret = "slow and steady";
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    /// <summary>It compares with real clocks, so it needs a quiet machine.</summary>
    [LongFact]
    public async Task A_unit_lasts_a_gradient_and_its_exchanges_and_status_has_measured_them()
    {
        if (!OperatingSystem.IsLinux()) Assert.Skip("it needs several addresses on the loopback device");
        CancellationToken ended = TestContext.Current.CancellationToken;
        _lab.Write("model.py", FormattableString.Invariant($"""
            import time, numpy as np, gossip
            class Slow:
                mu = l = 1
                def __init__(self, node):
                    self.node = node
                def start(self):
                    return np.ones(3)
                def gradient(self, x, draw):
                    time.sleep({Gradient})
                    return x - self.node
                def measure(self, x):
                    return ((x - self.node) ** 2).sum() / 2
            gossip.serve(Slow)
            """));
        _lab.Write("star.edges", "0 2\n1 2\n");
        _lab.Write("slow.yaml", $"problem: {{ loss: process, command: [{Python.With("numpy")}, model.py] }}\ngraph: star.edges\nnodes: {{ overlap: false }}\nstop: {{ time: 1000000 }}");
        List<SlowCable> cables = [];
        try
        {
            string seed = JsonNode.Parse(Node("0", "127.0.1.1", "127.0.2.1").Prints("^{"))!["address"]!.GetValue<string>();
            Node("1", "127.0.1.2", "127.0.2.2", "--seeds", seed);
            Node("2", "127.0.1.3", "127.0.2.3", "--seeds", seed).Tells("3 of 3 nodes");
            await using ClusterInspector visit = (await ClusterInspector.Begin("test", [PeerAddress.Parse(seed, "seed")], new ClusterSecurity(Secret, null), Effort.Patience(30), ended)).ShouldNotBeNull();

            // the first units are short, until something is measured
            await Probes.Until(async () => (await visit.Ask(false, ended)).SelectMany(r => r.Nodes).SelectMany(n => n.Edges).Count(e => e.Exchanges > 10 && e.Waiting < 3) == 2);
            // the unit follows the recent exchanges, which are random, so the mean must be over many units
            (double from, long began) = (await Time(), Stopwatch.GetTimestamp());
            double to = from;
            while (to < from + Units)
            {
                await Task.Delay(500, ended);
                to = await Time();
            }
            double ratio = Stopwatch.GetElapsedTime(began).TotalSeconds / ((to - from) * Gradient * (1 + B));
            TestContext.Current.SendDiagnosticMessage("the time over units x g x (1 + B) is {0:F3}", ratio);
            ratio.ShouldBe(1, 0.1);

            JsonNode status = JsonNode.Parse(InProcess.Gossip(_lab.Folder, new Dictionary<string, string> { ["GOSSIP_SECRET"] = Secret }, "status", "--seeds", seed, "--json").Out)!;
            status["busiest_node_id"]!.GetValue<int>().ShouldBe(2);
            status["busiest_node"]!.GetValue<double>().ShouldBe(B, 0.2 * B);

            async Task<double> Time() => (await visit.Ask(false, ended)).Max(r => r.Time);
        }
        finally
        {
            foreach (SlowCable cable in cables) cable.Dispose();
        }

        // whichever process dials, the connection passes one cable
        Running Node(string nodes, string inside, string outside, params string[] more)
        {
            cables.Add(new(outside, inside, TimeSpan.FromSeconds(RoundTrip / 2)));
            return _lab.Start(new Dictionary<string, string> { ["GOSSIP_SECRET"] = Secret },
                ["node", "slow.yaml", "--nodes", nodes, "--host", inside, "--public-host", outside, "--port", $"{cables[^1].Port}", .. more]);
        }
    }
}
