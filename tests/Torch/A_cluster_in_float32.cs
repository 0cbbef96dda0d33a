using System.Diagnostics;

namespace Gossip.Torch.Tests;

/// <summary>Real processes whose goal lies below the rounding floor, and which have no other end.</summary>
public sealed class A_cluster_in_float32 : IDisposable
{
    private const string Yaml = """
        problem: { data: rows.csv, loss: softmax, l2: 2, dtype: float32 }
        graph: complete:2
        stop: { error: 1e-30 }
        """;

    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullTheory]
    [InlineData("cluster", "--processes=2", "the error")]
    [InlineData("node", "--nodes=0-1 --port=24871", "the bound on the error")]
    public void Ends_at_its_floor(string command, string options, string measure)
    {
        Paper.Write(_lab["run.yaml"], Yaml);

        (int code, string output, string error) = new Processes(_lab).Gossip([command, "run.yaml", "--out=out", .. options.Split(' ')]);

        code.ShouldBe(0, error);
        (output + error).ShouldContain($"{measure} has levelled off at");
        File.ReadAllText(_lab["out/summary.json"]).ShouldContain("\"stalled\"");
        File.Exists(_lab["out/model.json"]).ShouldBeTrue();
    }

    /// <summary>With codes, only the process with a device rounds. Both must still take part in the same sums.</summary>
    [FullFact]
    public async Task Ends_there_if_only_one_process_has_a_device()
    {
        StandIn.SkipIfMissing();
        Paper.Write(_lab["run.yaml"], $"{Yaml}\nexchange: {{ bits: 8 }}".Replace("l2: 2", "l2: 20", StringComparison.Ordinal));
        int port = Ports.Reserve();
        Processes processes = new(_lab);
        using Process first = processes.Start("node", "run.yaml", "--nodes=0", $"--port={port}", "--out=out-0", "--device=cuda:0");
        Task<string> said = first.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        try
        {
            (int code, string output, string error) = processes.Gossip(
                "node",
                "run.yaml",
                "--nodes=1",
                $"--seeds=127.0.0.1:{port}",
                "--out=out-1"
            );

            code.ShouldBe(0, error);
            (output + error).ShouldContain("has levelled off at");
            await first.WaitForExitAsync(TestContext.Current.CancellationToken);
            first.ExitCode.ShouldBe(0, await said);
        }
        finally
        {
            first.Kill();
        }
    }
}
