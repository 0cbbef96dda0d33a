using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Gossip.Cluster.Tests;

/// <summary>The examples of docs/how-to/pool.md, as real processes.</summary>
public sealed class A_pool_of_peers : IDisposable
{
    /// <summary>Loads a model strictly, and prints its accuracy on the digits that the loop leaves for testing.</summary>
    private const string Judge = """
        import json, sys, numpy as np, torch
        module = torch.jit.load("examples/pool/module.pt")
        if sys.argv[1].endswith(".pt"):
            weights = torch.load(sys.argv[1])
        else:
            data = open(sys.argv[1], "rb").read()
            start = 8 + int.from_bytes(data[:8], "little")
            types = {"F32": "<f4", "I64": "<i8"}
            weights = {
                name: torch.tensor(np.frombuffer(data[start:][slice(*each["data_offsets"])], types[each["dtype"]]).reshape(each["shape"]))
                for name, each in json.loads(data[8:start]).items() if name != "__metadata__"
            }
        module.load_state_dict(weights, strict=True)
        assert weights["1.running_mean"].abs().max() > 0
        rows = torch.tensor(np.loadtxt("examples/data/digits.csv", delimiter=",", skiprows=1)[:300], dtype=torch.float32)
        print((module.eval()(rows[:, :-1]).argmax(1) == rows[:, -1]).double().mean().item())
        """;

    /// <summary>Its first argument is the width of the model, and its second the job's steps. The file "end" ends its loop.</summary>
    private const string Probe = """
        import os, sys, time, gossip, torch
        model = torch.nn.Sequential(torch.nn.Linear(2, int(sys.argv[1])), torch.nn.BatchNorm1d(int(sys.argv[1])))
        adam = torch.optim.Adam(model.parameters(), lr=float(os.environ.get("RATE", 0.01)))
        with gossip.join(model, adam, folder="pool") as peer:
            counts = [peer.steps, int(adam.state[model[0].weight].get("step", 0)), int(model[1].num_batches_tracked)]
            print("from", *counts, "at", adam.param_groups[0]["lr"], "over" if peer.is_over else "open", flush=True)
            while peer.steps < int(sys.argv[2]) and not os.path.exists("end"):
                model(torch.randn(8, 2)).square().sum().backward()
                adam.step()
                time.sleep(0.02)
        print("weights", [each.tolist() for each in model.state_dict().values()])
        """;

    /// <summary>Restores an optimizer's state under other settings, and then reads a pickle that would make a file.</summary>
    private const string Restart = """
        import os, pickle, torch
        from gossip._join import state, tensors
        from threading import Event
        def start(**settings):
            model = torch.nn.Linear(2, 1)
            adam = torch.optim.AdamW([{"params": model.parameters(), "running": 0}], **settings)
            return model, adam, state.State(tensors.Tensors(tensors.modules_of(model), [adam]), [adam])
        def restored(**settings):
            saved = Event()
            first.save("state", with_optimizers=True, done=saved.set)
            saved.wait()
            _, heir, own = start(**settings)
            own.restore(state.read("state"))
            return [*(heir.param_groups[0][key] for key in ("weight_decay", "betas", "running")), len(heir.state)]
        model, adam, first = start(weight_decay=0.1)
        model(torch.ones(2)).backward()
        adam.step()
        adam.param_groups[0]["running"] = 7
        print(restored(weight_decay=0.2, betas=(0.5, 0.6)))
        print(restored(amsgrad=True))
        class Code:
            def __reduce__(self):
                return open, ("ran", "w")
        code = pickle.dumps(Code())
        open("state", "wb").write(len(code).to_bytes(8, "little") + code)
        try:
            state.read("state")
        except ValueError:
            print(os.path.exists("ran"))
        """;

    /// <summary>Two machines that each begin alone at step 0 print their orders of the rows.</summary>
    private const string Sampler = """
        import gossip, torch
        for folder in "one", "other":
            torch.manual_seed(0)
            model = torch.nn.Linear(2, 1)
            with gossip.join(model, torch.optim.SGD(model.parameters(), 0.1), folder=folder) as peer:
                print(*peer.sampler(range(50)))
        """;

    private readonly Lab _lab = new();
    private readonly List<Running> _scripts = [];

    public A_pool_of_peers()
    {
        Directory.CreateSymbolicLink(Directory.CreateDirectory(_lab["examples"]).FullName + "/data", Repository.PathOf("examples/data"));
        Directory.CreateDirectory(_lab["examples/pool"]);
        foreach (string file in Directory.GetFiles(Repository.PathOf("examples/pool")).Where(file => !file.EndsWith(".pt")))
            File.Copy(file, _lab[$"examples/pool/{Path.GetFileName(file)}"]);
    }

