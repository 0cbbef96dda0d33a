using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Cluster.Tests;

/// <summary>Whose model goes on when processes meet again, and what the files say of it. All seconds are simulated.</summary>
public sealed class After_an_absence
{
    private const string Dadao = "method: { name: dadao, constants: tuned }\n";
    private const string Endless = "stop: { error: 1e-8, time: 1e6 }\n";
    private const string Ring = "graph: ring:4\n" + Dadao + Endless;

    [Theory, InlineData(Dadao), InlineData("method: { name: ad-psgd, step-size: 0.5 }\n")]
    public async Task A_machine_that_wakes_up_late_takes_the_model_of_the_others(string method)
    {
        using World world = new();
        string keys = "graph: ring:4\n" + method + Endless + "cluster: { min-time-scale: 0.05, wait-for-return: 5 }";
        Fleet fleet = new(world, keys, processes: 4, κ: 100, shape: new(Spread: 1e-3));
        await fleet.Trains();

        fleet.All[3].Stop(50);
        await world.Run(50);
        fleet.ErrorFrom(fleet.Optimum, [0, 1, 2]).ShouldBeLessThan(1e-4);
        await fleet.All[0].Tells("node 3 is back");
        await world.Run(2);

        fleet.Error.ShouldBeLessThan(1e-4);
    }

    [Theory, InlineData(600), InlineData(5)]
    public async Task A_fast_machine_that_was_cut_off_takes_the_model_of_the_many(double waitForReturn)
    {
        using World world = new() { CableOf = (_, _) => new(Delay: 0.02) };
        string keys = Ring + $"cluster: {{ min-time-scale: 0.01, wait-for-return: {waitForReturn} }}";
        Fleet fleet = new(world, keys, processes: 4, κ: 1e3, shape: new(IsUneven: true, Spread: 0.3));
        await fleet.Trains();
        await world.Run(5);

        new Accident(Mishap.Isolate, Victim: 3, Seconds: 40).Strike(world, fleet);
        await world.Run(40);
        double before = fleet.ErrorFrom(fleet.Optimum, [0, 1, 2]);
        await fleet.All[0].Tells("node 3 is back");
        await world.Run(1);

        fleet.ErrorFrom(fleet.Optimum, [0, 1, 2]).ShouldBeLessThan(10 * before);
    }

    [Theory, InlineData(Dadao), InlineData("method: { name: ad-psgd, memory: true }\n")]
    public async Task A_pull_that_would_carry_the_model_away_stops_the_clocks_until_its_node_is_back(string method)
    {
        using World world = new();
        string keys = "graph: ring:4\n" + method + Endless + "cluster: { min-time-scale: 0.01 }";
        Fleet fleet = new(world, keys, processes: 4, κ: 1e5, shape: new(IsUneven: true));
        await world.Until(() => fleet.GradientTimes.Count > 40);
        double before = fleet.Error;

        new Accident(Mishap.Kill, Victim: 0, Seconds: 60).Strike(world, fleet);
        await world.Run(50);

        IReadOnlyList<ProcessReport> reports = await (await world.Visit("p1")).Ask();
        Fleet.Distance(ProcessReport.Mean(reports)!, fleet.Optimum).ShouldBeLessThan(before, world.Story);
        world.Story.ShouldContain("paused: training on would spoil the model");
        await world.Until(() => Enumerable.Range(0, 4).All(fleet.IsTraining), seconds: 20);
    }

    [Fact]
    public async Task A_machine_that_joins_a_paused_run_shows_the_model_of_the_others()
    {
        using World world = new();
        string keys = Ring + "cluster: { min-time-scale: 0.05, wait-for-return: 1 }";
        Fleet fleet = new(world, keys, processes: 4, κ: 30, problem: "mu: 0.03, l: 1", shape: new(Spread: 1e-3));
        await fleet.Trains();
        fleet.All[3].Kill();
        await world.Run(30);
        Visitor visitor = await world.Visit("p0");
        await visitor.Order(OperatorCommand.Pause);

        fleet.StartAgain(3);
        await world.Run(15);

        IReadOnlyList<ProcessReport> reports = await visitor.Ask();
        reports.Sum(report => report.Nodes.Length).ShouldBe(4, world.Story);
        Fleet.Distance(ProcessReport.Mean(reports)!, fleet.Optimum).ShouldBeLessThan(1e-5);
    }

