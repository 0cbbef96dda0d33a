using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

public sealed class Work_on_a_cluster_is_not_lost : IDisposable
{
    private const string Server = "--set=graph=null --set=clients=8 --set=method=fedavg";
    private static readonly Dictionary<string, string> s_secret = new() { ["GOSSIP_SECRET"] = "a secret of this test" };
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    /// <summary>Clocks that began again at 0 would have the nodes repeat the first 200 of 300 units.</summary>
    [FullTheory]
    [InlineData("")]
    [LongData(Server)]
    public void When_all_processes_are_killed_at_once_and_restarted(string changes)
    {
        Running run = Cluster($"--restart --set=stop.error=null --set=stop.time=300 --set=cluster.checkpoint-every=0.2 {changes}");
        _lab.WaitForTime("out", 200, run);
        Running.Signal(run.Child("p0"), Running.Kill);
        Running.Signal(run.Child("p1"), Running.Kill);

        run.Code().ShouldBe(0, run.Said);
        JsonNode summary = _lab.Summary("out");
        summary["cluster"]!["restarts"]!.GetValue<int>().ShouldBe(2);
        summary["gradients"]!.GetValue<double>().ShouldBeLessThan(1.3 * Lab.Nodes * summary["time"]!.GetValue<double>());
    }

    [FullTheory]
    [InlineData("")]
    [LongData(Server)]
    public void When_it_is_interrupted_and_its_command_repeated(string changes)
    {
        string arguments = $"--set=stop.error=null --set=stop.time=200 {changes}";
        Running first = Cluster(arguments);
        _lab.WaitForTime("out", 20, first);
        first.Signal(Running.Interrupt);
        first.Code().ShouldBe(130, first.Said);
        first.Tells("resume with: gossip run --resume out$");
        string[] measured = File.ReadAllLines(_lab["out/metrics.csv"]);

        Running second = Cluster(arguments);
        string kept = second.Tells("resume with: gossip run --resume ").Split(' ')[^1];
        second.Signal(Running.Interrupt);
        second.Code();

        Running resumed = _lab.Start("run", "--resume", kept);
        resumed.Code().ShouldBe(0, resumed.Said);
        resumed.Tells("resumes from its checkpoint|found a checkpoint of the server");
        File.ReadLines(_lab[$"{kept}/metrics.csv"]).Take(measured.Length).ShouldBe(measured);
        _lab.Time(kept).ShouldBeGreaterThanOrEqualTo(200);
        Directory.Exists(_lab[$"{kept}/checkpoints"]).ShouldBeFalse();
    }

    /// <summary>The only measurement so far is that of the start.</summary>
    [FullFact]
    public void When_a_second_command_names_its_checkpoints_and_when_it_is_interrupted_between_two_measurements()
    {
        const string Arguments = "--checkpoint kept --set=stop.error=null --set=stop.time=1e6 --set=record.every=1e5";
        Running first = Cluster($"{Arguments} --set=cluster.checkpoint-every=5");
        Wait.Until(() => File.Exists(_lab["kept/node-0.checkpoint"]) && File.Exists(_lab["kept/node-7.checkpoint"]), 60, () => first.Said);

        Running second = _lab.Start("cluster", "lab.yaml", "--checkpoint", "kept", "--out", "other");

        second.Code().ShouldBe(2, second.Said);
        second.Tells("kept: another process writes to this folder");
        Directory.GetDirectories(_lab["kept"]).Length.ShouldBe(2);
        first.Signal(Running.Interrupt);
        first.Code().ShouldBe(130, first.Said);
        JsonNode summary = _lab.Summary("out");
        summary["time"]!.GetValue<double>().ShouldBeGreaterThan(0, first.Said);
        summary["gradients"]!.GetValue<double>().ShouldBeGreaterThan(0);
        summary["relative_squared_distance"]!.GetValue<double>().ShouldBeLessThan(0.5);
    }

    [FullFact]
    public void And_a_run_whose_checkpoints_meet_its_goal_reports_their_error()
    {
        foreach (double goal in (double[])[1e-8, 1e-4])
        {
            Running run = Cluster($"--checkpoint kept --set=stop.error={goal} --set=cluster.min-time-scale=0.001");
            run.Code().ShouldBe(0, run.Said);
            _lab.Summary("out")["relative_squared_distance"]!.GetValue<double>().ShouldBeLessThanOrEqualTo(goal, run.Said);
        }
    }

