using System.Text.RegularExpressions;

namespace Gossip.Torch.Tests;

/// <summary>Real processes on the stand-in, each of which leaves its counters.</summary>
public sealed partial class Each_process_owns_one_device : IDisposable
{
    private const string Network = "problem: { data: rows.csv, loss: torch, model: mlp, hidden: [32], batch: 8, device: round-robin }";
    private const string Linear = "problem: { data: rows.csv, loss: softmax, l2: 1, device: round-robin }";

    private const string Model = """
        import standin, gossip, numpy, torch
        rows = torch.from_numpy(numpy.loadtxt("rows.csv", delimiter=",", dtype="float32"))
        loader = torch.utils.data.DataLoader(torch.utils.data.TensorDataset(rows[:, :64], rows[:, 64].long()), batch_size=8)
        torch.manual_seed(1)
        module = torch.nn.Sequential(torch.nn.Linear(64, 32), torch.nn.Tanh(), torch.nn.Linear(32, 3))
        gossip.serve(gossip.from_torch(module, torch.nn.CrossEntropyLoss(), loader, lambda x: torch.optim.SGD(x, lr=0.1), together=1))
        """;

    private const string Loop = """
        import standin, gossip, time, torch
        model = torch.nn.ParameterList([torch.ones(65536, device="cuda:0")])
        optimizer = torch.optim.SGD(model.parameters(), 0.01, foreach=False)
        with gossip.join(model, optimizer, lead=float("inf")) as peer:
            waits = standin.Stream.waits
            for _ in range(300):
                model[0].grad = model[0].detach() - 2 * peer.index
                optimizer.step()
                time.sleep(0.01)
            assert standin.Stream.waits == waits and peer.every < 300
        print("mean", model[0].sum().item())
        """;

    private readonly Lab _lab = new();
    private readonly Processes _processes;

    public Each_process_owns_one_device() => _processes = new(_lab);

    private static string Python => Repository.PathOf("tests/EndToEnd/obj/python/bin/python3");

    public void Dispose() => _lab.Dispose();

    [FullTheory]
    [InlineData($"{Linear}\ngraph: ring:4\nstop: {{ time: 20 }}")]
    [InlineData($"{Linear}\ngraph: ring:4\nmethod: newton")]
    [InlineData(
        $"{Network}\nclients: {{ count: 4 }}\nmethod: {{ name: fedavg, local: {{ steps: 3, step-size: 0.1 }} }}\nstop: {{ time: 5 }}"
    )]
    [LongData($"{Network}\ngraph: ring:4\nmethod: {{ name: ad-psgd, step-size: 0.1 }}\nstop: {{ time: 20 }}")]
    [InlineData($"{Network}\ngraph: ring:4\nmethod: {{ name: peers, step-size: 0.01 }}\nstop: {{ time: 20 }}")]
    public void In_a_cluster_whose_launcher_has_none(string yaml)
    {
        string told = Run(yaml, "cluster", "--processes", "2");
        Dictionary<int, Counters> counted = _processes.Counted;
        int[] ids = [.. Started().Matches(told).Select(line => int.Parse(line.Groups[1].Value, null))];
        ids.Select(id => counted[id].Touched).ShouldBe(["0", "1"]);
        counted.GetValueOrDefault(_processes.LastId).Touched.ShouldBe("");
    }

    [FullFact]
    public void And_searches_for_the_launcher_as_one_process_would()
    {
        const string Yaml =
            $"{Network}\ngraph: complete:2\nstop: {{ time: 30 }}\nrecord: {{ measures: [gradient-norm], one-process: false }}";
        Run(Yaml, "run");
        (string[] alone, string stored) = (File.ReadAllLines(_lab["out/metrics.csv"]), StepSize());
        long operators = _processes.Counted.Values.Sum(process => process.TouchedFirst + process.TouchedSecond);

        Run(Yaml, "cluster", "--processes", "2", "--set", "runtime.time=virtual");

        StepSize().ShouldBe(stored);
        File.ReadAllLines(_lab["out/metrics.csv"]).Zip(alone).Skip(1).ToList().ForEach(ShouldBeAlike);
        _processes.Counted[_processes.LastId].Touched.ShouldBe("");
        // The cluster has made the trials and the steps on the devices again, but not the measurements.
        _processes.Counted.Values.Sum(process => process.TouchedFirst + process.TouchedSecond).ShouldBeGreaterThan(19 * operators / 10);

        string StepSize() => File.ReadLines(_lab["out/experiment.yaml"]).First(line => line.Contains("step-size"));

        static void ShouldBeAlike((string Found, string Expected) rows) => Numbers(rows.Found).ShouldBe(Numbers(rows.Expected), 1e-4);

        static double[] Numbers(string row) => [.. row.Split(',').Select(cell => cell.Length == 0 ? 0 : double.Parse(cell, null))];
    }