    public void Dispose()
    {
        _scripts.ForEach(script => script.Dispose());
        _lab.Dispose();
    }

    [FullFact]
    public void Leaves_the_table_to_dealt_nodes_which_reach_the_loss_of_one_process()
    {
        Running pool = _lab.Start(CommandOf("node examples/pool/table.yaml"));
        Running alone = _lab.Start("run", "examples/pool/table.yaml", "--out", "alone");

        (pool.Code(), alone.Code()).ShouldBe((0, 0), pool.Said + alone.Said);
        _lab.Summary("runs/table")["loss"]!.GetValue<double>().ShouldBe(_lab.Summary("alone")["loss"]!.GetValue<double>(), 1e-9);
    }

    /// <summary>The manual's job may end before its first line of progress, so this one has no end.</summary>
    [FullFact]
    public void Trains_the_network_on_from_a_machine_that_is_replaced_and_refuses_a_stranger()
    {
        WriteModule();
        string[] command = [.. CommandOf("node examples/pool/network.yaml"), "--set", "stop.time=1e7"];
        Running first = _lab.Start([.. command, "--name", "a"]);
        first.Tells("^network: time [1-9]");
        first.Signal(Running.Terminate);
        first.Code().ShouldBe(130, first.Said);
        double stored = StoredTime(_lab["runs/network/checkpoints"]);

        Running heir = _lab.Start([.. command, "--name", "b"]);
        Running stranger = _lab.Start([.. command, "--set", "problem.batch=8"]);

        stranger.Code().ShouldBe(2, stranger.Said);
        stranger.Said.ShouldContain("problem.batch: found '8', expected '32', as in the pool's run");
        stored.ShouldBeGreaterThanOrEqualTo(1);
        Number(heir.Tells("^network: time").Split(' ')[2]).ShouldBeGreaterThanOrEqualTo(Math.Floor(stored));
    }

    [FullFact]
    public void Trains_the_network_on_machines_that_are_replaced_and_gives_a_late_one_the_result()
    {
        WriteModule();
        string[] shorter = Effort.Of<string[]>(["--set", "stop.time=600"], []);
        string[] command = [.. CommandOf("node examples/pool/network.yaml"), .. WithTestRows(), .. shorter];
        Running first = _lab.Start([.. command, "--name", "a", "--set", "cluster.checkpoint-every=0.1"]);
        Wait.Until(() => StoredTime(_lab["runs/network/checkpoints"]) >= 1 || first.HasEnded, 90, () => first.Said);
        first.Signal(Running.Terminate);
        first.Code().ShouldBe(130, first.Said);

        Running[] heirs = [_lab.Start([.. command, "--name", "b"]), _lab.Start([.. command, "--name", "c"])];

        Array.ForEach(heirs, heir => heir.Code(300).ShouldBe(0, heir.Said));
        ShouldHaveResult(_lab["runs/network"], batches: Effort.Of(2400, 8000));
        byte[] model = File.ReadAllBytes(_lab["runs/network/model.safetensors"]);
        Running late = _lab.Start(command);
        late.Code().ShouldBe(0, late.Said);
        late.Said.ShouldContain("this is a stored result");
        File.ReadAllBytes(_lab["runs/network/model.safetensors"]).ShouldBe(model);
    }

    [FullFact]
    public void Trains_the_loop_on_two_machines_and_tells_a_late_one_that_the_job_is_over()
    {
        if (!Effort.IsLong)
            _lab.Write("examples/pool/loop.py", File.ReadAllText(_lab["examples/pool/loop.py"]).Replace("STEPS = 8000", "STEPS = 2000"));
        string[] command = Commands().Single(line => line.StartsWith("python3 examples/pool/loop.py")).Split(' ')[1..];
        Running[] both = [Script(command), Script(command)];

        both.ShouldAllBe(machine => machine.Code(300) == 0, both[0].Said + both[1].Said);
        Running late = Script(command);

        late.Code().ShouldBe(0, late.Said);
        late.Out.First().ShouldBe("the job is over");
        both.Append(late).Select(AccuracyOf).Distinct().ShouldHaveSingleItem().ShouldBe(Judged("model.pt"), tolerance: 1e-4);
        AccuracyOf(late).ShouldBeGreaterThan(0.9);
    }

