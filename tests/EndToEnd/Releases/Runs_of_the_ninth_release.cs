using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>What was new in fc84f406: pools, <c>constants: auto</c>, <c>gossip.load</c>, and the rules of edition 8.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Runs_of_the_ninth_release() : StoredRelease(Commit, Port)
{
    private const string Commit = "fc84f406";
    private const int Port = 24890;

    [Theory]
    [InlineData("new-estimates")]
    [InlineData("new-fills")]
    [InlineData("new-dadao")]
    [InlineData("new-server")]
    [InlineData("new-learner")]
    [InlineData("new-learners")]
    [InlineData("new-sparse")]
    public void A_file_of_gossip_new_gives_the_stored_model(string run) => OwnFileShouldGiveTheStoredModel(run);

    /// <summary>Without the key <c>reading</c>, the defaults may change, but the model may not.</summary>
    [Theory]
    [InlineData("new-fills")]
    [InlineData("new-dadao")]
    public void A_file_without_its_edition_gives_the_stored_model(string run)
    {
        string file = Copy[$"files/{run}.yaml"];
        File.WriteAllLines(file, File.ReadAllLines(file).Where(line => !line.StartsWith("reading:", StringComparison.Ordinal)));
        OwnFileShouldGiveTheStoredModel(run);
    }

    [Theory]
    [InlineData("problem.batch=16")]
    [InlineData("privacy={ epsilon: 3, generator: seed }")]
    [InlineData("problem.regulariser.l1=0.01")]
    [InlineData("method=ad-psgd")]
    public void A_file_of_gossip_new_serves_other_keys_and_methods(string change)
    {
        Succeeds("run", "files/new-dadao.yaml", "--set", "stop.time=20", "--set", change, "--out", "again");
        Copy.Read("again/model.json").ShouldNotBeEmpty();
    }

    [Fact]
    public void A_sweep_computes_its_missing_cell()
    {
        File.Delete(Directory.GetFiles(Copy["stored/sweep/cells"]).Order().Last());
        File.Delete(Copy["stored/sweep/summary.json"]);
        File.Delete(Copy["stored/sweep/results.csv"]);
        Succeeds("sweep", "files/sweep.yaml", "--out", "stored/sweep");
        StoredNumbers.FileShouldStay(Original("sweep/results.csv"), Copy["stored/sweep/results.csv"]);
        StoredNumbers.FileShouldStay(Original("sweep/summary.json"), Copy["stored/sweep/summary.json"]);
    }

    /// <summary>The comparison goes both ways, since a row without a prediction must stay without one.</summary>
    [Theory]
    [InlineData("new-estimates")]
    [InlineData("new-fills", "--keep", "id")]
    public void Rows_with_gaps_get_the_stored_scores(string run, params string[] options)
    {
        Succeeds(["score", $"stored/{run}", "data/later.csv", .. options, "--out", "scores.csv"]);
        StoredNumbers.FileShouldStay(Copy[$"stored/{run}.scores.csv"], Copy["scores.csv"]);
        StoredNumbers.FileShouldStay(Copy["scores.csv"], Copy[$"stored/{run}.scores.csv"]);
    }

    [FullFact]
    public void Python_loads_the_stored_model_and_predicts_as_before()
    {
        using Process script = StoredProcesses.StartScript(
            Copy,
            Python.With("numpy"),
            "programs/predict.py",
            "stored/new-fills",
            "data/later.csv"
        );
        Finished finished = Shell.Wait(script);

        finished.Code.ShouldBe(0, finished.Error);
        StoredNumbers.FileShouldStay(Copy["stored/new-fills.predicted.json"], Copy[Copy.Write("predicted.json", finished.Out)]);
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

    /// <summary>Each process sees no rows but its own.</summary>
    [FullFact]
    public void Nodes_that_were_interrupted_go_on_to_the_optimum()
    {
        const string Run = "nodes-auto";
        int[] nodes = [0, 1, 2];
        foreach (int node in nodes)
        {
            Copy.Write($"apart/{node}/node-{node}.csv", Copy.Read($"data/sites/node-{node}.csv"));
            Processes.StartNode(Run, node, "--set", $"problem.data=../apart/{node}", "--out", $"stored/{Run}/{node}");
        }

        ShouldHaveContinued($"stored/{Run}/0", Processes.WaitForAll(0), setAside: "checkpoints/earlier");
        nodes.Select(node => Copy.Read($"stored/{Run}/{node}/model.json")).Distinct().ShouldHaveSingleItem();
        LossOverTheLeast(Run, $"stored/{Run}/0").ShouldBe(1, 1e-6);
    }

    [FullFact]
    public void An_interrupted_launcher_goes_on_to_the_optimum_and_remembers_an_absence()
    {
        Finished finished = Copy.Gossip("run", "--resume", "stored/launched");

        finished.Code.ShouldBe(0, finished.Error);
        ShouldHaveContinued("stored/launched", finished.Out + finished.Error, setAside: "checkpoints/earlier");
        LossOverTheLeast("launched", "stored/launched").ShouldBe(1, 1e-6);
        JsonNode.Parse(Copy.Read("stored/launched/summary.json"))!["interruptions"]!.AsArray().ShouldNotBeEmpty();
    }

    /// <summary>The machines of <c>pool</c> were killed, and left their locks and addresses. The other pools got SIGTERM.</summary>
    [FullTheory]
    [InlineData("pool", 1e-6, 0, 2)]
    [InlineData("pool-fit", 1e-6, 2)]
    public void An_interrupted_pool_goes_on_to_the_optimum(string run, double tolerance, params int[] machines)
    {
        // The stored addresses name ports that are not this class's.
        foreach (string file in Directory.GetFiles(Copy[$"stored/{run}/checkpoints"], "*.gossip-address"))
            File.WriteAllText(file, File.ReadAllText(file).Replace(":32004", $":{Port + 4}").Replace(":32005", $":{Port + 5}"));
        foreach (int machine in machines)
            Processes.StartMember(run, machine, "--out", $"stored/{run}");
        Processes.WaitForAll(0);

        LossOverTheLeast(run, $"stored/{run}").ShouldBe(1, tolerance);
        ShouldHaveSetNothingAside($"stored/{run}");
        // A pool that began anew would reach the optimum too, so the stored measurements must come first.
        using Process check = StoredProcesses.StartScript(
            Copy,
            Python.With("csv"),
            "programs/kept.py",
            $"stored/{run}.metrics.csv",
            $"stored/{run}/metrics.csv"
        );
        Finished kept = Shell.Wait(check);
        kept.Code.ShouldBe(0, kept.Error);
    }

    [Theory]
    [LongData("pool")]
    public void One_machine_finishes_an_interrupted_pool(string run) => An_interrupted_pool_goes_on_to_the_optimum(run, 1e-6, 2);

    [Theory]
    [LongData("pool-server")]
    public void An_interrupted_pool_with_a_server_goes_on(string run) => An_interrupted_pool_goes_on_to_the_optimum(run, 2e-2, 1, 2);

    [FullTheory]
    [InlineData]
    [InlineData("--set", "reading=8")]
    public void A_late_machine_leaves_a_finished_pool_as_it_is(params string[] options)
    {
        Processes.StartMember("pool", 2, ["--out", "stored/pool-finished", .. options]);
        Processes.WaitForAll(0);

        ShouldHaveTheStoredModel("pool-finished", "stored/pool-finished");
        StoredNumbers.FileShouldStay(Original("pool-finished/summary.json"), Copy["stored/pool-finished/summary.json"]);
        ShouldHaveSetNothingAside("stored/pool-finished");
    }

    [FullFact]
    public void A_machine_with_only_the_checkpoints_of_a_finished_pool_writes_its_result_again()
    {
        Processes.StartMember("pool", 2, "--checkpoint", "stored/pool-finished/checkpoints", "--out", "stored/elsewhere");
        Processes.WaitForAll(0);

        ShouldHaveTheStoredModel("pool-finished", "stored/elsewhere");
        StoredNumbers.FileShouldStay(Original("pool-finished/metrics.csv"), Copy["stored/elsewhere/metrics.csv"]);
    }

    protected override string RunClient(string action, string run, int node = 0) => Processes.RunClient([action], node);

    private static string Original(string file) => Repository.Data("releases", Commit, "stored", file);

    private void ShouldHaveSetNothingAside(string folder) =>
        Directory.GetFileSystemEntries(Copy[folder], "earlier*", SearchOption.AllDirectories).ShouldBeEmpty();
}
