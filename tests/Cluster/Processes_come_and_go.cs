using System.Net;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Cluster.Tests;

/// <summary>Real processes in the care of others, from the first to the last: probes, mistakes, status, export and stop.</summary>
public sealed class Processes_come_and_go : IDisposable
{
    private readonly Lab _lab = new();
    private readonly Dictionary<string, string> _secret = new() { ["GOSSIP_SECRET"] = "right" };

    public void Dispose() => _lab.Dispose();

    [Fact]
    public async Task Status_tells_what_is_wrong_a_mistake_is_one_line_at_who_made_it_export_takes_everything_away_and_stop_ends_all()
    {
        _lab.KeepNoPlaces();
        _lab.Write("secret.txt", "right\n");
        Running first = _lab.Start(_secret, "node", "lab.yaml", "--nodes", "0-2", "--http", "127.0.0.1:0", "--name", "first");
        JsonNode ready = JsonNode.Parse(first.Prints("^{"))!;
        ready["pid"]!.GetValue<int>().ShouldBe(first.Id);
        string seed = ready["address"]!.GetValue<string>(), lane = ready["endpoint"]!.GetValue<string>();
        (await first.Get("health/startup")).Code.ShouldBe(HttpStatusCode.OK);
        (await first.Get("health/live")).Code.ShouldBe(HttpStatusCode.OK);
        await Probes.Until(async () => (await first.Get("health/ready")).Body.Contains("waiting for nodes 3, 4, 5, 6, 7", StringComparison.Ordinal));
        (await first.Get("health/ready")).Code.ShouldBe(HttpStatusCode.ServiceUnavailable);
        Finished early = Ask("status");
        early.Code.ShouldBe(1, early.Error);
        early.Out.ShouldContain("problem: first: waiting for nodes 3, 4, 5, 6, 7");
        Ask("design").Error.ShouldContain("do not take part, expected all 8 nodes");

        // the one by environment, the other by options; both with a secret that is on no command line
        Running second = _lab.Start(new Dictionary<string, string>(_secret) { ["GOSSIP_NODES"] = "3-5", ["GOSSIP_SEEDS"] = seed, ["GOSSIP_NAME"] = "second" }, "node", "lab.yaml");
        MistakesAreToldWhereTheyAreMade(seed);
        // it needs no files but those of its own nodes
        _lab.Write("part/node-06.csv", File.ReadAllText(_lab["shards/node-06.csv"]));
        Running third = _lab.Start("node", "part.yaml", "--nodes", "6,7", "--seeds", seed, "--secret-file", "secret.txt");
        first.Tells("8 of 8 nodes");
        await using ClusterClient client = Observer.Of(_lab, "right");
        await Observer.ShouldReachOptimum(client, lane, [0, 1, 2, 3, 4, 5, 6, 7]);
        await Probes.Until(async () => (await first.Get("health/ready")).Code == HttpStatusCode.OK);
        JsonNode status = null!;
        // on a busy machine a process may be missed for a moment
        Wait.Until(() => (status = JsonNode.Parse(Ask("status", "lab.yaml", "--json").Out)!)["healthy"]!.GetValue<bool>(), 30, () => status.ToJsonString());
        status["relative_squared_distance"]!.GetValue<double>().ShouldBeLessThan(1e-9);
        status["processes"]!.AsArray().Select(p => p!["nodes"]!.GetValue<string>()).ShouldBe(["0-2", "3-5", "6-7"], ignoreOrder: true);
        status["edges"]!.AsArray().Count.ShouldBe(20); // of exponential:8
        foreach (JsonNode? edge in status["edges"]!.AsArray()) edge!["exchanges"]!.GetValue<long>().ShouldBeGreaterThan(0);

        // the same through any process, and with the experiment
        Finished export = Ask("export", "lab.yaml", "--out", "now");
        export.Code.ShouldBe(0, export.Error);
        Dictionary<int, double[]> estimates = _lab.Estimates("now");
        estimates.Keys.Order().ShouldBe(Enumerable.Range(0, Lab.Nodes));
        Lab.Distance(estimates.Values, Enumerable.Range(0, Lab.Nodes)).ShouldBeLessThan(1e-4);
        _lab.Summary("now")["members"]!.GetValue<int>().ShouldBe(8);
        File.ReadLines(_lab["now/metrics.csv"]).Count().ShouldBe(2);
        InProcess.Gossip(_lab.Folder, new Dictionary<string, string>(), "optimize-rates", "now/measured-links.csv", "--objective", "time").Out.ShouldContain("from the times of the links");
        Finished other = Ask("status", "other.yaml");
        other.Code.ShouldBe(2, $"{other.Error}\n{first.Said}");
        other.Error.ShouldContain("an experiment that the cluster does not run");
        InProcess.Gossip(_lab.Folder, new Dictionary<string, string> { ["GOSSIP_SECRET"] = "wrong" }, "stop", "--seeds", seed).Code.ShouldBe(2);
        first.HasEnded.ShouldBeFalse();
        foreach (Running running in (Running[])[first, second, third]) running.Error.ShouldNotContain(line => line.StartsWith("error", StringComparison.Ordinal), running.Said);

        status["busiest_node"]!.GetValue<double>().ShouldBePositive();
        await GoesOverToOtherLinks(seed);
        await Observer.ShouldReachOptimum(client, lane, [0, 1, 2, 3, 4, 5, 6, 7]);

        // who leaves in good order is not missed, and the others go on
        second.Signal(Running.Interrupt);
        second.Code().ShouldBe(130, second.Said);
        first.Tells("5 of 8 nodes");
        await Observer.ShouldReachOptimum(client, lane, [0, 1, 2, 6, 7]);
        first.Tells("5 of 8 nodes, 10 edges"); // of the complete graph, not of the experiment's

        Finished stop = Ask("stop");
        stop.Code.ShouldBe(0, stop.Error);
        stop.Out.ShouldContain("stopped: 2 processes have left");
        first.Code().ShouldBe(0, first.Said);
        third.Code().ShouldBe(0, third.Said);
        Finished nobody = Ask("status");
        nobody.Code.ShouldBe(1, nobody.Error);
        nobody.Error.ShouldBe($"contacting {seed} for up to 10 s\nerror: no process answers at {seed}: connection refused\n");

        Finished Ask(string command, params string[] arguments) => InProcess.Gossip(_lab.Folder, _secret, [command, .. arguments, "--seeds", seed]);
    }