    [FullFact]
    public void Restores_the_optimizer_and_the_buffers_of_a_loop_and_refuses_another_model_alone()
    {
        _lab.Write("probe.py", Probe);
        Running first = Script("probe.py", "3", "1000000");
        Wait.Until(() => StoredTime(_lab["pool"]) > 0 || first.HasEnded, 90, () => first.Said);
        Running stranger = Script("probe.py", "4", "1000000");
        stranger.Code().ShouldBe(1, stranger.Said);
        stranger.Said.ShouldContain("pool: model: found different contents, expected the contents of the pool's run");
        first.HasEnded.ShouldBeFalse(first.Said);
        first.Signal(Running.Kill);
        first.Code();

        Running heir = Script("RATE=0.5", "probe.py", "3", "1000000");

        string[] words = heir.Prints("^from").Split(' ');
        Number(words[1]).ShouldBeGreaterThan(0);
        // The optimizer is copied some steps after the weights, and together with BatchNorm's count.
        (Number(words[2]) - Number(words[1])).ShouldBeInRange(0, 50);
        words[3..].ShouldBe([words[2], "at", "0.5", "open"]);
        _lab.Write("end", "");
        heir.Code().ShouldBe(0, heir.Said);
        Running late = Script("probe.py", "3", "0");
        late.Prints("^weights").ShouldBe(heir.Prints("^weights"));
        File.Delete(_lab["end"]);
        Running eager = Script("probe.py", "3", "1000000");
        eager.Code().ShouldBe(1, eager.Said);
        eager.Said.ShouldContain("folder: found a step in a job that is over");
    }

    [FullFact]
    public void Keeps_the_settings_of_a_restarted_script_and_runs_no_code_of_a_snapshot()
    {
        Running script = Script("-c", Restart);

        script.Code().ShouldBe(0, script.Said);
        script.Out.ShouldBe(["[0.2, (0.5, 0.6), 7, 2]", "[0.01, (0.9, 0.999), 0, 0]", "False"]);
    }

    [FullFact]
    public void Gives_machines_that_begin_alone_all_rows_in_orders_of_their_own()
    {
        Running script = Script("-c", Sampler);

        script.Code().ShouldBe(0, script.Said);
        script.Out.Distinct().Count().ShouldBe(2);
        foreach (string order in script.Out)
            order.Split(' ').Select(int.Parse).Order().ShouldBe(Enumerable.Range(0, 50));
    }

    [FullFact]
    public void Has_no_model_to_export_before_its_end()
    {
        WriteModule();
        int port = Ports.Reserve();
        string[] seeds = ["--seeds", $"127.0.0.1:{port}"];
        string[] endless = ["--set", "stop.time=1e7", "--port", $"{port}"];
        _lab.Start([.. CommandOf("node examples/pool/network.yaml"), .. endless, .. seeds]).Tells("^network: time");

        Running export = _lab.Start(["export", .. seeds, "--out", "early"]);

        export.Code().ShouldBe(1, export.Said);
        export.Said.ShouldContain("peers have a common model only at their end");
    }

    [LongFact]
    public void Of_a_network_goes_on_from_a_bucket_after_all_machines_are_killed() => ShouldGoOnFromBucket("network");

    [LongFact]
    public void Of_loops_goes_on_from_a_bucket_after_all_machines_are_killed() => ShouldGoOnFromBucket("loop");

    /// <summary>Each machine has its own <c>rclone mount</c> of one S3 server.</summary>
    private void ShouldGoOnFromBucket(string way)
    {
        Assert.SkipWhen(Bucket.Missing() is not null, Bucket.Missing() ?? "");
        WriteModule();
        string[] rows = WithTestRows();
        // The loop goes on until all its machines have come.
        string loop = File.ReadAllText(_lab["examples/pool/loop.py"]);
        _lab.Write(
            "examples/pool/loop.py",
            $"import os, time\n{loop.Replace("scheduler.step()", "scheduler.step(); time.sleep(0.05 * os.path.exists('slow'))")}"
        );
        _lab.Write("slow", "");
        using Bucket bucket = new();
        string kept = Path.Combine(bucket.Objects, way == "loop" ? "job" : "job/checkpoints");
        Running[] first = StartTogether("a", "b", "c");
        double joined = StoredTime(kept);
        Wait.Until(() => StoredTime(kept) > joined, 60, () => $"nothing is uploaded\n{first[0].Said}");

        Array.ForEach(first, machine => machine.Signal(Running.Kill));
        bucket.KillMounts();
        first.ShouldAllBe(machine => machine.Code(30) == 128 + Running.Kill);
        double stored = StoredTime(kept);
        Running[] second = StartTogether("d", "e", "f");
        File.Delete(_lab["slow"]);

        foreach (Running machine in second)
            machine.Code(600).ShouldBe(0, machine.Said);
        string began = way == "loop" ? second[0].Prints("^training from").Split(' ')[^1] : second[0].Tells("^network: time").Split(' ')[2];
        Number(began).ShouldBeGreaterThanOrEqualTo(Math.Floor(stored));
        Directory.GetFiles(kept, "*-result.gossip-snapshot").ShouldNotBeEmpty();
        if (way == "loop")
            second.Select(AccuracyOf).Distinct().ShouldHaveSingleItem().ShouldBe(Judged("model.pt"), tolerance: 1e-4);
        else
            ShouldHaveResult(Path.Combine(bucket.Objects, "job"), batches: 20_000);

        // A mount keeps its first listing for minutes, so the others come once the server has the address of the first.
        Running[] StartTogether(params string[] names)
        {
            string[] earlier = Addresses();
            Running oldest = Start(names[0]);
            Wait.Until(() => Addresses().Except(earlier).Any() || oldest.HasEnded, 90, () => $"no address is uploaded\n{oldest.Said}");
            Running[] all = [oldest, .. names[1..].Select(Start)];
            Array.ForEach(all[1..], machine => machine.Tells("took the model of|there are 3 peers", 180));
            return all;
        }

        string[] Addresses() => Directory.Exists(kept) ? Directory.GetFiles(kept, "*.gossip-address") : [];

        Running Start(string name)
        {
            string job = $"{bucket.Mount(name, [])}/job";
            return way == "loop"
                ? Script("examples/pool/loop.py", job)
                : _lab.Start(["node", "examples/pool/network.yaml", "--nodes", "any", "--out", job, "--set", "stop.time=5000", .. rows]);
        }
    }

