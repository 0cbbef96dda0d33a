using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>
/// Every kind of thing that efe06e17 (0.8.0) stored. The tests compare predictions, and not the layout of files. Runs whose names begin
/// with <c>bare</c> come from files that leave all keys to their defaults, on rows for which other defaults give other predictions.
/// </summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Runs_of_the_tenth_release : IDisposable
{
    internal const string Commit = "efe06e17";

    /// <summary>The first of eight ports. The stored invitations and addresses name them.</summary>
    private const int Port = 30700;

    private static readonly string[] s_sites = ["bern", "graz", "oslo"];

    /// <summary>The defaults of 0.8.0. A user who goes on with a stored run may be asked to write them down.</summary>
    private static readonly string[] s_ofRows =
    [
        "--set=problem.bias=false",
        "--set=problem.standardise=false",
        "--set=problem.missing=refuse",
        "--set=problem.dates=text",
    ];
    private static readonly string[] s_ofTables = [.. s_ofRows, "--set=clients.weights=uniform"];
    private static readonly string[] s_ofDadao = [.. s_ofTables, "--set=method={name: dadao, constants: paper}"];
    private static readonly string[] s_ofServers = [.. s_ofTables, "--set=method.combine=differences"];

    private readonly Shell _copy = new();
    private readonly StoredProcesses _processes;

    public Runs_of_the_tenth_release()
    {
        _processes = new(_copy, Port);
        _copy.CopyAll(Repository.Data("releases", Commit));
        // The release's programs know the folder by the name that it had then.
        Directory.Move(_copy["stored"], _copy["runs"]);
    }

    public void Dispose()
    {
        _processes.Dispose();
        _copy.Dispose();
    }

    [Theory]
    [InlineData("bare-dadao")]
    [InlineData("bare-server")]
    [InlineData("bare-newton")]
    [InlineData("bare-learner")]
    [InlineData("scaled")]
    [InlineData("new-kinds")]
    [InlineData("new-dadao")]
    [InlineData("new-server")]
    [InlineData("new-counts")]
    public void A_model_predicts_as_before_and_its_experiment_repeats_the_run(string run)
    {
        ShouldPredict(run, $"runs/{run}");
        Succeeds("run", $"runs/{run}/experiment.yaml", "--out", "again");
        ShouldPredict(run, "again", 1e-3);
    }

    [Theory]
    [InlineData("bare-network", "")]
    [InlineData("bare-pool-finished", "")]
    [InlineData("bare-service", "/model.json")]
    [InlineData("bare-study", "/bern")]
    public void A_model_predicts_as_before(string run, string inside) => ShouldPredict(run, $"runs/{run}{inside}");

    [Theory]
    [InlineData("bare-dadao")]
    [InlineData("new-kinds")]
    [InlineData("bare-pool-finished")]
    public void A_result_is_drawn_and_exported(string run)
    {
        Succeeds("plot", $"runs/{run}", "--out", "plot.svg");
        Succeeds("export", "--results", $"runs/{run}", "--out", "exported");
        ShouldPredict(run, "exported");
        Succeeds("score", $"runs/{run}", "--onnx", "model.onnx");
    }

    [Fact]
    public void The_experiment_of_a_fit_in_Python_gives_its_coefficients_again()
    {
        const string Run = "runs/fit-frame/run";
        Succeeds("run", $"{Run}/experiment.yaml", "--out", "again");
        StoredNumbers.ColumnsShouldStay(_copy[$"{Run}/coefficients.csv"], _copy["again/coefficients.csv"], 1e-4, "feature", "coefficient");
    }

    [Theory]
    [InlineData("bare-dadao-interrupted")]
    [InlineData("bare-server-interrupted")]
    [InlineData("bare-learner-interrupted")]
    [InlineData("waits-interrupted")]
    [InlineData("whitened-interrupted")]
    public void An_interrupted_run_ends_with_the_model_of_one_that_never_stopped(string run)
    {
        Succeeds("run", "--resume", $"runs/{run}");
        ShouldPredict(run, $"runs/{run}");
        _copy.Read($"runs/{run}/report.html").ShouldNotBeEmpty();
        StoredNumbers.ShouldHaveTheColumnsOfToday(_copy[$"runs/{run}/metrics.csv"]);
    }

    [Fact]
    public void A_sweep_computes_its_missing_cell()
    {
        const string Results = "bare-sweep/results.csv";
        Succeeds("plot", "runs/bare-sweep", "--out", "plot.svg");
        foreach (string file in (string[])["cells/000000.json", "summary.json", "results.csv"])
            File.Delete(_copy[$"runs/bare-sweep/{file}"]);

        Succeeds("sweep", "--resume", "runs/bare-sweep");

        string[] columns = ["problem.l2", "gradients", "exchanges", "loss", "time_to_target", "gradients_to_target"];
        StoredNumbers.ColumnsShouldStay(Original(Results), _copy[$"runs/{Results}"], 1e-6, columns);
        StoredNumbers.ShouldHaveTheColumnsOfToday(_copy[$"runs/{Results}"]);
        _copy.Read("runs/bare-sweep/report.html").ShouldNotBeEmpty();
    }

    [Fact]
    public void A_plan_holds_and_serves_a_run()
    {
        Succeeds("verify-plan", "runs/plan.json");
        Succeeds("run", "files/planned.yaml", "--out", "planned");
        JsonNode.Parse(_copy.Read("planned/summary.json"))!["stop_reason"]!.ToString().ShouldBe("error");
    }

    /// <summary>The pickled arrays name a module that came with NumPy 2.</summary>
    [FullTheory]
    [InlineData("pickles")]
    [InlineData("folders")]
    public void Python_opens_the_stored_models_and_predicts_as_before(string kind) =>
        ShouldPrint($"runs/{kind}.json", Python.With("numpy._core", "pandas"), "programs/models.py", kind);

    /// <summary>A later learner may take other steps, so its answers after the late labels need only be near.</summary>
    [FullTheory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_service_answers_as_before_and_knows_its_open_and_its_learnt_ids(bool byItsFile)
    {
        if (byItsFile)
            _processes.StartService("bare-service", ["--out", "runs/bare-service", .. s_ofRows]);
        else
            _processes.Start("run", "--resume", "runs/bare-service", "--http", $"127.0.0.1:{Port}");

        StoredNumbers.FileShouldStay(_copy["runs/bare-service.asked.json"], _processes.RunClient(["ask"], 0), 1e-6, 1e-8);
        _processes.RunClient(["repeat"], 0);
        StoredNumbers.FileShouldStay(_copy["runs/bare-service.labelled.json"], _processes.RunClient(["label"], 0), 0.2, 2e-3);
        _processes.StopAll();
        StoredNumbers.ShouldHaveTheColumnsOfToday(_copy["runs/bare-service/metrics.csv"]);
    }

    [FullTheory]
    [InlineData("pool", 2, 3)]
    [LongData("bare-pool", 2)]
    public void A_pool_goes_on_by_its_stored_experiment(string run, params int[] machines)
    {
        foreach (int machine in machines)
            _processes.Start([.. Member(machine, $"runs/{run}/experiment.yaml", $"runs/{run}"), "--set", "cluster=null"]);
        _processes.WaitForAll(0);

        PoolShouldHaveGoneOn(run);
        ShouldPredict(run, $"runs/{run}", 1e-2);
    }

    [FullTheory]
    [InlineData("bare-pool", 1e-2)]
    [InlineData("bare-pool-fit", 1e-2)]
    [LongData("bare-pool-server", 3e-2)]
    public void A_pool_goes_on_by_the_unchanged_file_to_the_optimum_of_the_stored_problem(string run, double tolerance)
    {
        string[] defaults = run switch
        {
            "bare-pool" => s_ofDadao,
            "bare-pool-fit" => s_ofRows,
            _ => s_ofServers,
        };
        GoOn(run, defaults, Member(2, $"files/{run}.yaml", $"runs/{run}"));

        PoolShouldHaveGoneOn(run);
        ShouldPredict(run, $"runs/{run}", tolerance);
    }

    [FullFact]
    public void A_machine_with_only_the_checkpoints_of_a_finished_pool_writes_its_result_again()
    {
        const string Run = "bare-pool-finished";
        GoOn(Run, s_ofDadao, [.. Member(2, "files/bare-pool.yaml", "runs/elsewhere"), "--checkpoint", $"runs/{Run}/checkpoints"]);

        ShouldPredict(Run, "runs/elsewhere", 1e-12);
        string[] columns = ["time", "gradients", "elapsed_seconds"];
        StoredNumbers.ColumnsShouldStay(Original($"{Run}/metrics.csv"), _copy["runs/elsewhere/metrics.csv"], 1e-9, columns);
        ShouldHaveSetNothingAside(Run);
    }

    [Theory]
    [LongData("bare-pool-network")]
    public void A_pool_goes_on_from_the_weights_of_its_network(string run)
    {
        GoOn(run, s_ofTables, Member(2, $"files/{run}.yaml", $"runs/{run}"));

        PoolShouldHaveGoneOn(run);
        _copy.Write("scored.json", Succeeds("score", $"runs/{run}", "data/points.csv", "--json"));
        RunScript(Python.With("csv"), "programs/learned.py", MeasurementsOfPool(run), $"runs/{run}/metrics.csv", "scored.json");
    }

    [FullTheory]
    [InlineData("loop")]
    [LongData("loop-finished")]
    public void A_training_loop_finds_its_weights_buffers_steps_and_optimizer(string run) =>
        ShouldPrint($"runs/{run}.found.json", Python.With("numpy", "torch"), "programs/loop.py", $"runs/{run}", "800");

    [FullFact]
    public void An_interrupted_job_goes_on_by_the_unchanged_file()
    {
        const string Run = "bare-job";
        GoOn(Run, s_ofDadao, "node", "files/bare-pool.yaml", "--nodes", "0-2", "--port", $"{Port + 1}", "--out", $"runs/{Run}");

        ShouldHaveGoneOn(Run, Original($"{Run}/metrics.csv"));
        ShouldPredict("bare-pool", $"runs/{Run}", 1e-2);
    }

    [FullFact]
    public void An_invitation_keeps_its_meaning()
    {
        Join("bare-study", "anew", s_sites);
        ShouldPredict("bare-study", "anew/oslo", 1e-4);
    }

    [FullFact]
    public void A_site_that_has_finished_writes_its_model_again_without_the_others()
    {
        File.Delete(_copy["runs/bare-study/graz/model.json"]);
        Join("bare-study", "runs/bare-study", "graz");

        ShouldPredict("bare-study", "runs/bare-study/graz");
        ShouldHaveSetNothingAside("bare-study");
    }

    [FullFact]
    public void Interrupted_sites_go_on_to_one_model()
    {
        Join("bare-sites", "runs/bare-sites", s_sites);

        ShouldHaveGoneOn("bare-sites/bern", Original("bare-sites/bern/metrics.csv"));
        ShouldHaveSetNothingAside("bare-sites");
        _copy.Read("runs/bare-sites/oslo/model.json").ShouldBe(_copy.Read("runs/bare-sites/bern/model.json"));
        ShouldPredict("bare-pool", "runs/bare-sites/bern", 1e-2);
    }

    private static string Original(string file) => Repository.Data("releases", Commit, "stored", file);

    private static string[] Member(int machine, string file, string folder) =>
        ["node", file, "--nodes", "any", "--name", $"m{machine}", "--port", $"{Port + 1 + machine}", "--out", folder];

    /// <summary>The furthest measurements of a stored pool. The names of its hidden tables begin with their time.</summary>
    private static string MeasurementsOfPool(string run) =>
        Directory
            .GetFiles(Original(run), ".*.gossip-metrics")
            .MaxBy(file => double.Parse(Path.GetFileName(file)[1..].Split('-')[0], CultureInfo.InvariantCulture))
        ?? Original($"{run}.metrics.csv");

    private static string RowsFor(string run) =>
        run switch
        {
            "bare-network" => "new-points.csv",
            "new-kinds" => "new-kinds.csv",
            "new-counts" => "counts.csv",
            "whitened-interrupted" or "scaled" or "bare-pool-fit" => "words.svm",
            "bare-service" => "orders.csv",
            _ => "new-rows.csv",
        };

    /// <summary>The comparison goes both ways, since a row without a prediction must stay without one.</summary>
    private void ShouldPredict(string run, string model, double tolerance = 1e-6)
    {
        File.Delete(_copy["scores.csv"]);
        Succeeds("score", model, $"data/{RowsFor(run)}", "--out", "scores.csv");
        StoredNumbers.FileShouldStay(Original($"{run}.scores.csv"), _copy["scores.csv"], tolerance, tolerance / 100);
        StoredNumbers.FileShouldStay(_copy["scores.csv"], Original($"{run}.scores.csv"), tolerance, tolerance / 100);
    }

    /// <summary>
    /// Runs a process with the user's unchanged file, which may mean something else by now. Then the process must be refused, must leave
    /// the stored files alone, and must go on once the earlier defaults are written down.
    /// </summary>
    private void GoOn(string run, string[] defaults, params string[] command)
    {
        Finished first = _copy.Gossip(command);
        if (first.Code != 2)
        {
            first.Code.ShouldBe(0, first.Error);
            return;
        }
        foreach (string file in Directory.GetFiles(Original(run), "*", SearchOption.AllDirectories))
            if (Path.GetExtension(file) != ".gossip-address")
                File.ReadAllBytes(_copy[$"runs/{Path.GetRelativePath(Original(""), file)}"]).ShouldBe(File.ReadAllBytes(file), file);
        Finished second = _copy.Gossip([.. command, .. defaults]);
        second.Code.ShouldBe(0, second.Error);
    }

    private void Join(string study, string folder, params string[] sites)
    {
        foreach (string site in sites)
        {
            string[] own = ["--data", $"data/sites/{site}.csv", "--name", site, "--out", $"{folder}/{site}"];
            _processes.Start(["join", $"runs/{study}.gossip", .. own, "--port", $"{Port + 5 + s_sites.IndexOf(site)}", "--min-count", "1"]);
        }
        _processes.WaitForAll(0);
    }

    private void PoolShouldHaveGoneOn(string run)
    {
        ShouldHaveGoneOn(run, MeasurementsOfPool(run));
        _copy.Read($"runs/{run}/report.html").ShouldNotBeEmpty();
    }

    /// <summary>A run that began anew would reach the optimum too, so the stored measurements must come first.</summary>
    private void ShouldHaveGoneOn(string run, string measurements)
    {
        RunScript(Python.With("csv"), "programs/kept.py", measurements, $"runs/{run}/metrics.csv");
        StoredNumbers.ShouldHaveTheColumnsOfToday(_copy[$"runs/{run}/metrics.csv"]);
        ShouldHaveSetNothingAside(run);
    }

    private void ShouldHaveSetNothingAside(string run)
    {
        foreach (string pattern in (string[])["earlier*", "unfinished*"])
            Directory.GetFileSystemEntries(_copy[$"runs/{run}"], pattern, SearchOption.AllDirectories).ShouldBeEmpty();
    }

    private void ShouldPrint(string expected, string python, params string[] arguments)
    {
        string printed = _copy[_copy.Write("printed.json", RunScript(python, arguments))];
        StoredNumbers.FileShouldStay(_copy[expected], printed, 1e-6, 1e-8);
    }

    private string RunScript(string python, params string[] arguments)
    {
        using Process script = StoredProcesses.StartScript(_copy, python, arguments);
        Finished finished = Shell.Wait(script);
        finished.Code.ShouldBe(0, finished.Error);
        return finished.Out;
    }

    private string Succeeds(params string[] arguments)
    {
        Finished finished = _copy.Inside(arguments);
        finished.Code.ShouldBe(0, finished.Error);
        return finished.Out;
    }
}