    /// <summary>The stand-in has the CPU's kernels, and many more calls for these few rows.</summary>
    [FullTheory]
    [InlineData("run")]
    [InlineData("cluster", "--processes", "2")]
    public void Unless_auto_finds_the_CPU_faster_which_the_stored_experiment_then_names(string command, params string[] options)
    {
        const string Yaml = "problem: { data: rows.csv, loss: softmax, l2: 1, batch: 2, device: auto }\ngraph: ring:4\nstop: { time: 5 }";
        Run(Yaml, command, options).ShouldContain("problem.device: auto computes on the CPU: a gradient takes ");
        File.ReadAllText(_lab["out/experiment.yaml"]).ShouldContain("device: cpu");
        if (command == "run")
            _processes.Gossip("replay", "out").Code.ShouldBe(0);
    }

    [FullTheory]
    [InlineData("CUDA error: CUDA-capable device(s) is/are busy or unavailable", 1, "cuda:0 is busy: another process holds it")]
    [InlineData("CUDA error: CUBLAS_STATUS_ALLOC_FAILED when calling `cublasCreate(handle)`", 1, "cuda:0 is out of memory")]
    [InlineData("CUDA error: no kernel image is available for execution on the device", 2, "the one for CUDA 12.6")]
    public void Whose_faults_get_their_cure_and_code_1_if_they_may_pass(string error, int code, string line)
    {
        StandIn.SkipIfMissing();
        _processes.Variables["STANDIN_ERROR"] = error;
        foreach (
            (string problem, string[] command) in ((string, string[])[])[(Network, ["run"]), (Linear, ["cluster", "--processes", "1"])]
        )
        {
            File.WriteAllText(_lab["experiment.yaml"], $"{problem}\ngraph: ring:4\nstop: {{ time: 5 }}");
            (int found, _, string said) = _processes.Gossip([.. command, "experiment.yaml", "--out", "out"]);
            found.ShouldBe(code, said);
            said.TrimEnd().Split('\n')[^1].ShouldContain(line);
        }
    }

    [FullTheory]
    [InlineData("error: 1e-6")]
    [InlineData("gradient-norm: 1e-6")]
    public void Whose_zeros_are_no_proof_of_the_optimum_at_a_site(string goal)
    {
        (_processes.Variables["STANDIN_ZEROS"], _processes.Variables["GOSSIP_TRUST_DEVICE"]) = ("1", "1");
        Run($"{Linear}\ngraph: complete:2\nstop: {{ time: 2, {goal} }}", "node", "--nodes", "0-1", "--port", "0");
        ((string?)System.Text.Json.Nodes.JsonNode.Parse(File.ReadAllText(_lab["out/summary.json"]))!["stop_reason"]).ShouldBe("time");
    }

    /// <summary>A thread that is still in a gradient would crash the process, since libtorch makes some of its objects at their first use.</summary>
    [FullFact]
    public void And_ends_without_destroying_the_objects_of_libtorch()
    {
        Run($"{Network}\ngraph: ring:4\nmethod: {{ name: ad-psgd, step-size: 0.1 }}\nstop: {{ time: 5 }}", "run");
        Counters process = _processes.Counted.Values.ShouldHaveSingleItem();
        process.PeakFirst.ShouldBePositive();
        process.Destroyed.ShouldBe(0);
    }

    [FullFact]
    public void And_copies_a_network_for_exchanges_and_not_for_steps()
    {
        _processes.Variables["STANDIN_LARGE"] = $"{sizeof(float) * (65 * 32 + 33 * 3)}";
        const string Yaml = $"{Network}\ngraph: ring:4\nmethod: {{ name: ad-psgd, step-size: 0.1 }}\nedge-rates: {{ local-steps: 8 }}";
        // Each measurement downloads the models too, and a launcher would ask for them several times a second.
        Run($"{Yaml}\nstop: {{ time: 300 }}\nrecord: {{ every: 100 }}", "node", "--nodes", "0-3", "--port", "0");
        using System.Text.Json.JsonDocument summary = System.Text.Json.JsonDocument.Parse(File.ReadAllText(_lab["out/summary.json"]));
        _processes.Counted.Values.ShouldHaveSingleItem().Touched.ShouldBe("0 1");
        (3 * _processes.Counted.Values.Sum(process => process.Downloads)).ShouldBeLessThan(
            summary.RootElement.GetProperty("gradients").GetInt64()
        );
        summary.RootElement.GetProperty("loss").GetDouble().ShouldBeLessThan(0.3);
    }

