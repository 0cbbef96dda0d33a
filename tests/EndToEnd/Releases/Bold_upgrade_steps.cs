using System.Diagnostics;
using System.Text.Json.Nodes;
using Apache.Arrow;
using Apache.Arrow.Ipc;
using Apache.Arrow.Types;
using Gossip.Experiments.Settings;
using Array = System.Array;

namespace Gossip.EndToEnd.Tests;

/// <summary>Follows the bold steps of docs/how-to/upgrading.md and CHANGELOG.md in the folders of the release before them.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Bold_upgrade_steps : IDisposable
{
    private readonly Shell _shell = new();

    public Bold_upgrade_steps() => _shell.CopyAll(Repository.Data("upgrades"));

    public void Dispose() => _shell.Dispose();

    /// <summary>Release 0.4.0 has stopped this job at an R² of −54. Least squares on its rows gives 0.90.</summary>
    [FullFact]
    public void Train_again_gives_the_right_model_and_no_step_keeps_the_stored_one_with_a_warning()
    {
        string experiment = _shell.Read("far-target/out/experiment.yaml");
        string model = _shell.Read("far-target/out/model.json");

        string kept = Job();

        kept.ShouldContain("stored result");
        kept.ShouldContain("reading: 5 starts from 0, which gives wrong results");
        _shell.Read("far-target/out/experiment.yaml").ShouldBe(experiment);

        Job("--set", "reading=6").ShouldContain("reading has changed");

        Number("far-target/out/summary.json", "r2").ShouldBe(0.90, 0.02);
        Intercept(_shell.Read("far-target/out/earlier/model.json")).ShouldBe(Intercept(model), 1e-6);

        static double Intercept(string json) => (double)JsonNode.Parse(json)!["outputs"]![0]!["intercept"]!;
    }

    /// <summary>Release 0.6.0 has reported this job's goal after fitting the time alone. The dose explains the target.</summary>
    [FullFact]
    public void Train_again_takes_back_a_goal_that_a_time_stamp_has_faked()
    {
        string[] job = ["node", "time-stamp/run.yaml", "--nodes", "0-2", "--port", "0", "--out", "time-stamp/out"];

        Said(_shell.Gossip(job)).ShouldContain("reading: 7 judges the gradient by its length alone, which gives wrong results");
        Number("time-stamp/out/summary.json", "r2").ShouldBeLessThan(0.1);

        Said(_shell.Gossip([.. job, "--set", "reading=8"])).ShouldMatch("the column 'dose' holds the run back.*problem.whiten: true");
        Said(_shell.Gossip([.. job, "--set", "reading=8", "--set", "problem.whiten=true"])).ShouldContain("reached stop.excess-loss");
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

        Succeeds("run", "coins.yaml", "--set", "graph=path:3", "--set", "reading=7").ShouldContain("which gives wrong results");
        Number("runs/coins/summary.json", "test_accuracy").ShouldBe(1);

        Succeeds("run", "coins.yaml", "--set", "graph=path:2", "--set", "reading=8");
        Number("runs/coins/summary.json", "test_accuracy").ShouldBe(0.5);
    }

    [Theory, InlineData(8, "store"), InlineData(9, "store=10 store=20 store=30")]
    public void Train_again_gives_a_category_of_numbers_its_levels(int edition, string features)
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
        string.Join(' ', coefficients.Select(each => each.Key)).ShouldBe(features);
        notes.Contains("which gives wrong results").ShouldBe(edition < 9, notes);
    }

    [Theory, InlineData(8, 20), InlineData(9, 120)]
    public void Run_again_counts_the_wait_for_an_absent_node(int edition, double simulatedTime)
    {
        _shell.Write("t.csv", "a,y\n1,2\n2,5\n3,5\n4,9\n");
        _shell.Write("away.csv", "node,start,end\n0,5,105\n");
        _shell.Write(
            "t.yaml",
            "problem: { data: t.csv, loss: least-squares }\ngraph: path:2\nmethod: { name: dadao, constants: auto }\n"
                + $"nodes: {{ downtime: {{ file: away.csv }} }}\nstop: {{ time: 20 }}\nreading: {edition}"
        );

        string notes = Succeeds("run", "t.yaml", "--out", "out");

        Number("out/summary.json", "simulated_time").ShouldBe(simulatedTime);
        notes.Contains("which gives wrong results").ShouldBe(edition < 9, notes);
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
        (prediction < 30).ShouldBe(edition == 9, $"{prediction}");
        notes.Contains("which gives wrong results").ShouldBe(edition < 9, notes);
    }

    [FullFact]
    public void A_job_that_trains_anew_for_another_reason_gets_the_latest_edition()
    {
        Job("--set", "stop.error=0.002");

        Number("far-target/out/summary.json", "r2").ShouldBe(0.90, 0.02);
        _shell.Read("far-target/out/experiment.yaml").ShouldContain($"reading: {ReadingRules.Current}");
    }

    [FullFact]
    public void A_launched_cluster_that_trains_anew_gets_the_latest_edition_too()
    {
        Launch("--set", "reading=5");

        Launch().ShouldContain("keeps its reading: 5");
        _shell.Read("launched/experiment.yaml").ShouldContain("reading: 5");

        Launch("--set", "problem.l2=0.01").ShouldContain("trains anew");
        _shell.Read("launched/experiment.yaml").ShouldContain($"reading: {ReadingRules.Current}");

        string Launch(params string[] options)
        {
            string[] command = ["cluster", "far-target/run.yaml", "--processes", "1", "--checkpoint", "kept", "--out", "launched"];
            return Said(_shell.Gossip([.. command, "--set", "cluster.min-time-scale=0.02", "--set", "stop.time=3", .. options]));
        }
    }

    [FullFact]
    public void A_member_without_the_edition_of_its_job_is_refused_until_it_names_it()
    {
        int port = Ports.Reserve();
        using Process earlier = Member("0-1", $"{port}", "first", "--set", "reading=5");
        try
        {
            using Process latest = Member("2", "0", "second");
            Finished refused = Shell.Wait(latest);

            refused.Code.ShouldBe(2, refused.Error);
            refused.Error.ShouldContain($"reading: found '{ReadingRules.Current}', expected '5'");

            using Process mended = Member("2", "0", "third", "--set", "reading=5");
            Said(Shell.Wait(mended));
            Said(Shell.Wait(earlier));
        }
        finally
        {
            earlier.Kill();
        }

        Process Member(string nodes, string own, string folder, params string[] options)
        {
            string[] command = ["node", "far-target/run.yaml", "--nodes", nodes, "--port", own, "--seeds", $"127.0.0.1:{port}"];
            return _shell.Start([.. command, "--out", folder, "--set", "cluster.min-time-scale=0.02", .. options]);
        }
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

        Succeeds("run", "pings/run.yaml", "--out", "kept").ShouldContain("takes the fastest, which gives wrong results");
        Succeeds("run", "pings/run.yaml", "--set", "reading=7", "--out", "pings/out");
        Succeeds("run", "pings/run.yaml", "--set", "graph=medians.csv", "--out", "medians");

        Number("kept/summary.json", "simulated_seconds").ShouldBe(stored, 0.25 * stored);
        Number("pings/out/summary.json", "simulated_seconds").ShouldBe(Number("medians/summary.json", "simulated_seconds"));
        Number("pings/out/summary.json", "simulated_seconds").ShouldBeGreaterThan(3 * stored);
    }

    /// <summary>Release 0.5.0 has written least squares for these sites, since the first one has no positive case.</summary>
    [Fact]
    public void Write_the_file_again_gives_the_classifier()
    {
        _shell.Read("clinics/sites.yaml").ShouldContain("loss: least-squares");

        Succeeds("new", "clinics/sites", "--out", "clinics/again.yaml").ShouldContain("gets the loss logistic");
        Succeeds("run", "clinics/again.yaml", "--out", "out");

        JsonNode.Parse(_shell.Read("out/model.json"))!["loss"]!.ToString().ShouldBe("logistic");
    }

    [Fact]
    public void An_interrupted_run_keeps_its_edition_and_refuses_a_later_one()
    {
        _shell.CopyAll(Repository.Data("releases", Runs_of_the_seventh_release.Commit));
        const string Run = "stored/late-interrupted";
        string stored = _shell.Read($"{Run}/experiment.yaml");
        string open = _shell.Write("stored/own/open.yaml", stored.Replace("reading: 6\n", ""));
        string later = _shell.Write("stored/own/later.yaml", stored.Replace("reading: 6", "reading: 7"));

        _shell.ShouldRefuse("reading: found '7', expected '6'", _shell.Inside, "run", later, "--resume", Run);
        Succeeds("run", open, "--resume", Run);

        _shell.Read($"{Run}/experiment.yaml").ShouldContain("reading: 6");
    }

    /// <summary>Release 0.5.0 has played nine of the ten rounds.</summary>
    [Fact]
    public void Repeat_sweeps_of_learners_gives_all_rounds()
    {
        string[] sweep = ["sweep", "learners/sweep.yaml", "--out", "learners/out"];
        Succeeds(sweep).ShouldContain("1 of 1 cells were already done");
        Rounds().ShouldBe("9");

        _shell.ShouldRefuse("reading: found '7', expected '6'", _shell.Inside, [.. sweep, "--set", "reading=7"]);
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
