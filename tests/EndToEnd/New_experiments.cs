using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary><c>gossip new</c> writes a file that runs, whatever the data are.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class New_experiments : IDisposable
{
    private readonly Shell _shell = new();

    /// <summary>A table whose target thins out from 0 to 5.</summary>
    private static string Counts =>
        "a,y\n" + string.Concat(Enumerable.Range(1, 200).Select(k => $"{k * 7 % 50}.5,{int.TrailingZeroCount(k | 32)}\n"));

    public void Dispose() => _shell.Dispose();

    [FullTheory]
    [InlineData("ring:4", "logistic")]
    [InlineData("server:4", "logistic")]
    public void Learn_texts_with_gaps_and_names(string network, string loss)
    {
        // bought where the age is above 40, but for every tenth row; the name differs in each
        string[] rows = [.. Enumerable.Range(0, 200).Select(k => $"{(k % 17 == 3 ? "" : 20 + k * 7 % 50)},person {k},{(k % 3 == 0 ? "north" : "south")},{(20 + k * 7 % 50 > 40 != (k % 10 == 0) ? "yes" : "no")}")];
        _shell.Write("my data #1.csv", "age,name,region,bought\n" + string.Join('\n', rows) + "\n");
        _shell.Inside("new", "my data #1.csv", "--network", network, "--time", "50", "--out", "first.yaml").Code.ShouldBe(0);
        string text = _shell.Read("first.yaml");
        text.ShouldContain($"loss: {loss}");
        text.ShouldContain("drop: [name]");
        text.ShouldContain("missing: mean");
        text.Split('\n').ShouldAllBe(line => line.Length < 140);
        Finished run = _shell.Inside("run", "first.yaml", "--set", "problem.test=0.2");
        run.Code.ShouldBe(0, run.Error);
        ((double)JsonNode.Parse(_shell.Read("runs/first/summary.json"))!["test_accuracy"]!).ShouldBeGreaterThan(0.7);
    }

    [Theory]
    [InlineData("person {0}", null)]
    [InlineData("", null)]
    [InlineData("{0},25", "another decimal mark")]
    [InlineData("{0:0.5;;unknown}", "line 2: found 'unknown'")]
    public void Leave_out_a_column_that_says_nothing_and_refuse_a_spoilt_one(string cell, string? refusal)
    {
        IEnumerable<string> rows = Enumerable
            .Range(0, 200)
            .Select(k => $"{k * 7 % 50}.5;{string.Format(System.Globalization.CultureInfo.InvariantCulture, cell, k)};{k % 13}.25\n");
        _shell.Write("rows.csv", "a;b;y\n" + string.Concat(rows));
        if (refusal is not null)
        {
            _shell.ShouldRefuse(refusal, _shell.Inside, "new", "rows.csv");
            return;
        }
        _shell.Inside("new", "rows.csv").Code.ShouldBe(0);
        _shell.Read("rows.yaml").ShouldContain("problem.drop: [b]");
    }

    [Fact]
    public void End_with_a_command_for_each_reading_of_whole_numbers()
    {
        _shell.Write("rows.csv", Counts);

        Finished asked = _shell.Inside("new", "rows.csv", "--network", "path:2");

        asked.Code.ShouldBe(2);
        string[] commands = [.. asked.Error.Trim().Split("; ").Skip(1).Select(choice => choice.Split(": gossip ")[1])];
        commands.Select(command => command.Split('=')[1]).ShouldBe(["softmax", "least-squares", "poisson"]);
        foreach (string command in commands)
        {
            _shell.Inside(command.Split(' ')).Code.ShouldBe(0, command);
            _shell.Read("rows.yaml").ShouldContain($"loss: {command.Split('=')[1]}");
            File.Delete(_shell["rows.yaml"]);
        }
    }

    [FullFact]
    public void Ask_on_a_terminal_what_whole_numbers_are()
    {
        _shell.Write("rows.csv", Counts);
        string line = $"printf 'counts\\n' | {Python.With("pty")} -c 'import pty, sys; pty.spawn(sys.argv[1:])' \"$@\"";

        using System.Diagnostics.Process process = _shell.StartIn(
            line,
            "new",
            "rows.csv",
            "--target",
            "y",
            "--network",
            "path:2",
            "--time",
            "9"
        );

        Shell.Wait(process).Out.ShouldContain("classes or amounts or counts?");
        _shell.Read("rows.yaml").ShouldContain("loss: poisson");
    }

    [Fact]
    public void Keep_years_that_follow_each_other()
    {
        _shell.Write("rows.csv", "id,year,y\n" + string.Concat(Enumerable.Range(1900, 100).Select(k => $"{k},{k},{k + k % 13}.25\n")));
        _shell.Inside("new", "rows.csv").Code.ShouldBe(0);
        _shell.Read("rows.yaml").ShouldContain("drop: [id]");
    }

    [Theory]
    [InlineData("diabetes.csv", "least-squares")]
    [InlineData("breast_cancer.csv", "logistic")]
    public void Know_the_loss_by_the_labels(string file, string loss)
    {
        _shell.Inside("new", Path.Combine(Repository.Root, "examples", "data", file)).Code.ShouldBe(0);
        _shell.Read($"{Path.GetFileNameWithoutExtension(file)}.yaml").ShouldContain($"loss: {loss}");
    }

    /// <summary>The nodes of the file here have other centres than those of the one beside the experiment.</summary>
    [Fact]
    public void Take_files_that_are_typed_from_the_current_folder()
    {
        _shell.Write("there/run.yaml", "problem: { loss: quadratic, data: centres.csv }\ngraph: path:2\nstop: { error: 1e-18, time: 500 }\n");
        _shell.Write("there/centres.csv", "1,5\n1,7\n");
        _shell.Write("centres.csv", "1,1\n1,3\n");
        Mean("there/centres.csv").ShouldBe(6, 1e-6);
        Mean("./centres.csv").ShouldBe(2, 1e-6);

        double Mean(string data)
        {
            _shell.Inside("run", "there/run.yaml", "--set", $"problem.data={data}", "--set", "record.state=true", "--out", "out").Code.ShouldBe(0);
            return double.Parse(_shell.Read("out/state.csv").Split('\n')[1].Split(',')[3], System.Globalization.CultureInfo.InvariantCulture);
        }
    }

    [Fact]
    public void Never_replace_a_file()
    {
        _shell.Write("t.csv", "a,y\n1,2.5\n2,3.5\n3,4.25\n4,5.75\n5,6.5\n6,7.125\n7,8.5\n8,9.5\n9,10.5\n10,11.5\n");
        _shell.Inside("new", "t.csv", "--network", "path:2").Code.ShouldBe(0);
        _shell.Read("t.yaml").ShouldContain("loss: least-squares");
        _shell.ShouldRefuse("'t.yaml', which exists", _shell.Inside, "new", "t.csv");
    }
}
