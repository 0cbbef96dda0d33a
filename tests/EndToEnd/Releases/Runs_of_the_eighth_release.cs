using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>What was new in 80d3d3d8: adaptive constants, whitening, nodes' shares, and edition 7's learners and latest models.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Runs_of_the_eighth_release() : StoredRelease(Commit, port: 24910)
{
    private const string Commit = "80d3d3d8";

    [Fact]
    public void A_users_own_file_gives_a_model() => OwnFileShouldGiveAModel("adaptive");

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
    public void A_learner_that_starts_from_the_stored_model_has_a_lower_loss()
    {
        Succeeds("run", "files/learner.yaml", "--set", "start.from=../stored/learner/model.json", "--out", "again");
        Number("again/summary.json", "loss").ShouldBeLessThan(Number("stored/learner/summary.json", "loss"));
    }

    [Fact]
    public void The_model_of_a_service_gives_the_stored_scores() => ServiceShouldGiveTheStoredScores("data/orders.csv");

    /// <summary>A later learner may take other steps, so its answers after the late labels need only be near.</summary>
    [FullFact]
    public void A_service_answers_as_before_and_knows_its_open_and_its_learnt_ids()
    {
        Processes.StartService("service", "--out", "stored/service");
        StoredNumbers.FileShouldStay(Copy["stored/service.asked.json"], RunClient("ask", "service"));
        RunClient("repeat", "service");
        StoredNumbers.FileShouldStay(Copy["stored/service.labelled.json"], RunClient("label", "service"), 0.2, 2e-4);
        Processes.StopAll();
    }

    /// <summary>Each process sees no rows but its own, so the whitening can only come from the stored sums.</summary>
    [FullFact]
    public void Nodes_that_were_interrupted_within_a_stage_go_on_to_the_optimum()
    {
        const string Run = "nodes-adaptive";
        for (int node = 0; node < 3; node++)
        {
            Copy.Write($"apart/{node}/node-{node}.csv", Copy.Read($"data/sites/node-{node}.csv"));
            Processes.StartNode(Run, node, "--set", $"problem.data=../apart/{node}", "--out", $"stored/{Run}/{node}");
        }

        ShouldEndWithOneModel(Run);
        LossOverTheLeast(Run, $"stored/{Run}/0").ShouldBe(1, 1e-6);
    }

    [FullFact]
    public void A_job_takes_back_the_process_that_was_absent_and_reports_its_absence()
    {
        Continue("nodes-absent", "0-1", "2-3", "4-5");

        LossOverTheLeast("nodes-absent", "stored/nodes-absent/0").ShouldBe(1, 1e-6);
        Copy.Read("stored/nodes-absent/0/report.html").ShouldContain("away");
    }

    [Theory]
    [LongData("nodes-server")]
    public void An_interrupted_server_goes_on_to_the_optimum(string run)
    {
        Continue(run, "0-1", "2-3", "4-5");

        LossOverTheLeast(run, $"stored/{run}/0").ShouldBe(1, 2e-2);
    }

    [Theory]
    [LongData("nodes-learners")]
    public void Interrupted_learners_go_on_to_a_good_model(string run)
    {
        Continue(run, "0", "1", "2");

        string score = Succeeds("score", $"stored/{run}/0/model.json", "data/rows.csv", "--json");
        JsonNode.Parse(score)!["loss"]!.GetValue<double>().ShouldBeLessThan(0.52);
    }

    [FullFact]
    public void An_interrupted_launcher_goes_on_to_the_optimum()
    {
        Finished finished = Copy.Gossip("run", "--resume", "stored/launched");

        finished.Code.ShouldBe(0, finished.Error);
        ShouldHaveContinued("stored/launched", finished.Out + finished.Error, setAside: "checkpoints/earlier");
        LossOverTheLeast("launched", "stored/launched").ShouldBe(1, 1e-6);
    }

    [FullTheory]
    [InlineData]
    [InlineData("--set", "reading=7")]
    public void A_finished_run_gives_its_result_without_training_also_if_its_edition_is_written_out(params string[] options)
    {
        Processes.StartProcess("adaptive", 0, "0-2", ["--set", "cluster.min-time-scale=0.02", "--out", "stored/finished", .. options]);
        Processes.WaitForAll(0);

        ShouldHaveTheStoredModel("finished", "stored/finished");
        Directory.Exists(Copy["stored/finished/earlier"]).ShouldBeFalse();
    }

    protected override string RunClient(string action, string run, int node = 0) => Processes.RunClient([action], node);

    private static string Original(string file) => Repository.Data("releases", Commit, "stored", file);

    private void Continue(string run, params string[] nodesOfProcesses)
    {
        foreach ((int process, string nodes) in nodesOfProcesses.Index())
            Processes.StartProcess(run, process, nodes, "--out", $"stored/{run}/{process}");
        ShouldEndWithOneModel(run);
    }

    private void ShouldEndWithOneModel(string run)
    {
        ShouldHaveContinued($"stored/{run}/0", Processes.WaitForAll(0), setAside: "checkpoints/earlier");
        Enumerable.Range(0, 3).Select(process => Copy.Read($"stored/{run}/{process}/model.json")).Distinct().ShouldHaveSingleItem();
    }
}
