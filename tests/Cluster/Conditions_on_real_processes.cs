using System.Net;

namespace Gossip.Cluster.Tests;

/// <summary>A few cells of the suite of conditions, in real processes: an idle machine, a divergence, and code that throws.</summary>
public sealed class Conditions_on_real_processes : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    /// <summary>Load hides what this looks for, and makes it take minutes, so it needs a quiet machine.</summary>
    [Theory]
    [LongData("paper")]
    [LongData("certified")]
    public void The_quickstart_converges_in_about_the_units_of_its_simulation(string constants)
    {
        string quickstart = Path.Combine(Repository.Root, "examples", "quickstart.yaml");
        string[] method = ["--set", $"method.constants={constants}"];
        _lab.Start(["run", quickstart, "--out", "simulated", .. method]).Code().ShouldBe(0);
        Running run = _lab.Start(["cluster", quickstart, "--processes", "2", "--out", "real", .. method]);
        run.Code().ShouldBe(0, run.Said);
        ((string)_lab.Summary("real")["stop_reason"]!).ShouldBe("error", run.Said);
        ((double)_lab.Summary("real")["time"]!).ShouldBeLessThan(1.15 * (double)_lab.Summary("simulated")["time"]!);
    }

    [Fact]
    public async Task A_node_that_diverges_says_so_in_its_log_and_health_and_ends_with_code_1()
    {
        string[] tooSmall = ["--set", "problem.l=0.05", "--set", "problem.mu=0.01", "--set", "problem.l2=0.01"];
        Running node = _lab.Start(["node", "lab.yaml", "--nodes", "0-7", "--http", "127.0.0.1:0", .. tooSmall]);
        node.Tells("^diverged: the numbers of node [0-7] .*problem.l");
        (HttpStatusCode code, string body) = await node.Get("/health/ready");
        code.ShouldBe(HttpStatusCode.ServiceUnavailable);
        body.ShouldContain("diverged");
        node.Code().ShouldBe(1, node.Said);
        node.Tells("^error: diverged");
    }

    [FullFact]
    public void An_exception_in_one_process_of_four_ends_the_run_with_code_1_and_its_cause()
    {
        _lab.Write(
            "Faulty.cs",
            """
            using Gossip.Core;
            using Gossip.Methods.Federated;

            [Choice("faulty", "throws in its tenth step")]
            public sealed record Faulty : ServerOptimizer
            {
                private static int s_steps;

                protected override int Rows => 0;

                protected override void Step(double rate, ReadOnlySpan<double> displacement, Span<double> model, Span<double> rows)
                {
                    if (++s_steps == 10) throw new InvalidOperationException("a mistake of the plug-in");
                }
            }
            """
        );
        _lab.Write(
            "faulty.yaml",
            """
            problem: { loss: least-squares, data: shards, l2: 4 }
            method: { name: async-fedavg, server: faulty, local: { steps: 1, step-size: 0.01 } }
            stop: { time: 100 }
            """
        );
        Running run = _lab.Start("cluster", "faulty.yaml", "--plugin", "Faulty.cs", "--processes", "4", "--out", "out");
        run.Code().ShouldBe(1, run.Said);
        run.Tells("^error: .*InvalidOperationException: a mistake of the plug-in");
    }
}
