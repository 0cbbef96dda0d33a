using System.Diagnostics;
using System.Text.Json.Nodes;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary>The examples whose objectives are Python programs, and the Python that runs experiments.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Gossip_and_Python : IDisposable
{
    private const int Interrupt = 2;
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [FullTheory]
    [InlineData("robust", "400", "slope", 2.9, 3.1, "numpy")] // 3 is right, and a tenth of the rows is wrong
    [InlineData("simulator", "300", "loss", 0.8963, 0.8964, "numpy")] // as gradient descent on the mean finds it, without gossip
    [InlineData("network", "40", "loss", 1, 2.28, "numpy", "torch")] // ln 10 is 2.3
    [LongData("transformer", "10", "loss", 1, 4.5, "numpy", "torch")] // ln 103 is 4.6
    public void Every_example_learns(string name, string time, string measure, double least, double most, params string[] modules)
    {
        Finished finished = _shell.Inside("run", Repository.PathOf($"examples/python/{name}.yaml"), "--out", "out", "--json", "--set", $"stop.time={time}", "--set", $"problem.command=[{Python.With(modules)}, {name}.py]");
        finished.Code.ShouldBe(0, finished.Error);
        JsonNode.Parse(finished.Out)![measure]!.GetValue<double>().ShouldBeInRange(least, most);
    }

    /// <summary>Rows (a, 3a + 1 ± 1) have the least squared error 1, at the weight 3.</summary>
    [FullFact]
    public void A_module_in_float32_with_whole_batches_ends_at_its_minimum_under_lbfgs()
    {
        _shell.Write("line.py", """
            import torch, gossip
            torch.manual_seed(1)
            a = torch.linspace(-1, 1, 25).repeat(2)[:, None]
            data = torch.utils.data.TensorDataset(a, 3 * a + 1 + torch.tensor([1.0, -1]).repeat_interleave(25)[:, None])
            loader = torch.utils.data.DataLoader(data, batch_size=len(data))
            gossip.serve(gossip.from_torch(torch.nn.Linear(1, 1), torch.nn.functional.mse_loss, loader))
            """);
        _shell.Write("line.yaml", $$"""
            problem: { loss: process, command: [{{Python.With("numpy", "torch")}}, line.py] }
            graph: path:2
            method: lbfgs
            """);

        Finished finished = _shell.Gossip("cluster", "line.yaml", "--out", "out", "--json");

        finished.Code.ShouldBe(0, finished.Error);
        JsonNode summary = JsonNode.Parse(finished.Out)!;
        summary["outcome"]!.GetValue<string>().ShouldStartWith("reached a local minimum");
        summary["loss"]!.GetValue<double>().ShouldBe(1, tolerance: 1e-5);
        File.Exists(Path.Combine(summary["folder"]!.GetValue<string>(), "model.pt")).ShouldBeTrue();
    }

    [FullFact]
    public void Other_methods_draw_a_large_batch_with_replacement()
    {
        _shell.Write("draws.py", """
            import numpy as np, torch, gossip
            a = torch.arange(10.0)[:, None]
            loader = torch.utils.data.DataLoader(torch.utils.data.TensorDataset(a, a), batch_size=10)
            model = gossip.from_torch(torch.nn.Linear(1, 1), torch.nn.functional.mse_loss, loader)
            expected = np.random.default_rng([gossip.seed, 1, 7]).choice(np.arange(1, 10, 2), 10)
            assert model(1).drawn(7)[0].flatten().tolist() == expected.tolist()
            gossip.serve(model)
            """);
        _shell.Write("draws.yaml", $$"""
            problem: { loss: process, command: [{{Python.With("numpy", "torch")}}, draws.py] }
            graph: path:2
            method: { name: ad-psgd, step-size: 0.001 }
            stop: { time: 2 }
            """);

        Finished finished = _shell.Gossip("run", "draws.yaml", "--out", "out");

        finished.Code.ShouldBe(0, finished.Error);
    }

    [FullFact]
    public void Nodes_of_PyTorch_get_as_far_together_as_alone()
    {
        const string Script = """
            import numpy as np, torch, gossip
            gossip.nodes = 3
            torch.manual_seed(1)
            data = torch.utils.data.TensorDataset(torch.randn(60, 1, 8, 8), torch.randint(4, (60,)))
            module = torch.nn.Sequential(torch.nn.Conv2d(1, 3, 3), torch.nn.ReLU(), torch.nn.Flatten(), torch.nn.Linear(108, 4))

            def network(optimizer):
                return gossip.from_torch(module, torch.nn.functional.cross_entropy, torch.utils.data.DataLoader(data, batch_size=5), optimizer, together=3)

            made = network(lambda parameters: torch.optim.Adam(parameters, lr=0.01))
            models = [made(node) for node in range(3)]
            xs = [{name: array * scale for name, array in models[0].start().items()} for scale in (1, 0.9, 1.2)]
            together = made.train_all(models, xs, (0, 8, 4), 4)
            for model, x, draw, end in zip(models, xs, (0, 8, 4), together):
                alone = model.train(x, draw, 4)
                for name in x:
                    assert np.abs(alone[name] - x[name]).max() > 0.03 and np.allclose(end[name], alone[name], atol=1e-4), name
            print(models[0].together)

            class Longest(torch.optim.SGD):
                def step(self):
                    torch.nn.utils.clip_grad_norm_(self.param_groups[0]["params"], 0.01)
                    super().step()

            print(network(lambda parameters: Longest(parameters, lr=0.1))(0).together)
            """;
        Finished finished = Shell.Wait(Start(Script, "numpy", "torch"));
        finished.Code.ShouldBe(0, finished.Error);
        finished.Out.ShouldMatch("^3\nnodes are trained one by one: together they end 0.[0-9]+ of the way off\n1\n$");
    }

    [Fact]
    public void Tables_of_pandas_and_graphs_of_networkx_keep_their_names()
    {
        const string Script = """
            import pathlib, networkx, numpy as np, pandas, gossip
            frame = pandas.DataFrame({"label": [1.0, 2, 3, 4], "kind": ["p", "q", "q", "p"]})
            price = pandas.Series([3.0, 4, 6, 9], name="price")
            graph = networkx.Graph([("north", "south", {"cost": 3})])
            keys = {"purpose": "paper", "method": "fedavg", "clients": 1, "stop": {"error": 1e-14, "rounds": 9000}}
            run = gossip.run({"problem": {"loss": "least-squares", "data": (frame, price)}, **keys})
            found = run.model["outputs"][0]["coefficients"]
            assert run.model["targets"] == ["price"] and list(found) == ["label", "kind=p", "kind=q"], run.model
            assert np.allclose(list(found.values()), [2, 1, 0], atol=1e-4), found

            labelled = pathlib.Path(gossip._inputs.plain((np.eye(2), ["cat", "dog"])))
            assert gossip._inputs.plain({"data": labelled}) == {"data": str(labelled)}
            problem = {"loss": "logistic", "data": str(labelled), "l2": 1}
            model = gossip.run({"problem": problem, "graph": "path:2", "method": "newton"}).model
            assert (list(model.outputs[0].coefficients), model.targets, model.classes) == (["x1", "x2"], ["y"], ["cat", "dog"]), model

            plan = gossip.plan(graph)
            assert plan.names == ["north", "south"] and np.isclose(plan.value, 3 * 0.5 ** 0.5), plan    # one edge needs the rate √½
            assert set(gossip.plan(networkx.Graph([(2, 0), (0, 1)])).rates) == {(2, 0), (0, 1)}    # the graph's own order
            try: gossip.plan(networkx.Graph([(0, 1, {"weight": 5}), (1, 2, {"weight": 7})]), objective="time")
            except gossip.Error as error: advice = str(error)
            assert 'weight="time" reads them' in advice and "--" not in advice, advice
            timed = [gossip.plan(networkx.Graph([(0, 1, {"rtt": rtt})]), objective="time").value for rtt in (30, "0.03 s")]
            assert np.isclose(*timed), timed
            places = pandas.DataFrame({"latitude": [0, 0, 0], "longitude": [179, -179, 170]}, index=["west", "east", "far"])
            assert {frozenset(link) for link in gossip.design(places, links=2).rates} == {frozenset(("west", "east")), frozenset(("west", "far"))}
            """;
        Finished finished = Shell.Wait(Start(Script, "numpy", "pandas", "networkx"));
        finished.Code.ShouldBe(0, finished.Error);
    }

    [LongFact]
    public void The_benchmark_for_GPUs_finds_the_loss_of_the_CPU()
    {
        ProcessStartInfo start = new(Repository.PathOf("benchmarks/gpu.sh"), ["2", "1"]) { RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true, Environment = { ["PYTHON"] = Python.With("numpy", "torch") } };
        Finished finished = Shell.Wait(ChildProcess.Start(start));
        finished.Out.ShouldMatch("cnn: loss .* PASS");
        finished.Out.ShouldMatch("transformer: loss .* PASS");
    }

    [FullFact]
    public void The_page_shows_a_whole_example_and_a_script_that_runs()
    {
        string[] samples = [.. File.ReadAllText(Repository.PathOf("docs/how-to/use-python.md")).Split("```python\n").Skip(1).Select(part => part.Split("```")[0])];
        samples[0].ShouldBe(File.ReadAllText(Repository.PathOf("examples/python/robust.py")));
        Directory.CreateSymbolicLink(_shell["examples"], Repository.PathOf("examples"));
        Finished finished = Shell.Wait(Start(samples[1], "numpy", "networkx"));
        finished.Code.ShouldBe(0, finished.Error);
        finished.Out.ShouldContain("reached error");
        finished.Out.ShouldContain("exchanges per unit of time on the bridge");
    }

    [Fact]
    public void The_page_trains_a_model_on_processes() => Train([("processes=8", "processes=1"), ("\"time\": 200", "\"time\": 5")]).ShouldContain("from 8 nodes");

    /// <summary>Nodes 3 and 4 are in the process that dies. The loss of the others alone can become as small as the run asks for.</summary>
    [LongFact]
    public void The_others_continue_where_a_process_dies_and_the_call_fails()
    {
        const string Death = "        if self.node == 4 and draw > 2:\n            import os; os.kill(os.getppid(), 9)\n";
        const string Goal = """

            others = [Survey(node) for node in range(3)]
            best = sum(f.answers.mean(0) for f in others) / 3
            goal = sum(f.measure(best) for f in others) / 3 + 1e-4
            """;
        (string, string)[] changes =
        [
            ("processes=8", "processes=2"),
            ("ring:8", "ring:5"),
            ("0.25", "0.02"),
            ("\"time\": 200", "\"loss\": goal"),
            ("self.answers = ", "self.node, self.answers = node, "),
            ("        return x -", Death + "        return x -"),
            ("\nexperiment =", Goal + "\nexperiment ="),
        ];

        Train(changes, code: 1).ShouldContain("Error: the model lacks the data of node 3, node 4; ");

        _shell.Read("runs/survey/summary.json").ShouldContain("\"nodes_alive\": 3");
    }

    /// <summary>Python on Windows takes a code page wherever no encoding is named. Here that is an error.</summary>
    [Fact]
    public void Letters_do_not_depend_on_the_code_page()
    {
        const string Script = """
            import os, pathlib, sys, warnings, gossip
            if not sys.flags.warn_default_encoding:
                os.execv(sys.executable, [sys.executable, "-X", "warn_default_encoding", __file__])
            warnings.simplefilter("error", EncodingWarning)
            os.environ["LC_ALL"] = "de_DE.ISO-8859-1"
            rows = "".join(f"{k % 7},{k % 5},{k % 3}\n" for k in range(40))
            pathlib.Path("rows.csv").write_text("Größe,Łokieć,y\n" + rows, encoding="utf-8")
            problem = {"data": "rows.csv", "loss": "least-squares", "l2": 0.1}
            result = gossip.run({"name": "Łódź", "problem": problem, "graph": "ring:4", "stop": {"time": 5}})
            assert list(result.model.outputs[0].coefficients) == ["Größe", "Łokieć"] and "Łódź" in result._repr_svg_()
            try:
                gossip.run({"problem": {**problem, "target": "Żuraw"}, "graph": "ring:4"})
            except gossip.Error as error:
                print(ascii(str(error)))
            """;
        Finished finished = Shell.Wait(Start(Script, "numpy"));
        finished.Out.ShouldContain(@"\u017buraw", customMessage: finished.Error);
    }

    /// <summary>As on Windows, this interruption ends no waiting: Python notices it when it next runs.</summary>
    [FullFact]
    public void An_interruption_by_a_notebook_saves_the_state()
    {
        const string Script = """
            import _thread, os, threading, time, gossip

            def press():
                while not os.path.exists("out/metrics.csv"):
                    time.sleep(0.05)
                _thread.interrupt_main()

            threading.Thread(target=press, daemon=True).start()
            open("rows.csv", "wb").write(b"x,y\n" + b"1,2\n3,5\n" * 8)
            problem = {"data": "rows.csv", "loss": "least-squares", "l2": 0.1}
            try:
                gossip.run({"problem": problem, "graph": "ring:4", "stop": {"time": 1e9}}, out="out")
            except KeyboardInterrupt:
                print(os.path.exists("out/checkpoint.bin"))
            """;
        Finished finished = Shell.Wait(Start(Script, "numpy"));
        finished.Out.ShouldBe("True\n", finished.Error);
    }

    [FullFact]
    public void Convolutions_follow_both_switches_of_PyTorch_for_TF32()
    {
        const string Script = """
            import torch, gossip
            gossip.device = "cuda"
            for switch, value in ("allow_tf32", False), ("allow_tf32", True), ("fp32_precision", "ieee"), ("fp32_precision", "tf32"):
                torch.backends.cuda.matmul.allow_tf32 = value == "ieee"
                setattr(torch.backends.cuda.matmul, switch, value)
                gossip._torch._prepare_cuda(torch.nn.Linear(2, 1), training=True)
                print(torch.backends.cudnn.allow_tf32)
            """;
        Finished finished = Shell.Wait(Start(Script, "numpy", "torch"));
        finished.Out.ShouldBe("False\nTrue\nFalse\nTrue\n", finished.Error);
    }

    [Fact]
    public void A_script_gets_back_what_it_asked_for()
    {
        const string Script = """
            import gossip, numpy as np
            rows = np.random.default_rng(1).normal(size=(200, 3))
            keys = {"purpose": "paper", "graph": np.ones((4, 4)), "stop": {"error": 1e-20}}
            run = gossip.run({"problem": {"loss": "least-squares", "data": (rows, rows @ [1, 2, 3])}, **keys})
            assert run.nodes == 4 and run.edges == 6 and run.metrics["relative_squared_distance"][-1] <= 1e-20, run
            assert np.allclose(list(run.model.outputs[0].coefficients.values()), [1, 2, 3], atol=1e-8), run.model
            try:
                gossip.run("nowhere.yaml")
            except gossip.Error as error:
                print(error)
            """;
        Finished finished = Shell.Wait(Start(Script, "numpy"));
        finished.Code.ShouldBe(0, finished.Error);
        finished.Out.ShouldBe("nowhere.yaml: found no such file, expected an experiment file\n");
    }

    [Fact]
    public void Ctrl_C_ends_the_run_of_a_script_which_goes_on_later()
    {
        string problem = $"{{\"loss\": \"quadratic\", \"data\": \"{_shell["q.csv"]}\"}}";
        File.WriteAllText(_shell["q.csv"], "1,0\n1,2\n2,1\n");
        Process process = Start($"import gossip\ngossip.run({{\"name\": \"long\", \"problem\": {problem}, \"graph\": \"ring:3\", \"stop\": {{\"time\": 1e9}}}})", "numpy");
        Shell.Until(() => _shell.HasLines("runs/long/metrics.csv", 3) || process.HasExited, "the run does not begin");
        Shell.Signal(process, Interrupt);
        Finished finished = Shell.Wait(process);
        finished.Error.ShouldContain("KeyboardInterrupt");
        finished.Error.ShouldContain("resume with: gossip run --resume");
        double reached = JsonNode.Parse(_shell.Read("runs/long/summary.json"))!["time"]!.GetValue<double>();
        Finished more = Shell.Wait(Start($"import gossip\nprint(gossip.run(resume=\"runs/long\", set={{\"stop.time\": {reached + 10}}}).time)", "numpy"));
        more.Error.ShouldContain("stop.time"); // what a run goes on to is part of it
    }

    [FullFact]
    public void Ctrl_C_ends_a_script_with_processes_which_is_resumed_with_its_model()
    {
        const string Script = """
            import gossip, numpy, sys
            class Mean:
                mu = l = 1
                def __init__(self, node): self.centre = 1 + 2 * node
                def start(self): return numpy.zeros(2)
                def gradient(self, x, draw): return x - self.centre
                def measure(self, x): return ((x - self.centre) ** 2).sum() / 2
            gossip.serve(Mean)
            problem = {"loss": "process", "command": [sys.executable, __file__]}
            experiment = {"name": "long", "problem": problem, "graph": "path:2", "stop": {"time": 1e9}, "record": {"every": 1}}
            try:
                gossip.run(experiment, processes=2)
            except KeyboardInterrupt:
                reached = float(open("runs/long/metrics.csv").readlines()[-1].split(",")[0])
                run = gossip.run(resume="runs/long", processes=2, set={"stop.time": reached + 20})
                print(run.stop_reason, run.metrics["time"][0], run.time > reached, run.cluster.processes)
            """;
        Process process = Start(Script, "numpy");
        Shell.Until(() => _shell.HasLines("runs/long/metrics.csv", 20) || process.HasExited, "the run does not begin");
        Shell.Signal(process, Interrupt);
        Finished finished = Shell.Wait(process);
        finished.Out.ShouldEndWith("time 0.0 True 2\n", customMessage: finished.Error);
        finished.Error.ShouldMatch("node 1 resumes from its checkpoint after [1-9]");
        _shell.Read("runs/long/experiment.yaml").ShouldNotContain(_shell.Folder);
    }

    /// <summary>Keys of a terminal reach all its programs, and a run still needs its own to save and measure.</summary>
    [Fact]
    public void Ctrl_C_in_a_terminal_leaves_the_program_of_a_run_alive()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "groups of processes are made by setsid");
        using Process process = _shell.StartIn("exec setsid \"$@\"", "run", Repository.PathOf("examples/python/robust.yaml"), "--out", "out", "--set", "stop.time=1e9", "--set", $"problem.command=[{Python.With("numpy")}, robust.py]");
        Shell.Until(() => _shell.HasLines("out/metrics.csv", 3) || process.HasExited, "the run does not begin");
        using (Process kill = Process.Start("kill", ["-INT", "--", $"-{process.Id}"])) kill.WaitForExit();
        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(130, finished.Error);
        finished.Error.ShouldContain("resume with: gossip run --resume out");
    }

    /// <summary>What the script of the page about several processes prints, after some changes.</summary>
    private string Train((string Usual, string Here)[] changes, int code = 0)
    {
        string script = File.ReadAllText(Repository.PathOf("docs/how-to/use-python.md")).Split("```python\n").Single(part => part.Contains("processes=", StringComparison.Ordinal)).Split("```")[0];
        foreach ((string usual, string here) in changes)
        {
            script.ShouldContain(usual);
            script = script.Replace(usual, here, StringComparison.Ordinal);
        }
        Finished finished = Shell.Wait(Start(script, "numpy"));
        finished.Code.ShouldBe(code, finished.Error);
        File.Exists(_shell["runs/survey/convergence.svg"]).ShouldBeTrue();
        return code == 0 ? finished.Out : finished.Error;
    }

    private Process Start(string script, params string[] modules)
    {
        File.WriteAllText(_shell["script.py"], script);
        ProcessStartInfo start = new(Python.With(modules), ["script.py"])
        {
            WorkingDirectory = _shell.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["PYTHONPATH"] = Path.Combine(AppContext.BaseDirectory, "python"), ["GOSSIP_CACHE"] = _shell.Cache },
        };
        return ChildProcess.Start(start);
    }
}
