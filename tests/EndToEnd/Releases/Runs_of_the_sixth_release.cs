using System.Diagnostics;

namespace Gossip.EndToEnd.Tests;

/// <summary>What was new in a166255a: latest models, predicted seconds, the identity of a run, the list of its files, and journals of services.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Runs_of_the_sixth_release() : StoredRelease("a166255a", port: 24950)
{
    [Theory]
    [InlineData("latest")]
    [InlineData("momentum")]
    [InlineData("numbered")]
    public void A_users_own_file_gives_a_model(string run) => OwnFileShouldGiveAModel(run);

    [Fact]
    public void The_model_of_a_service_gives_the_stored_scores() => ServiceShouldGiveTheStoredScores("data/orders.csv");

    /// <summary>A later release may predict seconds better, but not by a factor.</summary>
    [Fact]
    public void A_plan_for_time_holds_and_its_forecast_stays_near()
    {
        Succeeds("verify-plan", "stored/timing/plan.json");
        Copy.Write("forecast.json", Succeeds("forecast", "files/timing.yaml", "--set", "stop.error=1e-6", "--json"));
        foreach (string key in (string[])["seconds", "unit_seconds"])
            (Number("forecast.json", key) / Number("stored/timing.forecast.json", key)).ShouldBe(1, 0.25, key);
    }

    [Fact]
    public void A_new_run_replaces_the_listed_files_but_keeps_edited_and_foreign_ones()
    {
        string edited = Copy.Read("stored/latest/model.json") + " ";
        Copy.Write("stored/latest/model.json", edited);
        Copy.Write("stored/latest/notes.txt", "mine");

        Succeeds("run", "stored/momentum/experiment.yaml", "--out", "stored/latest");

        StoredNumbers.FileShouldStay(Copy["stored/momentum/model.json"], Copy["stored/latest/model.json"]);
        Copy.Read("stored/latest/notes.txt").ShouldBe("mine");
        Contents("stored/latest").Values.ShouldContain(Convert.ToHexString(System.Text.Encoding.UTF8.GetBytes(edited)));
    }

    [FullFact]
    public void A_service_keeps_its_routes_codes_and_metrics() => ServiceShouldKeepItsRoutes();

    /// <summary>A later learner may take other steps, so its answers after the late labels need only be near.</summary>
    [FullTheory]
    [InlineData("service")]
    [InlineData("service-crashed")]
    public void A_service_answers_as_before_and_knows_its_open_and_its_learnt_ids(string run)
    {
        Processes.StartService("service", "--out", $"stored/{run}");
        StoredNumbers.FileShouldStay(Copy[$"stored/{run}.asked.json"], RunClient("ask", run));
        RunClient("repeat", run);
        string labelled = RunClient("label", run);
        if (run == "service")
            StoredNumbers.FileShouldStay(Copy["stored/service.labelled.json"], labelled, 0.2, 2e-4);
        Processes.StopAll();
    }

    /// <summary>The stored generation does not begin again at <c>start.from</c>. Node 0 has the open ids, and node 1 gets their labels.</summary>
    [FullFact]
    public void Nodes_that_serve_keep_their_generation_and_open_ids()
    {
        const string Run = "service-nodes";
        // The release made its runs in a folder of this name, which start.from still has.
        Copy.Write("runs/service/model.json", Copy.Read("stored/service/model.json"));
        Processes.Serve(Run, 0);
        StoredNumbers.FileShouldStay(Copy[$"stored/{Run}.asked.json"], RunClient("ask", Run, 0), 1e-3, 1e-6);
        Processes.Serve(Run, 1);
        RunClient("ask", Run, 1);
        Processes.WaitForMembers(node: 1, count: 2);
        RunClient("label", Run, 1);
        Processes.StopAll();
    }

    [FullTheory]
    [InlineData("nodes-dadao")]
    [InlineData("nodes-latest")]
    public void Interrupted_nodes_go_on_to_the_optimum(string run) => NodesShouldGoOnToTheOptimum(run, 1e-6);

    [FullFact]
    public void An_interrupted_node_refuses_another_problem_and_keeps_its_folder()
    {
        Dictionary<string, string> before = Contents("stored/nodes-dadao");
        Processes.StartNode("nodes-dadao", 0, "--set", "problem.l2=0.4", "--out", "stored/nodes-dadao/0");
        Processes.WaitForAll(2);
        Contents("stored/nodes-dadao").ShouldBe(before, ignoreOrder: true);
    }

    [FullTheory]
    [InlineData("finished", "model.json")]
    [InlineData("program", "model.safetensors")]
    public void A_finished_run_gives_its_result_without_training(string run, string model)
    {
        string stored = Contents($"stored/{run}")[model];
        RunAllNodes(run, shift: 0);
        if (model == "model.json")
            ShouldHaveTheStoredModel(run, $"stored/{run}");
        else
            Contents($"stored/{run}")[model].ShouldBe(stored);
        Directory.Exists(Copy[$"stored/{run}/earlier"]).ShouldBeFalse();
    }

    [FullFact]
    public void A_finished_run_goes_on_to_a_later_stop()
    {
        string notices = RunAllNodes("finished", shift: 0, "--set", "stop.time=150");
        ShouldHaveContinued("stored/finished", notices, setAside: "checkpoints/earlier");
        ShouldHaveTheLeastLoss("stored/finished", 1e-6);
    }

    /// <summary>The table loses a row, and the program gives other answers although its file is the same.</summary>
    [FullTheory]
    [InlineData("finished", "model.json")]
    [InlineData("program", "model.safetensors")]
    public void A_finished_run_trains_anew_on_other_inputs_and_keeps_its_result(string run, string model)
    {
        string stored = Contents($"stored/{run}")[model];
        string table = Copy["data/sites/node-2.csv"];
        File.WriteAllLines(table, File.ReadAllLines(table)[..^1]);

        RunAllNodes(run, shift: 1);

        Dictionary<string, string> now = Contents($"stored/{run}");
        now[model].ShouldNotBe(stored);
        now[Path.Combine("earlier", model)].ShouldBe(stored);
    }

    protected override string RunClient(string action, string run, int node = 0) => Processes.RunClient([action], node);

    /// <summary>Runs all nodes in one process, in the stored folder, and returns what it printed. The shift moves the program's optimum.</summary>
    private string RunAllNodes(string run, int shift, params string[] options)
    {
        string[] command = ["node", $"files/{run}.yaml", "--nodes", "0-2", "--port", "0", "--out", $"stored/{run}"];
        using Process process = Copy.StartIn($"exec env SHIFT={shift} \"$@\"", [.. command, .. options]);
        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(0, finished.Error);
        return finished.Out + finished.Error;
    }

    /// <summary>The bytes of all files but locks, in hexadecimal digits, by their paths in the folder.</summary>
    private Dictionary<string, string> Contents(string folder) =>
        Directory
            .GetFiles(Copy[folder], "*", SearchOption.AllDirectories)
            .Where(file => Path.GetExtension(file) != ".lock")
            .ToDictionary(file => Path.GetRelativePath(Copy[folder], file), file => Convert.ToHexString(File.ReadAllBytes(file)));
}
