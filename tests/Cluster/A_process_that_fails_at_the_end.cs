using System.Collections.Concurrent;
using Gossip.Cli.Commands;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Hosting.Launch;

namespace Gossip.Cluster.Tests;

/// <summary>The launcher has stopped following the run when these processes end.</summary>
public sealed class A_process_that_fails_at_the_end : IDisposable
{
    private readonly Lab _lab = new();

    public A_process_that_fails_at_the_end() => Assert.SkipWhen(OperatingSystem.IsWindows(), "there is no sh");

    public void Dispose() => _lab.Dispose();

    /// <summary>A shell around each process waits until the launcher closes its input. That of p1 then ends with code 3.</summary>
    [Theory]
    [InlineData("dadao")]
    [LongData("newton")]
    public void Counts_as_died(string method)
    {
        const string Wrapper = """
            "$@"; cat >/dev/null
            case "$*" in *"--name p1 "*) echo 'error: the disk is gone' >&2; exit 3 ;; esac
            """;
        string yaml = $"problem: {{ loss: least-squares, data: shards, l2: 4 }}\ngraph: complete:8\nmethod: {method}\nstop: {{ time: 20 }}";
        Experiment experiment = Experiment.Parse(Paper.Of(yaml), _lab["run.yaml"], ["runtime={ kind: cluster, time: real, processes: 2 }"]);
        ConcurrentQueue<string> told = [];
        ClusterLaunch launch = new() { Command = ["sh", "-c", Wrapper, "sh", .. Execution.OwnCommand()], Told = told.Enqueue };

        ClusterFacts facts = Runner.Run(experiment, new() { Folder = _lab["out"], Cluster = launch }).Summary.Cluster!;

        (facts.ProcessesAlive, facts.Deaths, facts.Left).ShouldBe((1, 1, 0), string.Join('\n', told));
        told.ShouldContain(line => line.EndsWith("ended with code 3 at the end of the run: the disk is gone", StringComparison.Ordinal));
    }

    /// <summary>Neither process ends when it is told to, so both are killed. Only p1 has failed before.</summary>
    [Fact]
    public async Task Counts_as_died_if_it_must_be_killed_but_a_slow_one_does_not()
    {
        const string Slow = """
            echo '{"address":"127.0.0.1:1","endpoint":"127.0.0.1:2"}'
            [ "$3" = p0 ] || echo 'error: no memory' >&2
            exec sleep 3600
            """;
        TaskCompletionSource failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        ClusterLaunch launch = new()
        {
            Command = ["sh", "-c", Slow],
            Told = line => _ = line == "p1: error: no memory" && failed.TrySetResult(),
        };
        await using ProcessSupervisor supervisor = new(
            launch,
            "run.yaml",
            null,
            null,
            new Dictionary<string, string>(),
            [
                [0],
                [1],
            ]
        );
        await supervisor.Start(TestContext.Current.CancellationToken);
        await failed.Task.WaitAsync(TestContext.Current.CancellationToken);
        await supervisor.Leave(TimeSpan.Zero);
        supervisor.CountLateFailures();
        (supervisor.Left, supervisor.Deaths).ShouldBe((0, 1));
        supervisor.Survivors.ShouldHaveSingleItem().ShouldBe([0]);
    }
}
