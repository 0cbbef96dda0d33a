using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class What_a_newcomer_types : IDisposable
{
    private readonly Shell _shell = new();

    public What_a_newcomer_types()
    {
        _shell.Write(
            "rows.csv",
            "a,b,y\n" + string.Join('\n', Enumerable.Range(0, 80).Select(k => $"{k % 7},{k % 5},{k % 7 - 2 * (k % 5) + k % 3}.5"))
        );
        _shell.Write(
            "run.yaml",
            "problem: { data: rows.csv, loss: least-squares, l2: 0.1, split: sorted }\ngraph: ring:8\nstop: { time: 3 }\n"
        );
    }

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("method=DADAO", "method=dadao")]
    [InlineData("method=d-psgd", "method=dgd")]
    [InlineData("method={ name: ADOM+ }", "method=adom-plus")]
    [InlineData("graph=cycle:4", "graph=ring:4")]
    [InlineData("graph=Line:3", "graph=path:3")]
    public void Means_the_usual_name(string typed, string usual) => Digest(typed).ShouldBe(Digest(usual));

    [Fact]
    public void Finds_help_and_lists()
    {
        _shell.Inside("help", "run").ShouldBe(_shell.Inside("run", "--help"));
        _shell.Inside("optimize-rates", "--help").Out.ShouldContain("semidefinite");
        _shell.Inside("list", "losses").Out.ShouldContain("least-squares");
        _shell.Inside("list", "methods").Out.ShouldContain("method: federated, with a server\n  async-fedavg ");
    }

    [Theory]
    [InlineData("method=async-fedavg", "replace graph by clients: { count: 8 }")]
    [InlineData("problem.devices=cuda", "did you mean 'device'?")]
    public void Is_refused_with_its_cure(string change, string cure) =>
        _shell.ShouldRefuse(cure, _shell.Inside, "run", "run.yaml", "--set", change);

    [Fact]
    public void Is_offered_only_the_keys_of_its_method()
    {
        string error = _shell.Inside("run", "run.yaml", "--set", "method={ name: fedbuff, buffer: 2, nonsense: 1 }").Error;

        error.ShouldContain("max-staleness");
        error.ShouldNotContain("falling-mu");
    }

    [Theory]
    [InlineData("DADAO", "dadao")]
    [InlineData("extra", "extra")]
    [InlineData("fedbuff", "fedbuff")]
    [InlineData("fedfix", "fedfix")]
    [InlineData("sea-omd", "sea-omd")]
    [InlineData("lbfgs", "lbfgs")]
    public void Gives_a_new_file_for_a_method_of_any_family(string typed, string method)
    {
        _shell.Inside("new", "rows.csv", "--method", typed, "--time", "30", "--out", "first.yaml").Code.ShouldBe(0);
        string written = File.ReadAllText(_shell["first.yaml"]);
        if (!written.Contains("free-intercept: true", StringComparison.Ordinal))
            written.ShouldNotContain("scikit-learn");

        Finished run = _shell.Inside("run", "first.yaml", "--json");
        run.Code.ShouldBe(0, run.Error);
        ((string)JsonNode.Parse(run.Out)!["method"]!).ShouldBe(method);
    }

    [Fact]
    public void Gets_no_time_to_an_error_that_a_bias_may_prevent()
    {
        string[] biased = ["run.yaml", "--set", "method={ name: dgd, step-size: 1.0e-4 }", "--set", "stop={ time: 100, error: 0.01 }"];

        Finished run = _shell.Inside(["run", .. biased]);
        (run.Error + run.Out).ShouldNotContain("takes about time");
        run.Out.ShouldContain("this method has a bias");
        JsonNode.Parse(_shell.Inside(["forecast", .. biased, "--json"]).Out)!["time"].ShouldBeNull();
    }

    [FullFact]
    public void Sees_a_note_only_after_the_line_of_progress_is_erased()
    {
        const string OnTerminal = "import pty, sys; pty.spawn(sys.argv[1:])";
        string line =
            $"env -u CI -u GITHUB_ACTIONS TERM=xterm {Python.With("numpy")} -c '{OnTerminal}' sh -c 'stty cols 80 rows 40; exec \"$@\"' sh \"$@\" </dev/null";

        using Process process = _shell.StartIn(line, "run", "run.yaml", "--set", "graph={ spec: ring:8, draws: 2, every: 1 }");

        Shell.Wait(process).Out.ShouldContain("\e[0Jnote: graph.draws");
    }

    [FullFact]
    public void In_Python_keeps_the_names_of_graphs_and_takes_a_pair_for_each_node()
    {
        const string Script = """
            import gossip, networkx, numpy
            X = numpy.random.default_rng(1).normal(size=(40, 3))
            problem = {"loss": "least-squares", "l2": 1, "data": [(X[k::4], X[k::4, 0]) for k in range(4)]}
            graphs = [networkx.cycle_graph(4), networkx.star_graph(3)]
            graphs[0].name, graphs[1].name = "my ring", "my star"
            experiment = {"problem": problem, "stop": {"error": 1e-3}}
            cells = gossip.sweep({"experiment": experiment, "sweep": {"graph": graphs}, "pair": {"graph": graphs[0]}})
            assert list(cells.results["graph"]) == ["my ring", "my star"]
            run = gossip.run({**experiment, "graph": graphs[0]})
            assert (run.nodes, run.dimension) == (4, 4) and len(repr(run)) < 1500
            """;
        _shell.Write("notebook.py", Script);
        string line =
            $"PATH={AppContext.BaseDirectory}:$PATH PYTHONDONTWRITEBYTECODE=1 PYTHONPATH={AppContext.BaseDirectory}python {Python.With("numpy", "networkx")} notebook.py";

        using Process process = _shell.StartIn(line);

        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(0, finished.Error);
    }

    private string Digest(string change) =>
        (string)JsonNode.Parse(_shell.Inside("run", "run.yaml", "--set", "graph=ring:3", "--set", change, "--json").Out)!["digest"]!;
}
