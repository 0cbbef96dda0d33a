using System.Diagnostics;
using System.IO.Compression;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary>From a table to the predictions of rows that the training has not seen.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class New_rows : IDisposable
{
    private static readonly string[] s_methods = ["newton", "lbfgs", "dadao", "async-fedavg", "sea-omd"];
    private static readonly string[] s_kinds = ["numbers", "two", "three"];

    private readonly Shell _shell = new();
    private readonly Random _random = new(1);

    public void Dispose() => _shell.Dispose();

    /// <summary>Drawn rows have gaps anywhere, unseen levels and another order of columns. The script states the margins.</summary>
    [FullTheory]
    [InlineData("pandas", 1)]
    [LongData("pandas", 2), LongData("sklearn", 3)]
    public void Are_all_predicted_as_by_scikit_learn_and_alike_in_Python(string library, int seed)
    {
        string script = Repository.PathOf("tests/EndToEnd/python/new_rows.py");
        List<string> runs = [];
        RunPython(library, script, "draw", $"{seed}");

        // Outside long runs, the kinds of target share the methods among them.
        foreach ((int k, string method) in s_methods.Index())
        foreach (string kind in seed == 1 ? [s_kinds[k % s_kinds.Length]] : s_kinds)
        {
            string run = $"{kind}_{method}";
            Well($"new {kind}.csv --method {method} --purpose predictions --out {run}.yaml");
            Well($"run {run}.yaml --out {run}{(method == "sea-omd" ? "" : " --set problem.l2=0.0025")}");
            Well($"score {run} {kind}-new.csv --out {run}.csv --keep id");
            runs.Add(run);
        }

        foreach (string kind in s_kinds)
        {
            string data = $"problem: {{ data: {kind}-remarks.csv, target: y, l2: 0.1, standardise: true }}";
            _shell.Write("bare.yaml", $"{data}\ngraph: path:2\nmethod: newton");
            CountCuredRuns("run bare.yaml --out bare --set problem.loss=least-squares --set purpose=paper").ShouldBeGreaterThan(3);
        }

        RunPython(library, [script, "check", library, .. runs]);
    }

    [Theory]
    [InlineData(100, 20, "", false), InlineData(15, 0, "", false), InlineData(100, 21, "--purpose estimates", true)]
    [InlineData(100, 5, "--method newton", true), InlineData(100, 5, "--purpose predictions --method newton", false)]
    [InlineData(100, 5, "--purpose estimates --method dadao", true)]
    public void Get_predictions_unless_the_user_asks_for_estimates(int rows, int gaps, string options, bool isForEstimates)
    {
        WriteTable("t.csv", "a,b,y", rows, row => $"{Number()},{(row < gaps ? "" : Number())},{Number()}");

        string text = Well($"new t.csv --network path:2 {options}").Out;

        text.ShouldContain($"purpose: {(isForEstimates ? "estimates" : "predictions")}");
        text.ShouldContain($"problem.missing: {(isForEstimates ? "drop" : "mean")}");
        Regex.IsMatch(text, @"problem\.l2: (?!0 )").ShouldBe(!isForEstimates, text);
    }

    [Theory]
    [InlineData("mean", 8), InlineData("median", 4), InlineData("indicator", 8), InlineData("drop", null), InlineData("refuse", null)]
    public void Get_a_line_each_and_the_fill_of_a_column_that_had_no_gap(string missing, int? filled)
    {
        _shell.Write("t.csv", "a,y\n1,2\n2,4\n9,18\n");
        _shell.Write("new.csv", "id,a\n007,\n12345678901234567890,3\n=1,much\n");
        Fit($"data: t.csv, loss: least-squares, missing: {missing}");

        string notes = Well("score out new.csv --out p.csv --keep id").Error;

        string[][] lines = [.. File.ReadLines(_shell["p.csv"]).Select(line => line.Split(','))];
        lines.Select(line => $"{line[1]} {line[2]}").ShouldBe(["row id", "1 007", "2 12345678901234567890", "3 \"'=1\""]);
        lines.Skip(1).Select(line => line[0] == "" ? null : (int?)Math.Round(Reference.Number(line[0]))).ShouldBe([filled, 6, null]);
        notes.ShouldMatch(filled is null ? @"2 of 3 rows get no prediction.* a \(2\)" : @"1 of 3 rows get no prediction.* a \(1\)");
    }

    [Theory]
    [InlineData("0 1 -1 -1", 2), InlineData("-1 -1 -1 -1", 0), InlineData("-1 1 -1 1", 4), InlineData("False True 2 True", 3)]
    public void Are_measured_only_by_labels_that_the_model_knows(string labels, int measured)
    {
        WriteTable("t.csv", "a,y", 20, row => $"{Number()},{row % 2}");
        WriteTable("new.csv", "a,y", 4, row => $"{Number()},{labels.Split(' ')[row]}");
        Fit("data: t.csv, loss: logistic, l2: 1");

        Finished scored = Well("score out new.csv --json");

        JsonArray counts = JsonNode.Parse(scored.Out)!["confusion_matrix"]?.AsArray() ?? [];
        counts.Sum(row => row!.AsArray().Sum(count => (int)count!)).ShouldBe(measured);
        scored.Error.Contains($"{4 - measured} of 4 rows have a label that is none of the classes 0, 1").ShouldBe(measured < 4);
    }

    [Theory]
    [InlineData("-1 1", "0 1", 3), InlineData("-1 -1", "1 1", 4), InlineData("-1 -1", "0 0", 2)]
    public void Have_one_meaning_of_minus_one_in_all_files(string first, string second, int measured)
    {
        WriteTable("t.csv", "a,y", 20, row => $"{Number()},{row % 2}");
        WriteTable("new/a.csv", "a,y", 2, row => $"{Number()},{first.Split(' ')[row]}");
        WriteTable("new/b.csv", "a,y", 2, row => $"{Number()},{second.Split(' ')[row]}");
        Fit("data: t.csv, loss: logistic, l2: 1");

        JsonArray counts = JsonNode.Parse(Well("score out new --json").Out)!["confusion_matrix"]!.AsArray();

        counts.Sum(row => row!.AsArray().Sum(count => (int)count!)).ShouldBe(measured);
    }

    [Theory]
    [InlineData("no yes|no yes|N Y", "recode the column at s2"), InlineData("0 1|0 1|1 2|0 0", "recode the column at s2")]
    [InlineData("no yes|no yes|nein ja", "sites share no class"), InlineData("A B|A B|AB B", null)]
    public void Come_from_sites_with_one_coding_of_their_classes(string codings, string? said)
    {
        string[] sites = codings.Split('|');
        foreach ((int k, string labels) in sites.Index())
            WriteTable($"sites/s{k}.csv", "a,y", 30, row => $"{Number()},{labels.Split(' ')[row % 2]}");
        _shell.Write("e.yaml", $"problem: {{ data: sites, loss: softmax, l2: 1 }}\ngraph: path:{sites.Length}\nstop: {{ time: 1 }}");

        Finished run = Command("run e.yaml --set method=dadao");

        run.Error.ShouldContain(said ?? "");
        run.Error.Contains("recode").ShouldBe(said is not null, run.Error);
    }

    [Fact]
    public void Are_left_out_of_a_first_experiment_where_their_file_has_no_target()
    {
        WriteTable("data/train.csv", "a,b,price", 30, _ => $"{Number()},{Number()},{Number()}");
        WriteTable("data/test.csv", "a,b", 5, _ => $"{Number()},{Number()}");

        Well("new data").Error.ShouldContain("data/test.csv has no target, and is left out");
        Well("run data.yaml --out out");
        Well("score out data/test.csv");
    }

    [Theory, InlineData("X_train", "y_train"), InlineData("features", "labels")]
    public void Never_come_from_a_table_whose_labels_stand_unread_beside_it(string features, string labels)
    {
        WriteTable($"data/{features}.csv", "a,b", 30, _ => $"{Number()},{Number()}");
        WriteTable($"data/{labels}.csv", "y", 30, row => $"{row % 2}");

        foreach (string data in (string[])["data", $"data/{features}.csv"])
            Command($"new {data}").Error.ShouldContain($"found no target, and {labels}.csv beside it, expected the labels as a column y");
        Well("new data --set problem.target=2");
    }

    [FullFact]
    public void May_be_one_dict_with_an_embedding()
    {
        WriteTable("t.jsonl", "", 20, row => $$"""{"e": [{{Number()}}, {{Number()}}], "y": {{row % 2}}}""");
        Fit("data: t.jsonl, loss: logistic, l2: 1");
        const string Script = """
            import gossip
            predict = gossip.load("out").predict_proba
            assert predict({"e": [1, 2]}).tolist() == predict({"e": [[1, 2], [3, 4]]})[:1].tolist() == predict([[1, 2]]).tolist()
            """;
        _shell.Write("one.py", Script);

        RunPython("pandas", "one.py");
    }

    [Fact]
    public void Are_refused_with_embeddings_of_another_length()
    {
        WriteTable("t.jsonl", "", 20, row => $$"""{"e": [{{Number()}}, {{Number()}}], "y": {{row % 2}}}""");
        Fit("data: t.jsonl, loss: logistic, l2: 1, missing: mean");
        foreach (string rows in (string[])["[1, 2, 3]", "[1]", "[1, 2]|[1]", "[1, 2]|[1, 2, 3]"])
        {
            _shell.Write("new.jsonl", string.Concat(rows.Split('|').Select(list => $"{{\"e\": {list}, \"note\": 1}}\n")));
            Command("score out new.jsonl").Code.ShouldBe(2, rows);
            Command("score out new.jsonl --set problem.drop=note").Code.ShouldBe(2, rows);
        }
        WriteArrays("", "X", "y");
        Fit("data: X.npy, loss: logistic, l2: 1");
        foreach (int width in (int[])[2, 4, 5])
        {
            File.WriteAllBytes(_shell["new.npy"], Numpy(width));
            Command("score out new.npy").Error.ShouldStartWith("error: ");
        }
    }

    [Theory]
    [InlineData("data: data, test: data/test.csv", 2, false), InlineData("data: data, test: copy.csv", 3, true)]
    [InlineData("data: data/test.csv, test: data/test.csv", 2, true), InlineData("data: data/train-0.csv, test: copy.csv", 2, false)]
    [InlineData("data: a.npz, test: a.npz", 2, false)]
    public void Give_the_test_scores_or_else_a_warning_names_the_file(string keys, int nodes, bool warns)
    {
        foreach (string name in (string[])["train-0", "train-1", "test"])
            WriteTable($"data/{name}.csv", "a,b,y", 20, row => $"{Number()},{Number()},{row % 2}");
        string[] test = File.ReadAllLines(_shell["data/test.csv"]);
        File.WriteAllLines(_shell["copy.csv"], [test[0], .. test.Skip(1).Order()]);
        WriteArrays("a.npz", "x_train", "y_train", "x_test", "y_test");

        string said = Fit($"{keys}, loss: logistic, l2: 1", $"--set graph=path:{nodes}").Out;

        Regex.IsMatch(said, @"warning: .* has seen the rows of (test\.csv|copy\.csv|x_train|a\.npz)").ShouldBe(warns, said);
    }

    [Theory]
    [InlineData("train-0 train-1 test", "data: \"data/*train*\"", "test: data/test.csv")]
    [InlineData("Training Testing", "data: data/Training.csv", "test: data/Testing.csv")]
    [InlineData("train validation test", "data: data/train.csv", "test: data/test.csv")]
    [InlineData("train test-0 test-1", "data: data/train.csv", "test: \"data/*test*\"")]
    [InlineData("s0 s1 s2 test", "test: data/test.csv", "ring:3"), InlineData("s0 s1 test-site", "data: data", "ring:3")]
    [InlineData("part-0", "data: data/part-0.csv", "complete:2")]
    [InlineData("part-0-empty part-1 part-2", "data: data", "complete:2")]
    public void Come_from_folders_with_a_test_file_one_part_or_empty_parts(string files, string data, string line)
    {
        foreach (string name in files.Split(' '))
            WriteTable($"data/{name}.csv", "a,y", name.EndsWith("empty", StringComparison.Ordinal) ? 0 : 30, _ => $"{Number()},{Number()}");

        string text = Well("new data").Out;

        text.ShouldContain(data);
        text.ShouldContain(line);
        Well("run data.yaml").Out.ShouldNotContain("warning");
    }

    [Theory]
    [InlineData("number", 1, false), InlineData("patient_id", 9, true), InlineData("PassengerId", 9, true)]
    [InlineData("day", 1, false), InlineData("time_s", 1, false), InlineData("paid", 9, false)]
    public void Are_not_told_by_an_id_with_holes(string name, int step, bool isDropped)
    {
        WriteTable("t.csv", $"{name},a,y", 60, row => $"{step * row + row / 7},{Number()},{Number()}");

        Well("new t.csv").Out.Contains($"problem.drop: [{name}]").ShouldBe(isDropped);
    }

    [Theory]
    [InlineData("newton"), InlineData("dadao"), InlineData("async-fedavg")]
    public void Come_from_sites_that_every_method_compares(string method)
    {
        foreach ((string site, int code) in ((string, int)[])[("east", 0), ("north", 0), ("south", 1)])
            WriteTable($"sites/{site}.csv", "a,y", 30, row => $"{(code == 1 ? "9" : "")}{Number()},{code + row % 2}");

        Command($"new sites --method {method}").Error.ShouldContain("recode the column at south, or set problem.classes");

        Well($"new sites --method {method} --time 3 --set problem.classes=3").Error.ShouldMatch("the mean of a is .* at site south");
        Well("run sites.yaml").Error.ShouldMatch("the mean of a is .* at site south");
        Command("run sites.yaml --set problem.classes=null").Error.ShouldContain("recode the column at south");
    }

    [Theory]
    [InlineData("newton"), InlineData("lbfgs")]
    public void Choose_the_penalty_of_a_fit(string method)
    {
        WriteTable("t.csv", "a,y", 40, row => $"{row % 2 * 2 - 1}.{row % 7},{row % 2}");
        _shell.Write("t.yaml", $"problem: {{ data: t.csv, loss: logistic, test: 0.5 }}\ngraph: path:2\nmethod: {method}");
        _shell.Write("sweep.yaml", "experiment: t.yaml\nsweep: { problem.l2: [0.01, 100] }\nmeasure: test-loss");

        Well("sweep sweep.yaml").Out.ShouldMatch(@"best.*0\.01");
    }

    /// <summary>Each refusal has the words of a cure, and the test follows them.</summary>
    [Fact]
    public void Are_reached_by_the_cure_of_each_refusal()
    {
        WriteArrays("a.npz", "train_images", "train_labels", "test_images", "test_labels");
        Command("new a.npz").Error.ShouldContain("problem.target names another array");
        Well("new a.npz --set problem.target=train_labels").Out.ShouldContain("test: a.npz");
        Well("run a.yaml").Out.ShouldNotContain("has seen");
        Well("score runs/a a.npz --set problem.target=test_labels");

        WriteArrays("", "vectors", "outcome_y");
        Command("new vectors.npy").Error.ShouldContain("the features as X.npy and the labels as y.npy; problem.target: 3 takes");
        Well("new vectors.npy --set problem.target=3");
        File.Move(_shell["vectors.npy"], _shell["X.npy"]);
        File.Move(_shell["outcome_y.npy"], _shell["y.npy"]);
        Well("new X.npy").Out.ShouldContain("loss: logistic");

        WriteTable("lists.csv", "e,y", 30, row => $"\"[{Number()}, {Number()}]\",{row % 2}");
        string refusal = Command("new lists.csv").Error;
        refusal.ShouldContain("lists of numbers in Parquet or JSON lines");
        refusal.ShouldNotContain("problem.drop");
        WriteTable("lists.jsonl", "", 30, row => $$"""{"e": [{{Number()}}, {{Number()}}], "y": {{row % 2}}}""");
        Well("new lists.jsonl");

        WriteTable("one/part-0.csv", "a,y", 30, _ => $"{Number()},{Number()}");
        _shell.Write("one.yaml", "problem: { data: one, loss: least-squares }\ngraph: ring:4\nmethod: newton");
        Command("run one.yaml").Error.ShouldContain("let problem.data name part-0.csv");
        Well("run one.yaml --set problem.data=one/part-0.csv");
    }

    /// <summary>Follows every value that a refusal offers for a key, until each way ends well. Returns the number of ways.</summary>
    private int CountCuredRuns(string line)
    {
        Finished finished = Command(line);
        if (finished.Code == 0)
            return 1;
        string[] cures =
        [
            .. from cure in Regex.Matches(finished.Error, @"(problem\.[a-z]+): ((?:[a-z]+(?:, | or )?)+) ")
            from value in Regex.Split(cure.Groups[2].Value, ", | or ")
            select $" --set {cure.Groups[1]}={value}",
        ];
        finished.Code.ShouldBe(2, finished.Error);
        cures.ShouldNotBeEmpty($"{line}: {finished.Error}");
        cures.ShouldAllBe(cure => !line.Contains(cure), $"{line}: {finished.Error}");
        return cures.Sum(cure => CountCuredRuns(line + cure));
    }

    private string Number() => Key.Text(Math.Round(1 + _random.NextDouble(), 6));

    private void WriteTable(string file, string header, int rows, Func<int, string> row) =>
        _shell.Write(file, string.Join('\n', Enumerable.Range(0, rows).Select(row).Prepend(header)).TrimStart() + "\n");

    /// <summary>Writes features and labels in turn, into an archive, or as files of their own where that has no name.</summary>
    private void WriteArrays(string archive, params string[] names)
    {
        using ZipArchive? zip = archive == "" ? null : ZipFile.Open(_shell[archive], ZipArchiveMode.Create);
        foreach ((int k, string name) in names.Index())
        {
            using Stream to = zip?.CreateEntry($"{name}.npy").Open() ?? File.Create(_shell[$"{name}.npy"]);
            to.Write(Numpy(k % 2 == 0 ? 3 : 1));
        }
    }

    /// <summary>A NumPy file of 30 rows. A single column has labels.</summary>
    private byte[] Numpy(int width)
    {
        byte[] header = System.Text.Encoding.ASCII.GetBytes($"{{'descr': '<f8', 'fortran_order': False, 'shape': (30, {width}), }}\n");
        IEnumerable<double> numbers = Enumerable.Range(0, 30 * width).Select(k => width == 1 ? k % 2 : _random.NextDouble());
        return [0x93, .. "NUMPY"u8, 1, 0, (byte)header.Length, 0, .. header, .. numbers.SelectMany(BitConverter.GetBytes)];
    }

    private Finished Fit(string problem, string options = "")
    {
        _shell.Write("fit.yaml", $"problem: {{ {problem} }}\ngraph: path:2\nmethod: newton");
        return Well($"run fit.yaml --out out {options}");
    }

    private Finished Command(string line) => _shell.Inside(line.Split(' ', StringSplitOptions.RemoveEmptyEntries));

    private Finished Well(string line)
    {
        Finished finished = Command(line);
        finished.Code.ShouldBe(0, $"{line}: {finished.Error}");
        return finished;
    }

    private void RunPython(string library, params string[] arguments)
    {
        ProcessStartInfo start = new(Python.With("numpy", library), arguments)
        {
            WorkingDirectory = _shell.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["PYTHONPATH"] = Path.Combine(AppContext.BaseDirectory, "python") },
        };
        using Process process = ChildProcess.Start(start);
        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(0, finished.Out + finished.Error);
    }
}
