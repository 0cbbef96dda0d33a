using System.Collections.Concurrent;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments.Running;
using Gossip.Objectives.Programs;
using Gossip.Runs.Families.Graphs;

namespace Gossip.Experiments.Tests;

/// <summary>Least squares by numpy, next to the built-in loss on the same rows.</summary>
public sealed class Objectives_of_a_program : IDisposable
{
    private const int Dimension = 5;

    /// <summary>Long enough to tell how far it is.</summary>
    private const string Long = "stop.time=5000";

    private const string Model = """
        import numpy as np, gossip

        class LeastSquares:
            def __init__(self, node):
                rows = np.loadtxt(f"shards/{node}.csv", delimiter=",", skiprows=1)
                self.a, self.b = rows[:, :-1], rows[:, -1]
                self.mu, *_, self.l = np.linalg.eigvalsh(2 * self.a.T @ self.a / len(self.b))

            def start(self):
                return np.zeros(5)

            def gradient(self, x, draw):
                return 2 * self.a.T @ (self.a @ x - self.b) / len(self.b)

            def measure(self, x):
                errors = self.a @ x - self.b
                return {"loss": np.mean(errors ** 2), "largest": np.abs(errors).max()}

        gossip.serve(LeastSquares)
        """;

    private readonly TempFolder _temp = new();
    private readonly string _served;

    public Objectives_of_a_program()
    {
        _served = $"problem: {{ loss: process, command: [{Python.With("numpy")}, model.py] }}\ngraph: ring:4\nstop: {{ time: 300 }}\nrecord: {{ every: 50 }}";
        File.WriteAllText(_temp["model.py"], Model);
        Directory.CreateDirectory(_temp["shards"]);
        Draws draws = new CounterStream(3, RandomStreamId.Solver).From();
        for (int node = 0; node < 4; node++)
            File.WriteAllLines(_temp[$"shards/{node}.csv"], Enumerable.Range(0, 40).Select(_ => string.Join(',', Enumerable.Range(0, Dimension + 1).Select(_ => FormattableString.Invariant($"{draws.Normal():R}")))).Prepend("a,b,c,d,e,y"));
    }

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData("dadao")]
    [InlineData("extra")]
    public void Lead_to_the_optimum_of_the_built_in_loss(string method)
    {
        GossipSetup builtIn = GossipSetup.Of(Parse(_served, "problem={ loss: least-squares, data: shards }", $"method={method}"));
        Summary run = Run("out", $"method={method}", "stop.time=1500");
        double[] found = Safetensors.Read(_temp["out/model.safetensors"], [new("x", [Dimension])]);
        for (int k = 0; k < Dimension; k++) found[k].ShouldBe(builtIn.Problem.Optimum.Point[k], 1e-9);
        run.Loss!.Value.ShouldBe(builtIn.Problem.Optimum.Value, 1e-9);
        run.Mu.ShouldBe(builtIn.Problem.Mu, 1e-9);
        run.L.ShouldBe(builtIn.Problem.L, 1e-9);
    }

    [Fact]
    public void Give_the_same_bits_on_every_runtime_and_when_they_are_replayed()
    {
        Summary one = Run("one"), two = Run("two", "runtime={ kind: actors, threads: 2 }");
        two.Digest.ShouldBe(one.Digest);
        Replay.Of(_temp["one"], stop: TestContext.Current.CancellationToken).Equal.ShouldBeTrue();
    }

    [FullFact]
    public void Go_on_after_an_interruption_to_the_same_bits()
    {
        Summary whole = Run("whole", Long);
        using CancellationTokenSource stop = new();
        Runner.Run(Parse(_served, Long), new() { Folder = _temp["cut"], Stop = stop.Token, Progress = _ => stop.Cancel() }).Summary.StopReason.ShouldBe(StopReason.Interrupted);
        Runner.Run(Parse(_served, Long, "problem.timeout=600"), new() { Folder = _temp["cut"], Resume = true }).Summary.Digest.ShouldBe(whole.Digest);
    }

    [Theory]
    [InlineData("{ kind: actors, threads: 3 }", "model.py: on cuda:0", "model.py: on cuda:1")]
    [InlineData("sequential", "model.py: on cuda:0")]
    public void Have_a_copy_on_each_device_that_threads_can_use(string runtime, params string[] expected)
    {
        File.WriteAllText(_temp["model.py"], Model.Replace("class", "print('on', gossip.device)\nclass", StringComparison.Ordinal));
        ConcurrentBag<string> log = [];
        Runner.Run(Parse(_served, "problem.devices=['cuda:0', 'cuda:1']", $"runtime={runtime}", "stop.time=5"), new() { Folder = _temp["out"], Cluster = new() { Command = [], Told = log.Add } });
        log.Order().ShouldBe(expected);
    }

    [Fact]
    public void Are_on_all_GPUs_in_turn()
    {
        string? before = Environment.GetEnvironmentVariable("CUDA_VISIBLE_DEVICES");
        try
        {
            Environment.SetEnvironmentVariable("CUDA_VISIBLE_DEVICES", "3, 5");
            CudaDevices.All().ShouldBe(["cuda:0", "cuda:1"]);
            Environment.SetEnvironmentVariable("CUDA_VISIBLE_DEVICES", "-1");
            Should.Throw<InputException>(() => Run("out", "problem.devices=round-robin")).Message.ShouldContain("problem.devices: found 'round-robin', expected devices such as [cuda:0, cuda:1], or cpu");
        }
        finally
        {
            Environment.SetEnvironmentVariable("CUDA_VISIBLE_DEVICES", before);
        }
    }

    [Fact]
    public void Do_not_go_on_with_other_data()
    {
        using CancellationTokenSource stop = new();
        Runner.Run(Parse(_served, Long), new() { Folder = _temp["cut"], Stop = stop.Token, Progress = _ => stop.Cancel() });
        File.AppendAllText(_temp["shards/3.csv"], "1,2,3,4,5,6\n");
        Should.Throw<InputException>(() => Runner.Run(Parse(_served, Long), new() { Folder = _temp["cut"], Resume = true })).Message.ShouldContain("problem.command: found different contents");
    }

    [Fact]
    public void Have_their_measures_as_columns()
    {
        Summary run = Run("out");
        string[][] rows = [.. File.ReadLines(_temp["out/metrics.csv"]).Select(line => line.Split(','))];
        int column = Array.IndexOf(rows[0], "largest");
        rows[^1][column].ShouldBe(run.Measures!["largest"].GetRawText());
        File.ReadAllText(_temp["out/report.html"]).ShouldContain("largest");
    }

    private Summary Run(string folder, params string[] changes) => Runner.Run(Parse(_served, changes), new() { Folder = _temp[folder] }).Summary;

    private Experiment Parse(string text, params string[] changes) => Experiment.Parse(Paper.Of(text), _temp["run.yaml"], changes);
}
