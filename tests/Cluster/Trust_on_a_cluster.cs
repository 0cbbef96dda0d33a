using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

public sealed class Trust_on_a_cluster : IDisposable
{
    private static readonly string[] s_server = ["graph=null", "clients=8", "method=fedavg"];
    private static readonly Dictionary<string, string> s_secret = new() { ["GOSSIP_SECRET"] = "a secret that is long enough" };
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public void A_broken_node_is_named_and_excluded_and_the_others_reach_their_optimum()
    {
        Running run = Start(2, "nodes.attack={ kind: constant, value: 1e300, nodes: [3] }", "cluster.screening.exclude=true", "stop.error=1e-10");
        run.Code().ShouldBe(0, run.Said);
        run.Tells("node 3 sent a vector without a finite length");
        Lab.Distance(_lab.Estimates("out").Values, [0, 1, 2, 4, 5, 6, 7]).ShouldBeLessThan(1e-4);
    }

    [FullFact]
    public void An_operator_excludes_a_client_and_the_server_leaves_its_process()
    {
        Running run = Start(2, [.. s_server, "nodes.attack={ kind: constant, nodes: [1] }"]);
        string seeds = run.Tells("--seeds").Split(' ')[^1];
        run.Tells("p0: hosts the server");
        _lab.Start(s_secret, "exclude", "0-3", "--seeds", seeds).Code().ShouldBe(2);
        _lab.Start(s_secret, "exclude", "1", "--seeds", seeds).Code().ShouldBe(0);
        run.Code().ShouldBe(0, run.Said);
        run.Tells("p1: hosts the server");
        Lab.Distance(Served(), [0, 2, 3, 4, 5, 6, 7]).ShouldBeLessThan(1e-8);
    }

    [FullFact]
    public void Secure_sums_survive_the_death_of_the_server()
    {
        Running run = Start(3, [.. s_server, "exchange.secure=true", "stop.error=1e-7"]);
        _lab.WaitForTime("out", 4, run);
        Running.Signal(run.Child("p0"), Running.Kill);
        run.Code().ShouldBe(1, run.Said);
        int alive = _lab.Summary("out")["cluster"]!["nodes_alive"]!.GetValue<int>();
        alive.ShouldBeLessThan(8);
        Lab.Distance(Served(), Enumerable.Range(8 - alive, alive)).ShouldBeLessThan(1e-3);
    }

    [FullTheory]
    [InlineData("rows")]
    [InlineData("clients")]
    public void A_private_run_ends_with_its_budget(string protects)
    {
        string privacy = $"privacy={{ noise: 20, clip: 1, protects: {protects} }}";
        Running run = Start(2, [.. protects == "rows" ? [] : s_server, privacy, "stop={ epsilon: 2 }"]);
        run.Code().ShouldBe(0, run.Said);
        JsonNode summary = _lab.Summary("out");
        (summary["stop_reason"]!.GetValue<string>(), summary["privacy"]!["is_simulated"]!.GetValue<bool>()).ShouldBe(("budget", false));
        summary["epsilon"]!.GetValue<double>().ShouldBe(1.99309140442, 1e-9);
    }

    [FullFact]
    public void A_private_server_that_is_killed_releases_no_round_again_and_tells_what_it_has_spent()
    {
        string[] changes =
            [.. s_server, "privacy={ noise: 20, clip: 1, protects: clients }", "stop={ epsilon: 2 }", "cluster.checkpoint-every=1000"];
        string[] node = ["node", "lab.yaml", "--nodes", "0-7", "--checkpoint", "kept", .. changes.Select(change => $"--set={change}")];
        Running first = _lab.Start(s_secret, node);
        string seed = JsonNode.Parse(first.Prints("^{"))!["address"]!.GetValue<string>();
        first.Tells("the privacy budget is spent");
        Running status = _lab.Start(s_secret, "status", "--seeds", seed);
        status.Prints("^privacy: epsilon 1.99 ");
        status.Code();
        _lab.Start(s_secret, ["export", "lab.yaml", "--seeds", seed, .. node[6..]]).Code().ShouldBe(0);
        JsonNode.Parse(File.ReadAllText(_lab["export/model.json"]))!["privacy"]!["epsilon"]!.GetValue<double>().ShouldBe(1.99309140442, 1e-9);
        first.Signal(Running.Kill);
        first.Code();
        _lab.Start(s_secret, node).Tells("found a checkpoint of the server after 10[01] rounds");
    }

    [FullFact]
    public void In_virtual_time_noise_and_lies_have_the_bits_of_one_process()
    {
        const string Privacy = "privacy={ epsilon: 3, clip: 1, generator: seed }";
        string[] changes = ["method=ad-psgd", Privacy, "stop={ time: 30 }", "exchange.clip=0.1", "nodes.attack={ kind: sign, nodes: [3] }"];
        _lab.Start(["run", "lab.yaml", "--out", "one", .. changes.Select(change => $"--set={change}")]).Code().ShouldBe(0);
        Start(2, [.. changes, "runtime.time=virtual"]).Code().ShouldBe(0);
        _lab.Summary("out")["digest"]!.GetValue<string>().ShouldBe(_lab.Summary("one")["digest"]!.GetValue<string>());
    }

    private double[][] Served() => [Reference.Numbers(File.ReadLines(_lab["out/state.csv"]).Select(line => line.Split(',', 4)).Single(cells => cells[2] == "x")[3])];

    private Running Start(int processes, params string[] changes) => _lab.Start(s_secret, ["cluster", "lab.yaml", "--out", "out", "--processes", $"{processes}", .. changes.Select(change => $"--set={change}")]);
}