    /// <summary>A star is so bad that any design is better, whatever times are measured.</summary>
    private async Task GoesOverToOtherLinks(string seed)
    {
        CancellationToken ended = TestContext.Current.CancellationToken;
        await using ClusterInspector visit = (await ClusterInspector.Begin("designer", [PeerAddress.Parse(seed, "seed")], new("right", null), Effort.Patience(30), ended)).ShouldNotBeNull();
        (await Should.ThrowAsync<InputException>(() => visit.SwitchLinks(Smallest("ring:7"), ended))).Message.ShouldContain("all 8 nodes");
        (await Should.ThrowAsync<InputException>(() => visit.SwitchLinks(Smallest("ring:8").Scale(0.5), ended))).Message.ShouldContain("chi1*chi2 = 2");
        (await visit.SwitchLinks(Smallest("star:8"), ended)).ShouldBeTrue();
        Design("--dry-run").Error.ShouldContain("keeps its links (--dry-run)");
        (await visit.MeasureLinks(ended)).InForce.Graph.Degree(0).ShouldBe(7);
        Finished design = Design("--json");
        design.Error.ShouldContain("has switched");
        (await visit.MeasureLinks(ended)).InForce.Graph.Edges.ShouldBe(JsonNode.Parse(design.Out)!["edges"]!.AsArray()
            .Where(link => link!["rate"]!.GetValue<double>() > 0).Select(link => new Edge(link!["i"]!.GetValue<int>(), link["j"]!.GetValue<int>())));
        (await visit.SwitchLinks(Smallest("complete:8"), ended)).ShouldBeTrue();

        static RatedGraph Smallest(string graph) => UniformRates.Smallest(GraphSpec.Parse(graph, 0));
        Finished Design(string option) => InProcess.Gossip(_lab.Folder, _secret, "design", "--seeds", seed, "--links", "12", "--steps", "300", option);
    }

    /// <summary>Others come with one mistake each. A wrong secret and a second owner of a node are tried on hosts inside one process.</summary>
    private void MistakesAreToldWhereTheyAreMade(string seed)
    {
        string port = seed.Split(':')[1];
        _lab.Write("other.yaml", File.ReadAllText(_lab["lab.yaml"]).Replace("l2: 4", "l2: 5", StringComparison.Ordinal));
        _lab.Write("part/node-07.csv", File.ReadAllText(_lab["shards/node-07.csv"]));
        _lab.Write("part.yaml", File.ReadAllText(_lab["lab.yaml"]).Replace("data: shards", "data: part", StringComparison.Ordinal));
        _lab.Write("alone.yaml", File.ReadAllText(_lab["part.yaml"]).Replace("mu: 4, l: 10", "mu: 4", StringComparison.Ordinal));
        Dictionary<string, string> open = [];
        (string Line, Finished Process)[] mistakes =
        [
            ("runs another experiment", Node(_secret, "other.yaml", "--nodes", "6", "--seeds", seed)),
            ("--port " + port, Node(_secret, "lab.yaml", "--nodes", "6", "--seeds", seed, "--port", port)),
            ("GOSSIP_DATA_PORT: found an earlier name, expected 'GOSSIP_PORT'",
                Node(new() { ["GOSSIP_DATA_PORT"] = port }, "lab.yaml", "--nodes", "6")),
            ("GOSSIP_LANE_PORT: found an earlier name, expected 'GOSSIP_PORT'",
                Node(new() { ["GOSSIP_LANE_PORT"] = port }, "lab.yaml", "--nodes", "6")),
            ("part: found no file for node 6, expected a data file with the number 6 in its name", Node(_secret, "part.yaml", "--nodes", "6", "--seeds", seed)),
            ("runs another experiment", Node(_secret, "alone.yaml", "--nodes", "7", "--seeds", seed)),
            ("--nodes: found node 8, expected 0 to 7", Node(open, "lab.yaml", "--nodes", "6-8")),
            ("problem.device: found 'cuda:0', expected cpu", Node(open, "lab.yaml", "--nodes", "6", "--device", "cuda:0")),
            ("GOSSIP_SEEDS: found 'nowhere', expected host:port", Node(new() { ["GOSSIP_SEEDS"] = "nowhere" }, "lab.yaml", "--nodes", "6")),
            ("0.0.0.0 without a certificate or a cluster secret", Node(open, "lab.yaml", "--nodes", "6", "--host", "0.0.0.0", "--public-host", "localhost")),
        ];
        foreach ((string line, Finished process) in mistakes)
        {
            process.Code.ShouldBe(2, $"{line}\n{process.Error}");
            process.Error.Split('\n').Single(l => l.StartsWith("error: ", StringComparison.Ordinal)).ShouldContain(line);
        }
    }

    private Finished Node(Dictionary<string, string> environment, params string[] arguments) => InProcess.Gossip(_lab.Folder, environment, ["node", .. arguments]);
}