    /// <summary>The others keep the pull of the absent nodes. So they stay at the optimum of all, which is far from their own.</summary>
    [FullFact]
    public void When_it_is_interrupted_during_an_absence_it_tells_the_error_of_all_and_remembers_the_absence()
    {
        Running first = Cluster("--set=stop.error=null --set=stop.time=1e6");
        _lab.WaitForTime("out", 60, first);
        Running.Signal(first.Child("p1"), Running.Freeze);
        first.Tells("4 of 8 nodes train on");
        first.Signal(Running.Interrupt);
        first.Tells("^waiting for ");
        Running.Signal(first.Child("p1"), Running.Thaw);

        first.Code().ShouldBe(130, first.Said);
        first.Tells(@"interrupted .*\(without nodes 4-7\)");
        JsonNode summary = _lab.Summary("out");
        double error = summary["relative_squared_distance"]!.GetValue<double>();
        error.ShouldBeLessThan(0.05, first.Said);
        error.ShouldBe(summary["cluster"]!["relative_squared_distance_of_all"]!.GetValue<double>());
        File.ReadAllText(_lab["out/report.html"]).ShouldNotContain("their own optimum");

        Running resumed = _lab.Start("run", "--resume", "out", $"--set=stop.time={Math.Ceiling(_lab.Time("out")) + 20}");
        resumed.Code().ShouldBe(0, resumed.Said);
        File.ReadAllText(_lab["out/report.html"]).ShouldMatch(@"node 7 for \d+ s");
        Directory.Exists(_lab["out/checkpoints"]).ShouldBeFalse();
    }

    [FullFact]
    public void When_gradients_take_far_longer_than_the_first_unit_of_time()
    {
        _lab.Write(
            "slow.py",
            """
            import time, numpy as np, gossip
            class Slow:
                def __init__(self, node): pass
                def start(self): return np.ones(2)
                def measure(self, x): return x @ x / 2
                def gradient(self, x, draw):
                    time.sleep(0.5)
                    return x
            gossip.serve(Slow)
            """
        );
        string problem = $"problem: {{ loss: process, command: [{Python.With("numpy")}, slow.py] }}";
        _lab.Write("lab.yaml", $"{problem}\ngraph: complete:2\nmethod: {{ name: ad-psgd, step-size: 0.1 }}\nstop: {{ time: 12 }}");
        Running run = Cluster("");
        run.Code().ShouldBe(0, run.Said);
        _lab.Summary("out")["gradients"]!.GetValue<int>().ShouldBeGreaterThanOrEqualTo(6, run.Said);
    }

    [FullFact]
    public void And_a_run_without_any_gradient_is_no_success()
    {
        Running run = Cluster("--set=stop.time=1e-12 --set=cluster.min-time-scale=1e9 --set=cluster.checkpoint-every=0.2");
        run.Code().ShouldBe(1, run.Said);
        run.Tells("^error: lab took no gradient");
        Directory.Exists(_lab["out/checkpoints"]).ShouldBeTrue();
    }

    [FullFact]
    public void And_nodes_that_move_to_an_empty_folder_get_no_new_budget_of_privacy()
    {
        Running alone = Node("0-7", "first");
        alone.Tells("the privacy budget is spent");
        alone.Signal(Running.Terminate);
        alone.Code().ShouldBe(0, alone.Said);
        int spent = Enumerable.Range(0, Lab.Nodes).MaxBy(node => Releases("first", node));
        int[] moving = [.. Enumerable.Range(spent, 5).Select(node => node % Lab.Nodes).Order()];

        Running moved = Node(string.Join(',', moving), "second");
        moved.Tells($"no process here knows how much privacy node {moving[0]} has spent");
        Directory.GetFiles(_lab["second"], "*.privacy").ShouldBeEmpty();

        string seed = JsonNode.Parse(moved.Prints("^{"))!["address"]!.GetValue<string>();
        Node(string.Join(',', Enumerable.Range(0, Lab.Nodes).Except(moving)), "first", "--seeds", seed);
        moved.Tells("the privacy budget is spent");
        Releases("second", spent).ShouldBe(0);
        moving.ShouldAllBe(node => Releases("second", node) == 0 || Releases("second", node) > Releases("first", node));
    }

    private long Releases(string folder, int node) =>
        File.Exists(_lab[$"{folder}/node-{node}.checkpoint.privacy"])
            ? BitConverter.ToInt64(File.ReadAllBytes(_lab[$"{folder}/node-{node}.checkpoint.privacy"]))
            : 0;

    private Running Node(string nodes, string folder, params string[] more)
    {
        string[] changes = ["--set=method=ad-psgd", "--set=privacy={ noise: 4, clip: 1 }", "--set=stop={ epsilon: 3.4 }"];
        return _lab.Start(s_secret, ["node", "lab.yaml", "--nodes", nodes, "--checkpoint", folder, .. changes, .. more]);
    }

    private Running Cluster(string arguments) =>
        _lab.Start([
            "cluster",
            "lab.yaml",
            "--processes",
            "2",
            "--out",
            "out",
            .. arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        ]);
}