    private static IEnumerable<string> Commands() =>
        File.ReadLines(Repository.PathOf("docs/how-to/pool.md")).Select(line => line.Split("  #")[0].Trim());

    private static string[] CommandOf(string start) => Commands().Single(line => line.StartsWith($"./gossip {start}")).Split(' ')[1..];

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static double AccuracyOf(Running loop) => Number(loop.Prints("^test accuracy").Split(' ')[2]);

    /// <summary>The time of the furthest snapshot in a folder.</summary>
    private static double StoredTime(string folder) =>
        (Directory.Exists(folder) ? Directory.GetFiles(folder, "*.gossip-snapshot") : [])
            .Select(file => Number(Regex.Match(Path.GetFileName(file), @"(?<=-time)[\d.]+").Value))
            .DefaultIfEmpty()
            .Max();

    /// <summary>The changes by which the network is tested on the digits of the <see cref="Judge"/>, and trained on the others.</summary>
    private string[] WithTestRows()
    {
        string[] lines = File.ReadAllLines(_lab["examples/data/digits.csv"]);
        File.WriteAllLines(_lab["test.csv"], lines[..301]);
        File.WriteAllLines(_lab["train.csv"], [lines[0], .. lines[301..]]);
        return ["--set", $"problem.data={_lab["train.csv"]}", "--set", $"problem.test={_lab["test.csv"]}"];
    }

    private void ShouldHaveResult(string folder, int batches)
    {
        JsonNode summary = JsonNode.Parse(File.ReadAllText($"{folder}/summary.json"))!;
        // Steps that have begun at the end are finished, and a short job has as many of them as a long one.
        summary["gradients"]!.GetValue<double>().ShouldBeInRange(batches, batches + 0.02 * Math.Max(batches, 8000));
        double accuracy = Judged($"{folder}/model.safetensors");
        summary["test_accuracy"]!.GetValue<double>().ShouldBe(accuracy, tolerance: 1e-9);
        accuracy.ShouldBeGreaterThan(0.9);
    }

    private void WriteModule()
    {
        Running writer = Script(Commands().Single(line => line.StartsWith("python3 examples/pool/network.py")).Split(' ')[1..]);
        writer.Code().ShouldBe(0, writer.Said);
    }

    private double Judged(string model)
    {
        if (!File.Exists(_lab["examples/pool/module.pt"]))
            WriteModule();
        Running judge = Script("-c", Judge, model);
        judge.Code().ShouldBe(0, judge.Said);
        return Number(judge.Out.Single());
    }

    /// <summary>Starts Python with PyTorch and the package. Words such as RATE=1 at the beginning are variables.</summary>
    private Running Script(params string[] words)
    {
        string[] own = [.. words.TakeWhile(word => Regex.IsMatch(word, "^[A-Z]+="))];
        string[] variables = [$"PYTHONPATH={Path.Combine(AppContext.BaseDirectory, "python")}", "OMP_NUM_THREADS=1", .. own];
        _scripts.Add(Running.Of(["env", "-C", _lab.Folder, .. variables, Python.With("torch"), .. words[own.Length..]]));
        return _scripts[^1];
    }
}
