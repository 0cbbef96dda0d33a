using System.CommandLine;
using System.Reflection;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class No_command_replaces_a_file_of_the_user : IDisposable
{
    private const string Own = "our own notes\n";

    /// <summary>The options whose file or folder is only read, or holds the run that the command continues.</summary>
    private const string Read =
        "--keep --results --members --authority --data --secret-file --key --certificate --certificate-key --caps --budgets --costs "
        + "--http-token-file --validation --resume";

    /// <summary>For each command that can write, a call that would do so, and an input of that call.</summary>
    private static readonly Dictionary<string, (string Arguments, string Input)> s_calls = new()
    {
        ["new"] = ("rows.csv", "rows.csv"),
        ["run"] = ("run.yaml", "rows.csv"),
        ["sweep"] = ("sweep.yaml", "run.yaml"),
        ["key"] = ("bern", "rows.csv"),
        ["secret"] = ("--plain-text", "rows.csv"),
        ["invite"] = ("run.yaml --seeds 127.0.0.1:4053", "run.yaml"),
        ["join"] = ("run.gossip --data rows.csv --name bern --outbound-only", "rows.csv"),
        ["cluster"] = ("run.yaml", "rows.csv"),
        ["node"] = ("run.yaml --nodes 0-1", "rows.csv"),
        ["export"] = ("--results run", "run/model.json"),
        ["audit"] = ("run.yaml --set privacy.noise=1 --set method=ad-psgd", "rows.csv"),
        ["optimize-rates"] = ("net.csv", "net.csv"),
        ["design"] = ("net.csv --links 3 --steps 5", "net.csv"),
        ["graph"] = ("net.csv", "net.csv"),
        ["data"] = ("rows.csv --nodes 2", "rows.csv"),
        ["score"] = ("run rows.csv", "run/model.json"),
        ["plot"] = ("run", "run/metrics.csv"),
        ["list"] = ("graphs", "rows.csv"),
    };

    private readonly Shell _shell = new();

    public No_command_replaces_a_file_of_the_user()
    {
        File.WriteAllText(_shell["rows.csv"], "x,y\n1,0\n2,1\n3,0\n4,1\n");
        Paper.Write(_shell["run.yaml"], "problem: { data: rows.csv, loss: logistic, l2: 0.1 }\ngraph: path:2\nstop: { time: 2 }\n");
        _shell.Inside("run", "run.yaml", "--out", "run").Code.ShouldBe(0);
    }

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("graph ring:4 --svg a.svg"), InlineData("graph ring:4 --graphml a.graphml"), InlineData("graph ring:4 --dot a.dot")]
    [InlineData("graph base:4,1 --weights a.csv"), InlineData("optimize-rates ring:4 --out a.json")]
    [
        InlineData("optimize-rates ring:4 --objective fastest-mixing --out a.json"),
        InlineData("optimize-rates ring:4 --objective fastest-mixing --weights a.csv")
    ]
    [InlineData("design complete:5 --links 6 --steps 5 --out a.csv"), InlineData("design complete:5 --links 6 --steps 5 --plan a.json")]
    [InlineData("design complete:5 --links 6 --steps 5 --experiment a.yaml")]
    [InlineData("plot run --out a.svg"), InlineData("plot run --out a.png"), InlineData("plot run --out a.pdf")]
    [InlineData("score run rows.csv --out a.csv"), InlineData("score run --onnx a.onnx")]
    public void But_its_own_output_and_an_empty_file(string command)
    {
        string[] words = command.Split(' ');
        File.WriteAllText(_shell[words[^1]], Own);
        _shell.ShouldRefuse("which would be replaced", _shell.Inside, words);
        File.ReadAllText(_shell[words[^1]]).ShouldBe(Own);

        File.WriteAllText(_shell[words[^1]], "");
        _shell.Inside(words).Code.ShouldBe(0);
        _shell.Inside(words).Code.ShouldBe(0);
    }

    /// <summary>An option that is added later is tried too, unless it is listed as one that only reads.</summary>
    [Fact]
    public void Through_any_option_that_names_a_file_or_a_folder()
    {
        _shell.Write("net.csv", "source,target,rate,time\na,b,1,1\nb,c,1,1\nc,d,1,1\na,d,1,1\n");
        _shell.Write("sweep.yaml", "experiment: run.yaml\nseeds: 2\n");
        _shell.Inside("invite", "run.yaml", "--seeds", "127.0.0.1:4053", "--set", "problem.standardise=true").Code.ShouldBe(0);
        IEnumerable<(string Command, string Option)> writers =
            from type in typeof(Cli.App).Assembly.GetTypes()
            let create = type.GetMethod("Create", BindingFlags.Public | BindingFlags.Static, [])
            where create?.ReturnType == typeof(Command)
            let command = (Command)create.Invoke(null, [])!
            from option in command.Options
            where (option.HelpName ?? "").Split('.')[0] is "FILE" or "DIR" || option.Name == "--out"
            where !Read.Split(' ').Contains(option.Name)
            select (command.Name, option.Name);

        writers.Select(writer => writer.Command).Distinct().ShouldBe(s_calls.Keys, ignoreOrder: true);
        foreach ((string command, string option) in writers)
        foreach (string file in (string[])[s_calls[command].Input, _shell.Write("notes.svg", Own), _shell.Write("notes.csv", Own)])
        {
            string before = _shell.Read(file);
            Finished refused = _shell.Inside([command, .. s_calls[command].Arguments.Split(' '), option, file]);
            _shell.Read(file).ShouldBe(before, $"{command} {option} {file}");
            refused.Code.ShouldBe(2, $"{command} {option} {file}: {refused.Error}");
            refused.Error.ShouldContain(Path.GetFileName(file), customMessage: $"{command} {option}");
        }
    }

    [Fact]
    public void Nor_an_invitation_which_is_moved_aside()
    {
        List<string> invitations = [];
        for (int k = 0; k < 3; k++)
        {
            _shell.Inside("invite", "run.yaml", "--seeds", "127.0.0.1:4053").Error.Contains("is kept as run.earlier").ShouldBe(k > 0);
            invitations.Add(_shell.Read("run.gossip"));
        }

        ((string[])["run.earlier.gossip", "run.earlier-2.gossip", "run.gossip"]).Select(_shell.Read).ShouldBe(invitations);
    }

    [Theory]
    [InlineData("bern.study"), InlineData("bern.gossip-identity")]
    public void Nor_a_file_with_the_name_of_a_checkpoint(string file)
    {
        _shell.Inside("invite", "run.yaml", "--seeds", "127.0.0.1:4053").Code.ShouldBe(0);
        _shell.Write(file, Own);

        Finished refused = _shell.Inside(["join", .. s_calls["join"].Arguments.Split(' '), "--checkpoint", "."]);

        (refused.Code, _shell.Read(file)).ShouldBe((2, Own));
        refused.Error.ShouldContain("another folder");
        refused.Error.ShouldNotContain("remove");
    }

    [Fact]
    public void Nor_its_input_or_a_link_to_the_file()
    {
        _shell.Inside("graph", "ring:4", "--graphml", "a.graphml").Code.ShouldBe(0);
        File.CreateSymbolicLink(_shell["link.csv"], "rows.csv");

        _shell.ShouldRefuse("named twice", _shell.Inside, "graph", "a.graphml", "--graphml", "./a.graphml");
        _shell.ShouldRefuse("which would be replaced", _shell.Inside, "score", "run", "rows.csv", "--out", "link.csv");
    }

    [Theory]
    [InlineData("results.csv", "sweep", "sweep.yaml"), InlineData("model.json", "export", "--results", "run")]
    public void In_an_output_folder(string file, params string[] command)
    {
        Paper.Write(_shell["sweep.yaml"], "experiment: run.yaml\nseeds: 2\n");
        Directory.CreateDirectory(_shell["ours"]);
        File.WriteAllText(_shell[$"ours/{file}"], Own);

        Finished refused = _shell.Inside([.. command, "--out", "ours"]);

        refused.Code.ShouldBe(2);
        refused.Error.ShouldContain($"{file}: found a file that no run has written");
        File.ReadAllText(_shell[$"ours/{file}"]).ShouldBe(Own);
    }

    [Fact]
    public void Nor_the_model_of_another_study()
    {
        _shell.Inside("export", "--results", "run", "--out", "kept").Code.ShouldBe(0);
        foreach (string folder in (string[])["run", "kept"])
            File.WriteAllText(
                _shell[$"{folder}/experiment.yaml"],
                $"# study of-{folder}\n{File.ReadAllText(_shell[$"{folder}/experiment.yaml"])}"
            );

        _shell.Inside("export", "--results", "run", "--out", "kept").Error.ShouldContain("the model of a study, which the export would");
    }
}
