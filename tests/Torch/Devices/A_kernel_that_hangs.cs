using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;

namespace Gossip.Torch.Tests;

/// <summary>A real process with three nodes on three cards. A gradient takes 0.4 s, so neighbours wait 4 s for one that hangs.</summary>
public sealed class A_kernel_that_hangs : IDisposable
{
    private const string Yaml = """
        problem: { data: rows.csv, loss: least-squares, l2: 0.01, device: round-robin }
        graph: complete:3
        method: { name: dadao, constants: tuned }
        """;

    private readonly Lab _lab = new();
    private readonly Processes _processes;
    private readonly ConcurrentQueue<string?> _lines = new();

    public A_kernel_that_hangs()
    {
        _processes = new(_lab);
        _processes.Variables["STANDIN_DEVICES"] = "3";
        _processes.Variables["STANDIN_PRODUCT_MICROSECONDS"] = "200000";
        _processes.Variables["DOTNET_PROCESSOR_COUNT"] = "3";
    }

    private string Log => string.Join('\n', _lines);

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public void Gets_its_node_set_aside_until_it_ends()
    {
        HangAndHeal();
        Log.ShouldNotContain("one stream");
    }

    [FullFact]
    public void Does_so_even_if_it_holds_up_all_streams_of_its_card()
    {
        _processes.Variables["STANDIN_CROWDED"] = "1";
        HangAndHeal();
    }

    [LongFact]
    public void Does_so_with_a_libtorch_that_lacks_the_functions_for_streams()
    {
        StandIn.SkipIfMissing();
        _processes.Variables[StandIn.Variable] = StandInWithout("torch_get_cuda_stream_from_pool");
        HangAndHeal();
        Log.ShouldContain("this libtorch has no functions for streams, so cuda:0 keeps one stream");
    }

    private void HangAndHeal()
    {
        StandIn.SkipIfMissing();
        Paper.Write(_lab["run.yaml"], Yaml);
        using Process process = _processes.Start("node", "run.yaml", "--nodes=0-2", $"--port={Ports.Reserve()}");
        process.ErrorDataReceived += (_, line) => _lines.Enqueue(line.Data);
        process.BeginErrorReadLine();
        try
        {
            AwaitLine("3 of 3 nodes");
            AwaitGradients(9);

            SetHung(1 << 2);
            AwaitLine("node 2 is away: its gradient hangs");
            AwaitGradients(6);
            Log.ShouldNotContain("is back");

            SetHung(0);
            AwaitLine("node 2 is back");
            AwaitGradients(6);
            Log.ShouldNotContain("link");
            Log.ShouldNotMatch("node [01] is away");
        }
        finally
        {
            process.Kill();
            process.WaitForExit();
        }
    }

    private void AwaitLine(string words) => Await(() => Log.Contains(words, StringComparison.Ordinal));

    private void AwaitGradients(int count)
    {
        long goal = Products() + 2 * count;
        Await(() => Products() >= goal);

        long Products() => _processes.Counted[_processes.LastId].Products;
    }

    private void Await(Func<bool> holds)
    {
        for (Stopwatch waited = Stopwatch.StartNew(); !holds(); Thread.Sleep(50))
            waited.Elapsed.ShouldBeLessThan(Effort.Patience(12), Log);
    }

    private void SetHung(long devices)
    {
        using FileStream counters = new(_lab[$"counters/{_processes.LastId}"], FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        counters.Position = Marshal.OffsetOf<Counters>(nameof(Counters.Hung));
        counters.Write(BitConverter.GetBytes(devices));
    }

    /// <summary>A copy of the stand-in in which a function has another name.</summary>
    private string StandInWithout(string function)
    {
        string libraries = Directory.CreateDirectory(_lab["torch/lib"]).FullName;
        File.Copy(Path.Combine(StandIn.Folder, "build-version"), _lab["torch/build-version"]);
        foreach (string file in Directory.GetFiles(Path.Combine(StandIn.Folder, "lib")))
            File.CreateSymbolicLink(Path.Combine(libraries, Path.GetFileName(file)), file);
        string cuda = Path.Combine(libraries, "libtorch_cuda.so");
        string renamed = File.ReadAllText(cuda, Encoding.Latin1).Replace(function, function.ToUpperInvariant(), StringComparison.Ordinal);
        File.Delete(cuda);
        File.WriteAllText(cuda, renamed, Encoding.Latin1);
        return _lab["torch"];
    }
}