    [FullFact]
    public void Also_in_a_loop_that_joins_whose_copies_are_pinned_and_do_not_block()
    {
        GivePythonTheStandIn();
        File.WriteAllText(_lab["loop.py"], Loop);

        (int code, string output, string error) = _processes.Gossip("launch", "--processes", "2", Python, "loop.py");

        code.ShouldBe(0, error);
        output.Split('\n').Where(line => line.Contains("] mean")).Select(line => line[5..]).Distinct().ShouldHaveSingleItem();
        Counters[] used = [.. _processes.Counted.Values.Where(process => process.Touched != "")];
        used.Length.ShouldBe(2);
        used.ShouldAllBe(process => process.Downloads > 16 && process.Uploads > 8 && process.Blocking == 0);
    }

    [FullFact]
    public void Also_in_Python_which_refuses_a_device_that_returns_zeros_unless_it_is_trusted()
    {
        GivePythonTheStandIn();
        File.WriteAllText(_lab["model.py"], Model);
        string yaml = $$"""
            problem: { loss: process, command: ['{{Python}}', model.py], devices: 'cuda:0' }
            clients: { count: 1 }
            method: { name: fedavg, local: { steps: 1, optimizer: program } }
            stop: { time: 1 }
            """;
        (_processes.Variables["STANDIN_ZEROS"], _processes.Variables["GOSSIP_TRUST_DEVICE"]) = ("1", "1");
        Run(yaml, "run").ShouldContain("runs only because of GOSSIP_TRUST_DEVICE");

        _processes.Variables["GOSSIP_TRUST_DEVICE"] = null;
        (int code, _, string said) = _processes.Gossip("run", "experiment.yaml", "--out", "refused");
        code.ShouldBe(1, said);
        said.ShouldContain("cuda:0 computes another gradient than the host");
    }

    [FullFact]
    public void Also_in_Python_which_copies_once_a_round_and_finds_the_loss_of_the_CPU()
    {
        GivePythonTheStandIn();
        _processes.Variables["STANDIN_LARGE"] = $"{sizeof(float) * (65 * 32 + 33 * 3)}";
        File.WriteAllText(_lab["model.py"], Model);
        string yaml = $$"""
            problem: { loss: process, command: ['{{Python}}', model.py], devices: auto }
            clients: { count: 2 }
            method: { name: fedavg, local: { steps: 20, optimizer: program } }
            stop: { time: 4 }
            """;

        Run(yaml, "cluster", "--processes", "2");
        Counters[] used = [.. _processes.Counted.Values.Where(process => process.Touched != "").OrderBy(process => process.Touched)];
        // The launcher's own copy stays on the CPU.
        used.Select(process => (process.Touched, process.Tf32, process.Deterministic)).Distinct().ShouldBe([("0", 0, 1), ("1", 0, 1)]);

        // Only in virtual time do the counts not follow the machine's pace. Ten times the steps make no further copy.
        (long Downloads, long Uploads) few = Copies(steps: 2);
        few.Downloads.ShouldBeGreaterThanOrEqualTo(8);
        Copies(steps: 20).ShouldBe(few);
        double onDevice = Loss();
        Run(yaml, "run", "--set", "problem.devices=cpu");
        onDevice.ShouldBe(Loss(), 1e-6);

        (long, long) Copies(int steps)
        {
            int[] earlier = [.. _processes.Counted.Keys];
            Run(yaml, "run", "--set", "problem.devices=cuda:1", "--set", $"method.local.steps={steps}", "--set", "record.every=4");
            Counters[] later = [.. _processes.Counted.ExceptBy(earlier, process => process.Key).Select(process => process.Value)];
            return (later.Sum(process => process.Downloads), later.Sum(process => process.Uploads));
        }

        double Loss() => (double)System.Text.Json.Nodes.JsonNode.Parse(File.ReadAllText(_lab["out/summary.json"]))!["loss"]!;
    }

    [GeneratedRegex(@"p\d: process (\d+) with")]
    private static partial Regex Started();

    private void GivePythonTheStandIn()
    {
        string folder = Repository.PathOf("tests/Torch/obj/standin/python");
        Assert.SkipUnless(File.Exists(Path.Combine(folder, "standin.py")), "no stand-in for PyTorch: .ci/run builds it");
        (_processes.Variables["PYTHONPATH"], _processes.Variables["CUDA_VISIBLE_DEVICES"]) = (folder, "0,1");
    }

    private string Run(string yaml, string command, params string[] options)
    {
        StandIn.SkipIfMissing();
        File.WriteAllText(_lab["experiment.yaml"], yaml);
        if (Directory.Exists(_lab["out"]))
            Directory.Delete(_lab["out"], recursive: true);
        (int code, string output, string error) = _processes.Gossip([command, "experiment.yaml", "--out", "out", .. options]);
        code.ShouldBe(0, error);
        return output + error;
    }
}
