using Gossip.Experiments.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Two parabolas of curvatures 1 and 3, whose mean has the curvature 2 and its centre at (3, −4, 0.5).</summary>
public sealed class Penalties_with_a_server : IDisposable
{
    private const string Scaffold = "local: { steps: 4, correction: scaffold }";
    private readonly Bench _bench = new(
        "{ problem: { loss: quadratic, data: q.csv }, method: fedavg, stop: { error: 1e-24, time: 3000 }, record: { every: 5, state: true } }"
    );

    public Penalties_with_a_server() => _bench.Write("q.csv", "1,6,-1,8\n3,2,-5,-2");

    public static TheoryData<int> Fits => [.. Enumerable.Range(0, Effort.IsFull ? 9 : 3)];

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("problem.regulariser.l1=2", "2 -3 0")]
    [InlineData("problem.regulariser.l1=2;method.server-step-size=0.5;method.local.warm-up=0.01", "2 -3 0")]
    [InlineData($"problem.regulariser.l1=2;method={{ name: fedavg, sampling: uniform, sample: 1, {Scaffold} }}", "2 -3 0")]
    [InlineData($"problem.regulariser.l1=2;method={{ name: async-fedavg, {Scaffold} }};clients.round-times=[1, 0.3]", "2 -3 0")]
    [InlineData($"problem.domain=nonnegative;method={{ name: fedfix, interval: 0.4, {Scaffold} }};runtime=actors", "3 0 0.5")]
    [InlineData("problem.domain.box=[-1, 2]", "2 -1 0.5")]
    [InlineData("problem.regulariser.l1=2;graph=complete:2", "2 -3 0")]
    public void Give_the_closed_form_with_exact_zeros(string changes, string expected)
    {
        double[] solution = Reference.Numbers(expected);

        Summary summary = _bench.Run(changes.Split(';'));

        summary.StopReason.ShouldBe(StopReason.Error);
        summary.Sparsity!.Nonzero.Count.ShouldBe(solution.Count(value => value != 0));
        foreach (double[] x in _bench.Estimates().Append(_bench.Column("coefficients.csv", "coefficient")))
        {
            x.ShouldBe(solution, 1e-10);
            x.Select(value => value == 0).ShouldBe(solution.Select(value => value == 0));
        }
        File.ReadAllText(_bench["out/report.html"]).Contains("beside the optimum").ShouldBe(changes.Contains("graph"));
    }

    [Theory]
    [MemberData(nameof(Fits))]
    public void Give_the_coefficients_and_zeros_of_scikit_learn(int number)
    {
        Dictionary<string, string> row = Reference.Rows("composite", "sklearn.csv").ElementAt(number);
        string data = Repository.PathOf($"examples/data/{row["data"]}.csv");
        double[] expected = [.. Reference.Numbers(row["coefficients"]), Reference.Number(row["intercept"])];

        _bench.Run(
            $"problem={{ loss: least-squares, data: '{data}', standardise: true, bias: true }}",
            $"problem.{row["change"]}",
            "clients={ count: 4, weights: samples }",
            $"method={{ name: fedavg, {Scaffold} }}",
            "stop={ error: 1e-22, time: 1e5 }",
            "record.every=500"
        );

        double[] x = _bench.Estimates().Single();
        x.ShouldBe(expected, 1e-8);
        x.Select(value => value == 0).ShouldBe(expected.Select(value => value == 0));
    }

    [Fact]
    public void Say_where_local_steps_leave_a_bias()
    {
        _bench.Run("problem.regulariser.l1=2", "method.local.steps=4", "stop.time=200").Error.ShouldBeGreaterThan(1e-6);
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("method.local.correction: scaffold reaches it");
    }

    [Fact]
    public void Resume_to_the_same_bits_while_steps_fall()
    {
        string[] changes =
        [
            "problem.regulariser.l1=2",
            "method={ name: fedfix, interval: 0.3, local: { steps: 2, step-size: 1e-5, decay: 1 } }",
            "clients={ round-times: [1, 0.7], distribution: exponential }",
            "stop={ time: 2e5 }",
            "record.every=1000",
        ];
        string digest = _bench.Run(changes).Digest;
        using CancellationTokenSource stop = new();
        RunOptions interrupted = new()
        {
            Folder = _bench["again"],
            Stop = stop.Token,
            Progress = _ => stop.Cancel(),
        };

        Runner.Run(_bench.Read(changes), interrupted).Summary.StopReason.ShouldBe(StopReason.Interrupted);

        Runner.Run(_bench.Read(changes), new() { Folder = _bench["again"], Resume = true }).Summary.Digest.ShouldBe(digest);
    }
}
