using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

namespace Gossip.Torch.Tests;

/// <summary>The real libtorch for CUDA, over a runtime that computes nothing. That shows its kernels, its memory and its errors.</summary>
public sealed class On_the_hollow_runtime : IDisposable
{
    private const string Mlp = "problem: { data: rows.csv, loss: torch, model: mlp, device: cuda }";
    private const string Peers = "graph: complete:2\nmethod: peers\nstop: { time: 2 }";

    private const string Modules = """
        import numpy, torch
        from torch import nn

        class Attention(nn.Linear):
            def forward(self, x):
                q = x.view(-1, 1, 1024, 1) * self.weight[0]
                return nn.functional.scaled_dot_product_attention(q, q, q).mean((1, 2))[:, :2]

        class Pooled(nn.Linear):
            def forward(self, x):
                return nn.functional.adaptive_avg_pool2d(x.view(-1, 1, 32, 32) * self.weight[0], (2, 3))[:, 0, :, 0]

        class Recurrent(nn.Module):
            def __init__(self):
                super().__init__()
                self.lstm = nn.LSTM(32, 2, batch_first=True)

            def forward(self, x):
                return self.lstm(x.view(-1, 32, 32))[0][:, -1]

        for name, module in {"attention": Attention(32, 1), "pooled": Pooled(32, 1), "lstm": Recurrent()}.items():
            torch.jit.script(module).save(f"{name}.pt")
        numpy.save("long.npy", numpy.column_stack([numpy.random.default_rng(0).random((8, 1024)), numpy.arange(8) % 2]))
        """;

    private static readonly string s_folder = Repository.PathOf("tests/Torch/hollow");
    private static readonly string s_python = Repository.PathOf("tests/Torch/obj/hollow/conda/bin/python");
    private static readonly string s_gossip = Path.Combine(AppContext.BaseDirectory, "gossip");
    private static readonly Lazy<(int Code, string Said)> s_build = new(() => Run(new(Path.Combine(s_folder, "build.sh"))));

    private readonly Lab _lab = new();
    private readonly Dictionary<string, string> _variables = [];

    public void Dispose() => _lab.Dispose();

    [LongFact]
    public void A_card_that_returns_zeros_is_refused()
    {
        _variables["GOSSIP_TRUST_DEVICE"] = "0";
        Train("problem: { data: rows.csv, loss: softmax, l2: 1, device: cuda }\ngraph: ring:4\nstop: { time: 5 }", code: 1)
            .ShouldContain("cuda:0 computes another gradient than the host");
    }

    [LongFact]
    public void Each_common_fault_gets_its_cure()
    {
        (string Fault, int Code, string Words)[] faults =
        [
            ("old-driver", 2, "the driver, for CUDA 11.8, is too old"),
            ("old-card", 2, "need the one for CUDA 12.6"),
            ("busy", 1, "cuda:0 is busy"),
            ("full-for-cublas", 1, "cuda:0 is out of memory"),
        ];
        foreach ((string fault, int code, string words) in faults)
        {
            _variables["HOLLOW_FAULT"] = fault;
            Train($"{Mlp}\n{Peers}", code).ShouldContain(words);
        }
    }

    [LongFact]
    public void Attention_is_repeatable_or_a_note_says_that_it_is_not()
    {
        WriteModules();
        AttentionParts("deterministic: false").ShouldBeGreaterThan(1);
        AttentionParts("deterministic: true").ShouldBe(1);
        Train(OfModule("module: pooled.pt")).ShouldContain("cuda:0 has no repeatable kernel for adaptive_avg_pool2d_backward");

        long AttentionParts(string key)
        {
            _variables["HOLLOW_COUNTS"] = Directory.CreateDirectory(_lab[key[^5..]]).FullName;
            Train(OfModule($"module: attention.pt, {key}"));
            return Directory.GetFiles(_variables["HOLLOW_COUNTS"]).Max(file => MemoryMarshal.Cast<byte, long>(File.ReadAllBytes(file))[2]);
        }
    }

