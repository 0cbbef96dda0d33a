using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

public sealed class A_cluster_of_processes : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public void Goes_on_without_a_killed_process_to_the_optimum_of_the_survivors_and_leaves_what_every_run_leaves()
    {
        _lab.Write("secret.txt", "right\n");
        Running run = _lab.Start("run", "lab.yaml", "--out", "out", "--set", "runtime={ kind: cluster, processes: 3 }", "--set", "record.events=true", "--set", "cluster.secret-file=secret.txt");
        _lab.WaitForTime("out", 4, run);
        Running.Signal(run.Child("p1"), Running.Kill);
        run.Code().ShouldBe(1, run.Said);

        Dictionary<int, double[]> estimates = _lab.Estimates("out");
        estimates.Keys.ShouldBe([0, 1, 2, 6, 7], ignoreOrder: true);
        Lab.Distance(estimates.Values, estimates.Keys).ShouldBeLessThan(1e-9);
        File.ReadAllText(_lab["out/report.html"]).ShouldContain("class=\"outcome failed\"");
        run.Tells("^p1: process [0-9]+ was killed; its nodes 3-5 are lost$");
        run.Tells("^5 of 8 nodes take part, without 3-5; the error now refers to their own optimum");
        run.Tells(@"--seeds 127\.0\.0\.1:\d+,127\.0\.0\.1:\d+,127\.0\.0\.1:\d+$"); // whoever dies, the others answer
        run.Prints(@"without nodes 3-5: \S+ from the optimum of all 8");

        foreach (string file in (string[])["experiment.yaml", "metrics.csv", "events.csv", "cluster.csv", "convergence.svg", "report.html"]) File.Exists(_lab[$"out/{file}"]).ShouldBeTrue(file);
        Directory.Exists(_lab["out/recordings"]).ShouldBeFalse();
        JsonNode summary = _lab.Summary("out"), cluster = summary["cluster"]!;
        summary["runtime"]!.GetValue<string>().ShouldBe("cluster");
        summary["stop_reason"]!.GetValue<string>().ShouldBe("error");
        cluster["deaths"]!.GetValue<int>().ShouldBe(1);
        cluster["nodes_alive"]!.GetValue<int>().ShouldBe(5);
        // both numbers: near its own optimum, and as far from that of all as that is
        double between = Lab.Distance([Lab.Optimum(estimates.Keys)], Enumerable.Range(0, Lab.Nodes));
        double start = 1; // all start at the origin
        Math.Sqrt(cluster["relative_squared_distance_of_all"]!.GetValue<double>() / start).ShouldBe(between, 1e-6);
        summary["relative_squared_distance"]!.GetValue<double>().ShouldBeLessThan(1e-18);
        // both ends of an exchange send a vector, except between nodes of one process
        summary["bytes_sent"]!.GetValue<long>()
            .ShouldBeGreaterThan(summary["exchanges"]!.GetValue<long>() * sizeof(double) * Lab.Dimension);

        run.Tells("^error: the model lacks the data of node 3, node 4, node 5; .*gossip run --resume out with --set cluster.exclude=3-5$");
        Running resumed = _lab.Start("run", "--resume", "out");
        resumed.Code().ShouldBe(0, resumed.Said);
        Lab.Distance(_lab.Estimates("out").Values, Lab.All).ShouldBeLessThan(1e-9, resumed.Said);
        Directory.Exists(_lab["out/checkpoints"]).ShouldBeFalse();
    }

    [LongFact]
    public void Gets_killed_processes_back_and_reaches_the_optimum_of_all()
    {
        Running run = _lab.Start("cluster", "lab.yaml", "--processes", "4", "--restart", "--out", "out");
        _lab.WaitForTime("out", 4, run);
        foreach (int child in (int[])[run.Child("p1"), run.Child("p0")]) Running.Signal(child, Running.Kill);
        run.Code().ShouldBe(0, run.Said);
        Dictionary<int, double[]> estimates = _lab.Estimates("out");
        estimates.Count.ShouldBe(Lab.Nodes, run.Said);
        Lab.Distance(estimates.Values, Enumerable.Range(0, Lab.Nodes)).ShouldBeLessThan(1e-9, run.Said);
        _lab.Summary("out")["cluster"]!["restarts"]!.GetValue<int>().ShouldBe(2);
        run.Tells("^p0: process [0-9]+ with nodes 0-1, again$");
    }

    /// <summary>The others pass more units without the frozen process than the run has.</summary>
    [LongFact]
    public void Counts_no_time_while_a_process_is_frozen_and_ends_with_the_optimum_of_all()
    {
        const string Stop = "stop={ time: 300.3, gradients: 1e9 }";
        Running run = _lab.Start("cluster", "lab.yaml", "--processes", "3", "--set", Stop, "--out", "out");
        // Early in a run, the others would pause for fear of drift.
        _lab.WaitForTime("out", 100, run);
        Running.Signal(run.Child("p1"), Running.Freeze);
        run.Tells("^5 of 8 nodes train on, without 3-5");
        Thread.Sleep(8000);
        Running.Signal(run.Child("p1"), Running.Thaw);
        run.Code().ShouldBe(0, run.Said);

        _lab.Time("out").ShouldBe(300.3);
        // The files count the work of the absence too.
        _lab.Summary("out")["gradients"]!.GetValue<double>().ShouldBeGreaterThan((Lab.Nodes + 5) * 300);
        // A goal of gradients makes the run note that work apart.
        (_lab.Last("out", "gradients") - _lab.Last("out", "gradients_in_absences")).ShouldBe(Lab.Nodes * 300, tolerance: 250);
        _lab.Estimates("out").Count.ShouldBe(Lab.Nodes, run.Said);
        Lab.Distance(_lab.Estimates("out").Values, Lab.All).ShouldBeLessThan(1e-6, run.Said);
    }

    [LongFact]
    public void Fails_when_half_of_the_nodes_are_lost_and_goes_on_without_them_once_they_are_excluded()
    {
        Running run = _lab.Start("cluster", "lab.yaml", "--processes", "2", "--out", "out");
        _lab.WaitForTime("out", 4, run);
        Running.Signal(run.Child("p0"), Running.Kill);
        run.Code().ShouldBe(1, run.Said);
        run.Tells("^error: lab lost too many nodes .4 of 8 are left");
        Running resumed = _lab.Start("run", "--resume", "out", "--set", "cluster.exclude=0-3");
        resumed.Code().ShouldBe(0, resumed.Said);
        Lab.Distance(_lab.Estimates("out").Values, [4, 5, 6, 7]).ShouldBeLessThan(1e-6, resumed.Said);
    }

    [LongFact]
    public void Of_eight_that_exchange_four_bits_loses_one_and_reaches_the_optimum_of_the_others()
    {
        Running run = _lab.Start("cluster", "lab.yaml", "--processes", "8", "--set", "exchange.bits=4", "--out", "out");
        _lab.WaitForTime("out", 4, run);
        Running.Signal(run.Child("p5"), Running.Kill);
        run.Code().ShouldBe(1, run.Said);
        Dictionary<int, double[]> estimates = _lab.Estimates("out");
        estimates.Keys.ShouldBe([0, 1, 2, 3, 4, 6, 7], ignoreOrder: true);
        Lab.Distance(estimates.Values, estimates.Keys).ShouldBeLessThan(1e-9, run.Said);
    }

    [LongFact]
    public void Meets_a_constraint_that_one_node_knows()
    {
        _lab.Write("sum.csv", "a,c,equals\n1,1,3\n");
        Running run = _lab.Start("cluster", "lab.yaml", "--processes", "2", "--set", "local.domain.6.equality=sum.csv", "--set", "stop.error=1e-6", "--out", "out");
        run.Code().ShouldBe(0, run.Said);
        foreach (double[] x in _lab.Estimates("out").Values) (x[0] + x[2]).ShouldBe(3, 0.05, run.Said);
    }

    [LongFact]
    public void Ends_with_its_parent_however_that_dies()
    {
        Running run = _lab.Start("cluster", "lab.yaml", "--processes", "2", "--out", "out", "--set", "stop={ error: 1e-300 }");
        int[] children = [run.Child("p0"), run.Child("p1")];
        run.Signal(Running.Kill);
        Wait.Until(() => !children.Any(Running.Lives), 30, () => "children live on");
    }
}