    [Fact]
    public async Task A_job_whose_processes_all_start_again_still_takes_the_gradients_of_its_goal_with_all_nodes()
    {
        using World world = new();
        string keys = "graph: ring:4\n" + Dadao + "stop: { gradients: 1200 }\ncluster: { min-time-scale: 0.1 }";
        Fleet fleet = new(world, keys, processes: 4, κ: 100, isJob: true);
        await fleet.Trains();
        new Accident(Mishap.Hang, Victim: 2, Seconds: 20).Strike(world, fleet);
        await world.Run(28);
        int inAbsence = fleet.GradientTimes.Count(time => time > world.Now - 24 && time < world.Now - 9);

        foreach (int process in Enumerable.Range(0, 4))
            new Accident(Mishap.Kill, process, Seconds: 1).Strike(world, fleet);
        await fleet.Ends();

        inAbsence.ShouldBeGreaterThan(300);
        fleet.GradientTimes.Count.ShouldBeGreaterThan(1200 + inAbsence);
    }

    [Fact]
    public async Task A_machine_that_comes_late_stops_nobody()
    {
        using World world = new();
        string keys = "graph: ring:5\n" + Dadao + Endless + "cluster: { min-time-scale: 0.05 }";
        Fleet fleet = new(world, keys, processes: 5, problem: "mu: 0.003, l: 1");
        fleet.All[3].Kill();
        fleet.All[4].Kill();
        await world.Until(() => fleet.GradientTimes.Count > 100);
        double since = world.Now;

        fleet.StartAgain(3);
        await world.Run(20);

        fleet.IsTraining(3).ShouldBeTrue(world.Story);
        fleet.LongestStall(since).ShouldBeLessThan(1.5, world.Story);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_job_neither_waits_for_an_excluded_node_nor_measures_its_rows(bool isDead)
    {
        using World world = new();
        Fleet fleet = new(world, Ring + "cluster: { min-time-scale: 0.05 }", processes: 4, κ: 30, isJob: true);
        await fleet.Trains();
        if (isDead)
            fleet.All[3].Kill();

        await (await world.Visit("p0")).Order(OperatorCommand.Exclude([3]));

        await fleet.Ends(seconds: 40);
        Fleet.Distance(fleet.Result!, fleet.OptimumOf([0, 1, 2])).ShouldBeLessThan(1e-8);
    }

    /// <summary>All rows of a node are equal, so any two may be held out. Node 1 shares its process with node 0.</summary>
    [Theory]
    [InlineData("least-squares", "data: nodes")]
    [InlineData("least-squares", "data: all.csv, client-column: node")]
    [InlineData("logistic", "data: nodes")]
    public async Task A_job_measures_no_held_out_rows_of_excluded_nodes(string loss, string data)
    {
        using World world = new();
        using Lab lab = new();
        foreach (int node in Lab.All)
            lab.Write($"nodes/node-{node}.csv", "a,y\n" + TenTimes(RowOf(node)));
        lab.Write("all.csv", "node,a,y\n" + string.Concat(Lab.All.Select(node => TenTimes($"{node},{RowOf(node)}"))));
        string problem = $"problem={{ loss: {loss}, {data}, target: y, l2: 4, test: 0.2 }}";
        Experiment experiment = lab.Read(problem, "problem.mu=4", "problem.l=140", "graph=complete:8", "stop={ time: 400 }");
        Process[] all = [.. Enumerable.Range(0, 4).Select(p => world.Start(experiment, OptionsOf(p)))];
        await all[0].Measures();

        await (await world.Visit("p0")).Order(OperatorCommand.Exclude([1, 2, 3]));
        await world.ShouldAllEndWell(all[0]);

        JsonNode summary = JsonNode.Parse(File.ReadAllText(all[0]["out/summary.json"]))!;
        int[] counted = [0, 4, 5, 6, 7];
        double w = all[0].Model[0];
        if (loss == "logistic")
        {
            double expected = counted.Average(node => Math.Log(1 + Math.Exp((1 - 2 * (node % 2)) * w * (node + 1))));
            ((double)summary["test_loss"]!).ShouldBe(expected, 1e-9);
            summary["confusion_matrix"]!.AsArray().Select(row => row!.AsArray().Sum(count => (int)count!)).ShouldBe([6, 4]);
            return;
        }
        double squares = counted.Average(node => Math.Pow(w * (node + 1) - node % 2, 2));
        ((double)summary["test_loss"]!).ShouldBe(squares, 1e-9);
        ((double)summary["test_r2"]!).ShouldBe(1 - squares / (0.4 * 0.6), 1e-9);

        static string RowOf(int node) => $"{node + 1},{node % 2}\n";

        static string TenTimes(string line) => string.Concat(Enumerable.Repeat(line, 10));

        static GossipNodeOptions OptionsOf(int p) =>
            new()
            {
                Name = $"p{p}",
                Nodes = [2 * p, 2 * p + 1],
                Folder = "out",
            };
    }

    [Fact]
    public async Task A_process_with_two_nodes_gets_their_shares_from_its_checkpoint_and_the_method_does_not_restart()
    {
        using World world = new();
        string keys = "graph: ring:8\n" + Dadao + Endless + "cluster: { min-time-scale: 0.1 }";
        Fleet fleet = new(world, keys, processes: 4, each: 2, κ: 3e3, isJob: true);
        await fleet.Trains();
        await world.Run(20);

        new Accident(Mishap.Kill, Victim: 2, Seconds: 5).Strike(world, fleet);
        await fleet.All[0].Tells("node 5 is back");
        await world.Run(5);

        // At a restart, all nodes take a gradient at one point.
        fleet.Trace.Where(step => step.At > world.Now - 10).CountBy(step => step.Point[0]).Max(point => point.Value).ShouldBeLessThan(8);
    }

    [Fact]
    public async Task The_files_of_a_job_count_all_work_and_its_report_says_who_was_away()
    {
        using World world = new();
        string keys = "graph: ring:4\n" + Dadao + "stop: { time: 300 }\ncluster: { min-time-scale: 0.1 }";
        Fleet fleet = new(world, keys, processes: 4, κ: 1e3, isJob: true);
        await fleet.Trains();
        await world.Run(8);

        new Accident(Mishap.Kill, Victim: 2, Seconds: 12).Strike(world, fleet);
        await world.ShouldAllEndWell(fleet.All[0], fleet.All[1], fleet.All[3]);

        JsonNode summary = JsonNode.Parse(File.ReadAllText(fleet.All[0]["out/summary.json"]))!;
        ((double)summary["time"]!).ShouldBe(300);
        // The killed process has not told the others of its last second or two.
        ((double)summary["gradients"]!).ShouldBe(fleet.GradientTimes.Count, tolerance: 30);
        ((double)summary["seconds"]!).ShouldBe(fleet.GradientTimes[^1] - fleet.GradientTimes[0], tolerance: 2);
        string report = File.ReadAllText(fleet.All[0]["out/report.html"]);
        Regex.Count(report, @"node \d for \d+ s").ShouldBe(1);
        report.ShouldMatch("node 2 for 1[2-7] s");
        report.ShouldContain(">seconds</text>");
        report.ShouldMatch(@"At [\d.]+ s, node 2 away for 1[2-7] s\.");
        Regex.Matches(report, @"At [\d.]+ s, ").Select(band => band.Value).Distinct().Count().ShouldBe(1);
    }

    [Theory, InlineData(2), InlineData(0, 1, 2, 3)]
    public async Task An_absence_keeps_its_band_although_those_who_saw_it_start_again(params int[] together)
    {
        using World world = new();
        string keys = "graph: ring:4\n" + Dadao + "stop: { time: 900 }\ncluster: { min-time-scale: 0.1 }";
        Fleet fleet = new(world, keys, processes: 4, κ: 1e3, isJob: true);
        await fleet.Trains();
        double killed = world.Now - fleet.GradientTimes[0];
        new Accident(Mishap.Kill, Victim: 2, Seconds: 12).Strike(world, fleet);
        await world.Run(30);

        int[][] turns = [together, .. Enumerable.Range(0, 4).Except(together).Chunk(1)];
        foreach (int[] victims in turns)
        {
            foreach (int victim in victims)
                new Accident(Mishap.Kill, victim, Seconds: 2).Strike(world, fleet);
            await world.Run(15);
        }
        await world.ShouldAllEndWell(fleet.All);

        JsonArray bands = JsonNode.Parse(File.ReadAllText(fleet.All[0]["out/summary.json"]))!["interruptions"]!.AsArray();
        ((string)bands[0]!["words"]!).ShouldMatch("^node 2 away for 1[2-7] s$", bands.ToJsonString());
        ((double)bands[0]!["from"]!).ShouldBe(killed, tolerance: 2);
        string[] later = [.. bands.Skip(1).Select(band => (string)band!["words"]!)];
        if (turns.Length > 1)
            later.Select(words => words[..6]).ShouldBe(["node 2", "node 0", "node 1", "node 3"], bands.ToJsonString());
        later.ShouldAllBe(words => Regex.IsMatch(words, @"away for \d s$"));
    }

    [Theory, InlineData(15, 0), InlineData(29, 0, 1, 3)]
    public async Task The_report_of_a_job_counts_each_absence_once_although_processes_start_again(double at, params int[] victims)
    {
        using World world = new();
        string keys = "graph: ring:4\n" + Dadao + "stop: { time: 200 }\ncluster: { min-time-scale: 0.1 }";
        Fleet fleet = new(world, keys, processes: 4, κ: 1e3, isJob: true);
        await fleet.Trains();
        new Accident(Mishap.Kill, Victim: 2, Seconds: 30).Strike(world, fleet);
        await world.Run(at);

        foreach (int victim in victims)
            new Accident(Mishap.Kill, victim, Seconds: 1).Strike(world, fleet);
        await world.Run(20);
        await world.ShouldAllEndWell(fleet.All);

        string report = File.ReadAllText(fleet.All[0]["out/report.html"]);
        Regex.Match(report, @"node 2 for \d+ s").Value.ShouldMatch("for (2[6-9]|3[0-5]) s", world.Story);
    }

    [LongFact]
    public async Task A_job_of_a_hundred_processes_ends_at_the_optimum_in_spite_of_accidents()
    {
        const int Processes = 100;
        using World world = new();
        string keys = "graph: torus:10x10\n" + Dadao + "stop: { error: 1e-6, time: 1e6 }\ncluster: { min-time-scale: 0.25 }";
        Fleet fleet = new(world, keys, Processes, κ: 20, isJob: true, problem: "mu: 0.05, l: 1");
        await world.Until(() => fleet.GradientTimes.Count > 2 * Processes);

        long quiet = await LinesIn(world, seconds: 5);
        new Accident(Mishap.Kill, Victim: 17, Seconds: 8).Strike(world, fleet);
        long afterKill = await LinesIn(world, seconds: 5);
        new Accident(Mishap.Freeze, Victim: 42, Seconds: 4).Strike(world, fleet);
        new Accident(Mishap.Hang, Victim: 73, Seconds: 6).Strike(world, fleet);
        await fleet.Ends();

        Fleet.Distance(fleet.Result!, fleet.Optimum).ShouldBeLessThan(1e-6);
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"a process sends {quiet / 5.0 / Processes:0.0} lines a second, and one kill costs {afterKill - quiet} further lines in all"
        );
    }

    private static async Task<long> LinesIn(World world, double seconds)
    {
        long before = world.Lines;
        await world.Run(seconds);
        return world.Lines - before;
    }
}
