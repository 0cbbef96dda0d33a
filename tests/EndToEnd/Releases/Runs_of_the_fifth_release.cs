using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>What was new in 2f12b770: services, nodes that were interrupted in real time, measured links, and nodes in C#.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Runs_of_the_fifth_release : IClassFixture<StoredProgram>, IDisposable
{
    // Node k adds k. These ports are below those that the system hands out, and no other class uses them.
    private const int HttpPort = 24970;
    private const int NodePort = 24974;
    private const int Sigterm = 15;

    private static readonly string s_release = Repository.Data("releases", "2f12b770");

    private readonly Shell _shell = new();
    private readonly List<Process> _started = [];
    private readonly StoredProgram _program;

    public Runs_of_the_fifth_release(StoredProgram program)
    {
        _program = program;
        _shell.CopyAll(s_release);
    }

    public void Dispose()
    {
        foreach (Process process in _started)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }
        _shell.Dispose();
    }

    [Theory]
    [InlineData("certified")]
    [InlineData("strata")]
    public void A_users_own_file_gives_the_stored_model(string run)
    {
        Succeeds("run", $"files/{run}.yaml", "--out", "again");
        StoredNumbers.FileShouldStay(_shell[$"stored/{run}/model.json"], _shell["again/model.json"]);
    }

    [Fact]
    public void The_model_of_a_service_gives_the_stored_scores()
    {
        Succeeds("score", "stored/service/model.json", "data/mails.csv", "--out", "scores.csv");
        StoredNumbers.FileShouldStay(_shell["stored/service/scores.expected.csv"], _shell["scores.csv"]);
    }

    [Fact]
    public void Measured_links_give_the_stored_plan()
    {
        Succeeds("verify-plan", "stored/measured-links.plan.json");
        Succeeds("optimize-rates", "stored/measured-links.csv", "--objective", "time", "--out", "plan.json");
        StoredNumbers.FileShouldStay(_shell["stored/measured-links.plan.json"], _shell["plan.json"], 1e-3, 1e-6);
    }

    /// <summary>A later learner may take other steps, so its answers after the late labels need only be near.</summary>
    [FullTheory]
    [InlineData("service")]
    [InlineData("service-classes")]
    public void A_service_answers_as_before_and_takes_the_labels_of_its_open_ids(string run)
    {
        StartService(run, "--out", $"stored/{run}");
        StoredNumbers.FileShouldStay(_shell[$"stored/{run}.asked.json"], RunClient("ask", run));
        StoredNumbers.FileShouldStay(_shell[$"stored/{run}.labelled.json"], RunClient("label", run), 0.2, 2e-4);
        StopAll();
    }

    /// <summary>Node 1 is asked before it has a neighbour, so it answers from its own checkpoint.</summary>
    [FullFact]
    public void Nodes_that_serve_keep_their_models_and_open_ids()
    {
        const string Run = "service-nodes";
        Serve(1);
        StoredNumbers.FileShouldStay(_shell[$"stored/{Run}.asked.json"], RunClient("ask", Run, 1), 1e-3, 1e-6);
        Serve(0);
        RunClient("label", Run, 0);
        RunClient("label", Run, 1);
        StopAll();

        void Serve(int node) => StartNode(Run, node, "--checkpoint", $"stored/{Run}/{node}", "--http", $"127.0.0.1:{HttpPort + node}");
    }

    [FullFact]
    public void A_new_service_starts_from_the_stored_model()
    {
        JsonObject expected = new() { ["answers"] = JsonNode.Parse(_shell.Read("stored/service.asked.json"))!["answers"]!.DeepClone() };
        _shell.Write("expected.json", expected.ToJsonString());
        StartService("service", "--set", "start.from=../stored/service/model.json", "--out", "started");
        StoredNumbers.FileShouldStay(_shell["expected.json"], RunClient("ask", "service"));
    }

    [FullFact]
    public void A_service_keeps_its_routes_codes_and_metrics()
    {
        StartService("service", "--out", "new");
        RunClient("teach", "service");
        RunClient("routes", "service");
    }

    [FullTheory]
    [InlineData("nodes-dadao", 1e-6)]
    [InlineData("nodes-fedavg", 5e-4)]
    public void Interrupted_nodes_go_on_to_the_optimum(string run, double tolerance)
    {
        int[] nodes = [0, 1, 2];
        foreach (int node in nodes)
            StartNode(run, node, "--out", $"stored/{run}/{node}");
        ShouldHaveContinued($"stored/{run}/0", WaitForAll(0));
        nodes.Select(node => _shell.Read($"stored/{run}/{node}/model.json")).Distinct().ShouldHaveSingleItem();
        Loss($"stored/{run}/0/summary.json").ShouldBe(Loss("stored/nodes.optimum.json"), tolerance);

        double Loss(string file) => JsonNode.Parse(_shell.Read(file))!["loss"]!.GetValue<double>();
    }

    [FullTheory]
    [InlineData("objective")]
    [InlineData("rows")]
    public void A_program_opens_its_finished_and_its_interrupted_folder(string problem)
    {
        _program.Run(_shell, problem, $"stored/csharp-{problem}");
        string interrupted = $"stored/csharp-{problem}-interrupted";
        ShouldHaveContinued(interrupted, _program.Run(_shell, problem, interrupted));
    }

    [FullFact]
    public void A_program_predicts_and_learns() => _program.Run(_shell, "learner", "new").ShouldContain("as expected");

    /// <summary>A run that began anew would reach the optimum too. So a notice must name a checkpoint, and measurements must stay.</summary>
    private void ShouldHaveContinued(string folder, string notices)
    {
        notices.ShouldMatch("(?i)(resume|continue|found).*checkpoint");
        SecondMeasurement(_shell.Folder).ShouldBe(SecondMeasurement(s_release));
        Directory.Exists(_shell[$"{folder}/earlier"]).ShouldBeFalse();

        string[] SecondMeasurement(string root) => File.ReadAllLines(Path.Combine(root, folder, "metrics.csv"))[2].Split(',')[..3];
    }

    private void StartService(string run, params string[] options) =>
        Start(["run", $"files/{run}.yaml", "--http", $"127.0.0.1:{HttpPort}", .. options]);

    private void StartNode(string run, int node, params string[] options)
    {
        string[] address = ["--port", $"{NodePort + node}", "--seeds", $"127.0.0.1:{NodePort}"];
        Start(["node", $"files/{run}.yaml", "--nodes", $"{node}", .. address, .. options]);
    }

    private void Start(string[] arguments) => _started.Add(_shell.StartIn("exec env GOSSIP_HTTP_TOKEN=stored \"$@\"", arguments));

    /// <summary>Takes a step of the release's client, and returns the file with its answers.</summary>
    private string RunClient(string step, string run, int node = 0)
    {
        using Process client = _shell.StartAs(Python.With("json"), ["programs/client.py", step, run, $"{HttpPort + node}"]);
        Finished finished = Shell.Wait(client);
        finished.Code.ShouldBe(0, finished.Error + string.Concat(_started.Where(each => each.HasExited).Select(Shell.Wait)));
        return _shell[_shell.Write("answers.json", finished.Out)];
    }

    private void StopAll()
    {
        _started.ForEach(process => Shell.Signal(process, Sigterm));
        WaitForAll(0, 130);
    }

    /// <summary>Requires one of these codes of each process, and returns all that they printed.</summary>
    private string WaitForAll(params int[] codes)
    {
        Finished[] all = [.. _started.Select(Shell.Wait)];
        foreach (Finished finished in all)
            codes.ShouldContain(finished.Code, finished.Error);
        return string.Concat(all.Select(finished => finished.Out + finished.Error));
    }

    private void Succeeds(params string[] arguments)
    {
        Finished finished = _shell.Inside(arguments);
        finished.Code.ShouldBe(0, finished.Error);
    }
}