    [LongFact]
    public void The_rows_of_a_node_have_a_stream_of_their_own()
    {
        _variables["HOLLOW_COUNTS"] = Directory.CreateDirectory(_lab["counts"]).FullName;
        const string Problem = "problem: { data: rows.csv, loss: softmax, l2: 1, device: cuda }";
        Paper.Write(_lab["run.yaml"], $"{Problem}\ngraph: complete:2\nstop: {{ time: 20 }}");

        OnHollow(0, s_gossip, "node", "run.yaml", "--nodes=0-1", $"--port={Ports.Reserve()}", "--out=out").ShouldNotContain("one stream");

        long[] counts = [.. MemoryMarshal.Cast<byte, long>(Directory.GetFiles(_lab["counts"]).Select(File.ReadAllBytes).MaxBy(Launches))];
        counts[3].ShouldBeInRange(100, counts[0] - 100);

        static long Launches(byte[] file) => BitConverter.ToInt64(file);
    }

    [LongFact]
    public void A_precision_that_the_host_lacks_is_left_to_the_card()
    {
        WriteModules();
        _variables["ONEDNN_MAX_CPU_ISA"] = "AVX2";
        Train(OfModule("module: lstm.pt, mixed-precision: bfloat16"));
    }

    [LongFact]
    public void Auto_takes_the_card_for_a_large_network_and_stores_its_name()
    {
        Train($"problem: {{ data: rows.csv, loss: torch, model: resnet18, batch: 64, device: auto }}\n{Peers}")
            .ShouldContain("problem.device: auto computes on cuda:0: a gradient takes");
        File.ReadAllText(_lab["out/experiment.yaml"]).ShouldMatch("device: ['\"]?cuda:0");
    }

    [LongFact]
    public void Memory_follows_the_batch_and_a_sparse_gradient_takes_few_launches()
    {
        BuildRuntime();
        (int code, string said) = Run(new(s_python, [Repository.PathOf("benchmarks/hollow.py"), s_gossip, "memory", "sparse"]));
        code.ShouldBe(0, said);
        Numbers(@"ratio ([\d.]+)").ShouldAllBe(ratio => ratio <= 1.5, said);
        Numbers(@"rows: (\d+)").ShouldAllBe(launches => launches <= 20, said);

        double[] Numbers(string pattern)
        {
            double[] found =
            [
                .. Regex.Matches(said, pattern).Select(each => double.Parse(each.Groups[1].Value, CultureInfo.InvariantCulture)),
            ];
            found.Length.ShouldBe(2, said);
            return found;
        }
    }

    private static string OfModule(string keys) => $"problem: {{ data: long.npy, loss: torch, batch: 2, device: cuda, {keys} }}\n{Peers}";

    private static void BuildRuntime()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && RuntimeInformation.OSArchitecture == Architecture.X64, "it is for linux-x64");
        foreach (string tool in (string[])["micromamba", "g++"])
            Assert.SkipUnless(Run(new("sh", ["-c", $"command -v {tool}"])).Code == 0, $"no {tool} here");
        s_build.Value.Code.ShouldBe(0, s_build.Value.Said);
    }

    private static (int Code, string Said) Run(ProcessStartInfo start)
    {
        (start.RedirectStandardOutput, start.RedirectStandardError) = (true, true);
        using Process process = Process.Start(start)!;
        Task<string> error = process.StandardError.ReadToEndAsync();
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output + error.GetAwaiter().GetResult());
    }

    private void WriteModules()
    {
        File.WriteAllText(_lab["modules.py"], Modules);
        OnHollow(0, s_python, "modules.py");
    }

    private string Train(string yaml, int code = 0)
    {
        Paper.Write(_lab["run.yaml"], yaml);
        return OnHollow(code, s_gossip, "run", "run.yaml", "--out", "out");
    }

    private string OnHollow(int code, params string[] command)
    {
        BuildRuntime();
        ProcessStartInfo start = new(Path.Combine(s_folder, "run.sh"), command) { WorkingDirectory = _lab.Folder };
        foreach ((string name, string value) in _variables)
            start.Environment[name] = value;
        (int found, string said) = Run(start);
        found.ShouldBe(code, said);
        return said;
    }
}
