using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>What was new in 37bdf7cc: float32, absent nodes, sampled clients, free intercepts, starts and appended classes.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Runs_of_the_seventh_release() : StoredRelease(Commit, port: 24930)
{
    internal const string Commit = "37bdf7cc";

    protected override string[] ServiceOptions => ["--set", "problem.stream.labels=[kept, returned, lost]"];

    [Theory]
    [InlineData("mean")]
    [InlineData("pings")]
    public void A_users_own_file_gives_a_model(string run) => OwnFileShouldGiveAModel(run);

    [Fact]
    public void A_run_in_float32_says_that_it_has_stalled()
    {
        OwnFileShouldGiveAModel("stalled");
        JsonNode.Parse(Copy.Read("again/summary.json"))!["stop_reason"]!.ToString().ShouldBe("stalled");
    }

    [Theory]
    [InlineData("new-pinned")]
    [InlineData("new-unpinned")]
    public void A_file_of_gossip_new_gives_the_stored_model(string run) => OwnFileShouldGiveTheStoredModel(run);

    [Fact]
    public void A_sweep_gives_the_stored_rankings()
    {
        Succeeds("sweep", "stored/sweep/sweep.yaml", "--fresh", "--out", "again");
        StoredNumbers.FileShouldStay(Copy["stored/sweep/summary.json"], Copy["again/summary.json"]);
    }

    [Fact]
    public void A_sweep_computes_its_missing_cell()
    {
        foreach (string file in (string[])["cells/000003.json", "summary.json", "results.csv"])
            File.Delete(Copy[$"stored/sweep/{file}"]);
        Succeeds("sweep", "files/sweep.yaml", "--out", "stored/sweep");
        StoredNumbers.FileShouldStay(Original("sweep/results.csv"), Copy["stored/sweep/results.csv"]);
    }

    [Fact]
    public void The_model_of_a_service_gives_the_stored_scores() => ServiceShouldGiveTheStoredScores("data/orders.csv");

    /// <summary>A later learner may take other steps, so its answers after the late labels need only be near.</summary>
    [FullTheory]
    [InlineData("service")]
    [InlineData("service-crashed")]
    public void A_service_answers_as_before_and_knows_its_open_and_its_learnt_ids(string run)
    {
        Processes.StartService("service", [.. ServiceOptions, "--out", $"stored/{run}"]);
        StoredNumbers.FileShouldStay(Copy[$"stored/{run}.asked.json"], RunClient("ask", run));
        RunClient("repeat", run);
        string labelled = RunClient("label", run);
        if (run == "service")
            StoredNumbers.FileShouldStay(Copy["stored/service.labelled.json"], labelled, 0.2, 2e-4);
        Processes.StopAll();
    }

    /// <summary>The new class takes a little of each probability.</summary>
    [FullFact]
    public void A_service_of_two_classes_takes_a_third()
    {
        const string Run = "service-two";
        Processes.StartService("service", [.. ServiceOptions, "--out", $"stored/{Run}"]);
        StoredNumbers.FileShouldStay(Copy[$"stored/{Run}.asked.json"], RunClient("ask", Run), 0.05, 5e-5);
        RunClient("grow", Run);
        RunClient("label", Run);
        Processes.StopAll();
    }

    [Theory]
    [LongData("nodes-float32", "0 1 2", 1e-6)]
    [LongData("nodes-sampled", "0-3 4-7 8-11", 2e-2)]
    public void Interrupted_nodes_go_on_to_the_optimum(string run, string nodesOfProcesses, double tolerance)
    {
        foreach ((int process, string nodes) in nodesOfProcesses.Split(' ').Index())
            Processes.StartProcess(run, process, nodes, "--out", $"stored/{run}/{process}");
        ShouldEndWithOneModel(run, processes: 3);
        LossOverTheLeast(run).ShouldBe(1, tolerance);
    }

    [FullFact]
    public void A_job_takes_back_the_node_that_was_absent()
    {
        for (int node = 0; node < 3; node++)
            StartWithOwnFile(node);
        ShouldEndWithOneModel("nodes-absent", processes: 3);
        LossOverTheLeast("nodes-absent").ShouldBe(1, 1e-6);
    }

    [FullFact]
    public void A_job_gives_up_the_node_that_stays_absent_and_names_it()
    {
        for (int node = 0; node < 2; node++)
            StartWithOwnFile(node, "--set", "cluster.wait-to-start=20", "--set", "cluster.wait-for-return=5");
        ShouldEndWithOneModel("nodes-absent", processes: 2, code: 1);
        JsonNode.Parse(Copy.Read("stored/nodes-absent/0/summary.json"))!["lacks_data_of"]!.AsArray().ShouldHaveSingleItem();
    }

    [FullTheory]
    [InlineData]
    [InlineData("--set", "edge-rates=uniform")]
    public void A_finished_run_gives_its_result_without_training_also_if_a_default_is_written_out(params string[] options)
    {
        RunFinishedJobAgain(options);
        ShouldHaveTheStoredModel("finished", "stored/finished");
        Directory.Exists(Copy["stored/finished/earlier"]).ShouldBeFalse();
    }

    [FullFact]
    public void A_finished_run_trains_anew_from_another_start_and_keeps_its_result()
    {
        string stored = Copy.Read("stored/finished/model.json");
        RunFinishedJobAgain("--set", "start.from=../stored/mean/model.json");
        Copy.Read("stored/finished/model.json").ShouldNotBe(stored);
        Copy.Read("stored/finished/earlier/model.json").ShouldBe(stored);
    }

    /// <summary>The release made its runs in the folder <c>runs</c>, which their <c>start.from</c> still names.</summary>
    internal static void RestoreStartingModel(Shell copy) =>
        copy.Write("runs/intercept/model.json", copy.Read("stored/intercept/model.json"));

    protected override string RunClient(string action, string run, int node = 0) => Processes.RunClient([action], node);

    private static string Original(string file) => Repository.Data("releases", Commit, "stored", file);

    /// <summary>Starts a process of the job whose node 2 was absent. It sees no rows but its own.</summary>
    private void StartWithOwnFile(int node, params string[] options)
    {
        Copy.Write($"apart/{node}/node-{node}.csv", Copy.Read($"data/sites/node-{node}.csv"));
        string[] own = ["--set", $"problem.data=../apart/{node}", "--out", $"stored/nodes-absent/{node}"];
        Processes.StartNode("nodes-absent", node, [.. own, .. options]);
    }

    private void RunFinishedJobAgain(params string[] options)
    {
        RestoreStartingModel(Copy);
        Processes.StartProcess("started", 0, "0-2", ["--set", "cluster.min-time-scale=0.02", "--out", "stored/finished", .. options]);
        Processes.WaitForAll(0);
    }

    private void ShouldEndWithOneModel(string run, int processes, int code = 0)
    {
        ShouldHaveContinued($"stored/{run}/0", Processes.WaitForAll(code), setAside: "checkpoints/earlier");
        Enumerable.Range(0, processes).Select(process => Copy.Read($"stored/{run}/{process}/model.json")).Distinct().ShouldHaveSingleItem();
    }

    private double LossOverTheLeast(string run) =>
        Number($"stored/{run}/0/summary.json", "loss") / Number($"stored/{run}.optimum.json", "loss");
}
