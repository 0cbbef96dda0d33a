using System.Diagnostics;
using System.Text.Json.Nodes;
using Apache.Arrow;
using Apache.Arrow.Ipc;
using Apache.Arrow.Types;
using Array = System.Array;

namespace Gossip.EndToEnd.Tests;

/// <summary>Folders of earlier releases, whose rules gave other results than today's.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Runs_of_earlier_rules : IDisposable
{
    private readonly Shell _shell = new();

    public Runs_of_earlier_rules() => _shell.CopyAll(Repository.Data("upgrades"));

    public void Dispose() => _shell.Dispose();

    /// <summary>Release 0.4.0 has stopped this job at an R² of −54. Least squares on its rows gives 0.90.</summary>
    [FullFact]
    public void A_finished_job_gives_its_result_and_names_its_release_and_another_folder_gets_the_right_model()
    {
        string experiment = _shell.Read("far-target/out/experiment.yaml");
        string model = _shell.Read("far-target/out/model.json");

        string kept = Job();

        kept.ShouldContain("stored result");
        kept.ShouldContain("stored by the rules of release 0.4.0");
        _shell.Read("far-target/out/experiment.yaml").ShouldBe(experiment);

        Intercept(_shell.Read("far-target/out/model.json")).ShouldBe(Intercept(model), 1e-6);

        Directory.Delete(_shell["far-target/out"], recursive: true);
        Job();

        Number("far-target/out/summary.json", "r2").ShouldBe(0.90, 0.02);

        static double Intercept(string json) => (double)JsonNode.Parse(json)!["outputs"]![0]!["intercept"]!;
    }

    /// <summary>Release 0.6.0 has reported this job's goal after fitting the time alone. The dose explains the target.</summary>
    [FullFact]
    public void Train_again_takes_back_a_goal_that_a_time_stamp_has_faked()
    {
        string[] job = ["node", "time-stamp/run.yaml", "--nodes", "0-2", "--port", "0", "--out", "time-stamp/out"];

        Said(_shell.Gossip(job)).ShouldContain("stored by the rules of release 0.6.0");
        Number("time-stamp/out/summary.json", "r2").ShouldBeLessThan(0.1);

        Directory.Delete(_shell["time-stamp/out"], recursive: true);
        Said(_shell.Gossip([.. job, "--set", "purpose=paper"])).ShouldMatch("the column 'dose' holds the run back.*problem.whiten: true");
        Directory.Delete(_shell["time-stamp/out"], recursive: true);
        Said(_shell.Gossip(job)).ShouldContain("reached stop.excess-loss");
        Number("time-stamp/out/summary.json", "r2").ShouldBeGreaterThan(0.99);
    }

    /// <summary>The labels are pure chance, and each row has a feature of its own.</summary>
    [Fact]
    public void Train_again_gives_the_true_score_of_a_test_file_among_the_data()
    {
        foreach ((int file, string name) in ((string[])["train-0", "train-1", "test"]).Index())
        {
            IEnumerable<string> rows = Enumerable.Range(10 * file, 10).Select(row => $"{row % 2} {row + 1}:1 31:1\n");
            _shell.Write($"coins/{name}.libsvm", string.Concat(rows));
        }
        _shell.Write("coins.yaml", "problem: { data: coins, test: coins/test.libsvm, loss: logistic, l2: 0.01 }\nmethod: lbfgs\n");

        Succeeds("run", "coins.yaml", "--set", "graph=path:2", "--set", "reading=7");
        Number("runs/coins/summary.json", "test_accuracy").ShouldBe(0.5);
    }

    [Theory, InlineData(8), InlineData(9)]
    public void Train_again_gives_a_category_of_numbers_its_levels(int edition)
    {
        DictionaryType type = new(Int32Type.Default, Int64Type.Default, ordered: false);
        Int32Array places = new Int32Array.Builder().AppendRange([0, 1, 2, 1]).Build();
        DictionaryArray stores = new(type, places, new Int64Array.Builder().AppendRange([10, 20, 30]).Build());
        DoubleArray targets = new DoubleArray.Builder().AppendRange([1, 9, 4, 9]).Build();
        using RecordBatch batch = new RecordBatch.Builder().Append("store", false, stores).Append("y", false, targets).Build();
        using (ArrowStreamWriter writer = new(File.Create(_shell["t.arrow"]), batch.Schema))
            writer.WriteRecordBatch(batch);
        _shell.Write("t.yaml", $"reading: {edition}\nproblem: {{ data: t.arrow, loss: least-squares }}\ngraph: path:2\nmethod: newton");

        string notes = Succeeds("run", "t.yaml", "--out", "out");

        JsonObject coefficients = JsonNode.Parse(_shell.Read("out/model.json"))!["outputs"]![0]!["coefficients"]!.AsObject();
        string.Join(' ', coefficients.Select(each => each.Key)).ShouldBe("store=10 store=20 store=30");
        notes.Contains("reading: 8 has no effect").ShouldBe(edition < 9, notes);
    }

    [Theory, InlineData(8), InlineData(9)]
    public void Run_again_counts_the_wait_for_an_absent_node(int edition)
    {
        _shell.Write("t.csv", "a,y\n1,2\n2,5\n3,5\n4,9\n");
        _shell.Write("away.csv", "node,start,end\n0,5,105\n");
        _shell.Write(
            "t.yaml",
            "problem: { data: t.csv, loss: least-squares }\ngraph: path:2\nmethod: { name: dadao, constants: auto }\n"
                + $"nodes: {{ downtime: {{ file: away.csv }} }}\nstop: {{ time: 20 }}\nreading: {edition}"
        );

        string notes = Succeeds("run", "t.yaml", "--out", "out");

        Number("out/summary.json", "simulated_time").ShouldBe(120);
        notes.Contains("reading: 8 has no effect").ShouldBe(edition < 9, notes);
    }

    /// <summary>The target is the feature, but for one faulty cell.</summary>
    [Theory, InlineData(8), InlineData(9)]
    public void Train_again_gives_a_learners_model_its_cuts(int edition)
    {
        _shell.Write("t.csv", "a,y\n" + string.Concat(Enumerable.Range(0, 900).Select(r => $"{(r == 500 ? 9999 : r % 7)},{r % 7}\n")));
        _shell.Write("new.csv", "a\n9999\n");
        _shell.Write("t.yaml", "problem: { stream: { file: t.csv, loss: least-squares }, bias: true }\nmethod: sea-omd");

        string notes = Succeeds("run", "t.yaml", "--set", $"reading={edition}", "--out", "out");
        Succeeds("score", "out", "new.csv", "--out", "scores.csv");

        double prediction = Reference.Number(Reference.Rows(_shell["."], "scores.csv").Single()["prediction"]);
        prediction.ShouldBeLessThan(30);
        notes.Contains("reading: 8 has no effect").ShouldBe(edition < 9, notes);
    }

    [FullFact]
    public void A_job_that_trains_anew_for_another_reason_gets_the_rules_of_today()
    {
        Job("--set", "stop.error=0.002");

        Number("far-target/out/summary.json", "r2").ShouldBe(0.90, 0.02);
        _shell.Read("far-target/out/experiment.yaml").ShouldNotContain("reading");
    }

    [FullFact]
    public void A_job_prints_its_R2_and_names_the_measures_that_it_cannot_take()
    {
        string said = Job("--set", "problem.test=0.2", "--set", "record.measures=[node-loss-mean]");

        said.ShouldMatch(@"R²: 0\.\d+ on the nodes' rows, 0\.\d+ on the test set");
        said.ShouldContain("members do not record node-loss-mean");
    }

    /// <summary>Release 0.5.0 has simulated this run with the fastest pings, which take a tenth of the median ones.</summary>
    [Fact]
    public void Plan_and_simulate_again_gives_the_seconds_of_the_medians()
    {
        double stored = Number("pings/out/summary.json", "simulated_seconds");

        Succeeds("run", "pings/run.yaml", "--out", "pings/out");
        Succeeds("run", "pings/run.yaml", "--set", "graph=medians.csv", "--out", "medians");

        Number("pings/out/summary.json", "simulated_seconds").ShouldBe(Number("medians/summary.json", "simulated_seconds"));
        Number("pings/out/summary.json", "simulated_seconds").ShouldBeGreaterThan(3 * stored);
    }

    /// <summary>Release 0.5.0 has written least squares for these sites, since the first one has no positive case.</summary>
    [Fact]
    public void Write_the_file_again_gives_the_classifier()
    {
        _shell.Read("clinics/sites.yaml").ShouldContain("loss: least-squares");

        Succeeds("new", "clinics/sites", "--out", "clinics/again.yaml").ShouldContain("loss: logistic");
        Succeeds("run", "clinics/again.yaml", "--out", "out");

        JsonNode.Parse(_shell.Read("out/model.json"))!["loss"]!.ToString().ShouldBe("logistic");
    }

    [Fact]
    public void An_interrupted_run_with_another_state_goes_on_from_its_model_and_keeps_its_files()
    {
        _shell.CopyAll(Repository.Data("releases", Runs_of_the_seventh_release.Commit));
        const string Run = "stored/late-interrupted";
        byte[] checkpoint = File.ReadAllBytes(_shell[$"{Run}/checkpoint.bin"]);
        double loss = Number($"{Run}/summary.json", "loss");

        Succeeds("run", "--resume", Run).ShouldContain("it goes on from its model");

        File.ReadAllBytes(_shell[$"{Run}/earlier/checkpoint.bin"]).ShouldBe(checkpoint);
        Reference.Number(Reference.Rows(_shell[Run], "metrics.csv").First()["loss"]).ShouldBe(loss, 1e-9);
        Succeeds("run", $"{Run}/experiment.yaml", "--out", "again");
        Number("again/summary.json", "loss").ShouldBe(Number($"{Run}/summary.json", "loss"));
    }

    [Fact]
    public void A_run_that_has_gone_on_from_its_model_can_be_interrupted_again()
    {
        _shell.CopyAll(Repository.Data("releases", Runs_of_the_seventh_release.Commit));
        const string Run = "stored/late-interrupted";
        Directory.CreateDirectory(_shell["stored/twice"]);
        foreach (string file in Directory.GetFiles(_shell[Run]))
            File.Copy(file, _shell[$"stored/twice/{Path.GetFileName(file)}"]);
        Experiments.Experiment first = Experiments.Experiment.Read(_shell[$"{Run}/experiment.yaml"]);
        Midway.Stop(first, new() { Folder = _shell["stored/twice"], Resume = true }, at: 1);

        Succeeds("run", $"{Run}/experiment.yaml", "--resume", "stored/twice");
        Succeeds("run", "--resume", Run);

        Number("stored/twice/summary.json", "loss").ShouldBe(Number($"{Run}/summary.json", "loss"));
    }

    [Fact]
    public void A_run_that_is_stopped_before_it_goes_on_from_its_model_stays_resumable()
    {
        _shell.CopyAll(Repository.Data("releases", Runs_of_the_seventh_release.Commit));
        const string Run = "stored/late-interrupted";
        using CancellationTokenSource stop = new();
        Experiments.Running.RunOptions options = new()
        {
            Folder = _shell[Run],
            Resume = true,
            Stop = stop.Token,
            Notice = _ => stop.Cancel(),
        };

        Should.Throw<OperationCanceledException>(() =>
            Experiments.Running.Runner.Run(Experiments.Experiment.Read(_shell[$"{Run}/experiment.yaml"]), options)
        );

        Directory.Exists(_shell[$"{Run}/earlier"]).ShouldBeTrue();
        Succeeds("run", "--resume", Run).ShouldContain("it goes on from its model");
    }

    /// <summary>Release 0.8.0 has given the gaps of a truth value no level of their own.</summary>
    [Fact]
    public void An_interrupted_learner_whose_formula_has_a_further_level_goes_on_from_its_model()
    {
        byte[] checkpoint = File.ReadAllBytes(_shell["truths/run/checkpoint.bin"]);

        Succeeds("run", "--resume", "truths/run").ShouldContain("it goes on from its model");

        File.ReadAllBytes(_shell["truths/run/earlier/checkpoint.bin"]).ShouldBe(checkpoint);
        _shell.Read("truths/run/model.json").ShouldContain("flag=?");
    }

    /// <summary>Its rules took the codes 038 and 38 for one.</summary>
    [FullFact]
    public void A_finished_job_whose_table_has_other_features_today_is_not_replaced()
    {
        string model = _shell.Read("codes/job/model.json");

        Finished again = _shell.Gossip("node", "codes/run.yaml", "--nodes", "0-2", "--port", "0", "--out", "codes/job");

        again.Code.ShouldBe(2);
        again.Error.ShouldContain("a run of release 0.1.0, which set the same data up otherwise");
        _shell.Read("codes/job/model.json").ShouldBe(model);
    }

    /// <summary>Only the cells with absent nodes come out otherwise today.</summary>
    [Fact]
    public void An_interrupted_sweep_does_not_mix_the_cells_of_two_rules()
    {
        File.Delete(_shell["codes/absences/cells/000003.json"]);

        Succeeds("sweep", "codes/sweep.yaml", "--out", "codes/absences").ShouldContain("all cells run again");
        Succeeds("sweep", "codes/sweep.yaml", "--out", "fresh", "--fresh", "--set", "purpose=paper");

        Times("codes/absences").ShouldBe(Times("fresh"));

        string[] Times(string folder) => [.. Reference.Rows(_shell[folder], "results.csv").Select(row => row["simulated_time_to_target"])];
    }

    [Fact]
    public void An_interrupted_sweep_does_not_run_its_private_cells_again()
    {
        File.Delete(_shell["codes/private/cells/000001.json"]);
        string cell = _shell.Read("codes/private/cells/000002.json");

        Finished again = _shell.Inside("sweep", "codes/private.yaml", "--out", "codes/private");

        again.Code.ShouldBe(2);
        again.Error.ShouldContain("would spend their privacy again");
        _shell.Read("codes/private/cells/000002.json").ShouldBe(cell);
    }

    [Fact]
    public void A_finished_sweep_names_its_release_every_time()
    {
        for (int start = 0; start < 2; start++)
            Succeeds("sweep", "codes/sweep.yaml", "--out", "codes/absences").ShouldContain("run by the rules of release 0.7.0");

        JsonNode.Parse(_shell.Read("codes/absences/summary.json"))!["version"]!.ToString().ShouldBe("0.8.0");
    }

    /// <summary>Release 0.5.0 has played nine of the ten rounds.</summary>
    [Fact]
    public void Repeat_sweeps_of_learners_gives_all_rounds()
    {
        string[] sweep = ["sweep", "learners/sweep.yaml", "--out", "learners/out"];
        Succeeds(sweep).ShouldContain("1 of 1 cells were already done");
        Rounds().ShouldBe("9");

        Succeeds([.. sweep, "--fresh"]);

        Rounds().ShouldBe("10");

        string Rounds()
        {
            string[][] lines = [.. _shell.Read("learners/out/results.csv").Split('\n').Select(line => line.Split(','))];
            return lines[1][Array.IndexOf(lines[0], "gradients")];
        }
    }

    [FullFact]
    public void A_job_goes_on_with_its_measurements_however_its_nodes_are_spelt()
    {
        Directory.Delete(_shell["far-target/out"], recursive: true);
        JobOf("0-2", "--set", "stop={time: 3}");
        string[] before = _shell.Read("far-target/out/metrics.csv").Split('\n')[..3];

        JobOf("2,0-1", "--set", "stop={time: 3}").ShouldContain("stored result");
        JobOf("0,1,2", "--set", "stop={time: 6}");

        _shell.Read("far-target/out/metrics.csv").Split('\n')[..3].ShouldBe(before);
    }

    private string Job(params string[] options) => JobOf("0-2", options);

    private string JobOf(string nodes, params string[] options)
    {
        string[] command = ["node", "far-target/run.yaml", "--nodes", nodes, "--port", "0", "--out", "far-target/out"];
        using Process process = _shell.Start([.. command, "--set", "cluster.min-time-scale=0.02", .. options]);
        return Said(Shell.Wait(process));
    }

    private string Succeeds(params string[] arguments) => Said(_shell.Inside(arguments));

    private static string Said(Finished finished)
    {
        finished.Code.ShouldBe(0, finished.Error);
        return finished.Out + finished.Error;
    }

    private double Number(string file, string key) => (double)JsonNode.Parse(_shell.Read(file))![key]!;
}
