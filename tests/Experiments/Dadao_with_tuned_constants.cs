using Gossip.Experiments.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Six unlike sites. Errors are distances to the optimum that Newton's method finds.</summary>
public sealed class Dadao_with_tuned_constants : IDisposable
{
    private const string Tuned = "method.constants=tuned";
    private static readonly string s_data = Repository.PathOf("examples/data/breast_cancer.csv");
    private readonly Bench _bench = new(
        $$"""
        problem: { loss: logistic, l2: 0.05, data: '{{s_data}}', split: sorted, standardise: true, bias: true }
        graph: ring:6
        method: dadao
        stop: { error: 1.0e-8, time: 5000 }
        record: { every: 5 }
        """
    );

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("seed=1")]
    [InlineData("method.falling-mu=true")]
    [InlineData("problem.regulariser.l1=0.01")]
    [InlineData("problem.domain.box=[-0.2, 0.2]")]
    [InlineData("exchange.bits=2")]
    [InlineData("graph={ schedule: [ring:6, star:6, path:6], every: 5 }")]
    [InlineData("links.latency=1")]
    [InlineData("nodes={ timed-gradients: true, speed: { 3: 0.2 } }")]
    public void Needs_less_than_two_fifths_of_the_papers_time(string change)
    {
        Summary paper = _bench.Run(change);
        Summary tuned = _bench.Run(Tuned, change);

        tuned.StopReason.ShouldBe(StopReason.Error);
        tuned.Time.ShouldBeLessThan(0.4 * paper.Time);
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData("graph=exponential:8;problem.l2=0.1;problem.bias=false;problem.split={ kind: dirichlet, alpha: 0.5 };stop.error=1e-16")]
    public void Claims_a_prediction_and_no_proof(string changes)
    {
        RunResult run = Runner.Run(_bench.Read([Tuned, .. changes.Split(';')]), new() { Folder = _bench["out"] });

        run.Summary.ProvenRate.ShouldBeNull();
        run.Points.Select(point => point["bound"]).ShouldAllBe(bound => double.IsNaN(bound));
        run.Summary.ConvergenceRate!.Value.ShouldBe(run.Summary.ForecastRate!.Value, 0.3 * run.Summary.ForecastRate.Value);
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("the rate is predicted, not proven");
        File.ReadAllText(_bench["out/report.html"]).ShouldNotContain("proven bound");
    }

    [Fact]
    public void Leaves_the_papers_as_the_default() => _bench.Run("method.constants=paper").Digest.ShouldBe(_bench.Run().Digest);

    [Fact]
    public void Gives_the_same_bits_on_actors() =>
        _bench.Run(Tuned, "runtime={ kind: actors, threads: 2 }", "actors.nodes-per-actor=1").Digest.ShouldBe(_bench.Run(Tuned).Digest);

    /// <summary>Half of the nodes take gradients that are four units old, on curvatures of 1 and 1,000.</summary>
    [Fact]
    public void Bears_the_oldest_gradients_that_a_cluster_allows()
    {
        for (int node = 0; node < 16; node++)
            _bench.Write(
                $"nodes/{node:00}.csv",
                [
                    [1, 0, node],
                    [0, Math.Sqrt(1000), node],
                ]
            );
        string speeds = string.Join(", ", Enumerable.Repeat("0.2", 8));

        Summary run = _bench.Run(
            Tuned,
            "problem={ loss: least-squares, data: nodes }",
            "graph=ring:16",
            $"nodes={{ timed-gradients: true, speed: [{speeds}] }}"
        );

        (run.L / run.Mu).ShouldBe(1000, 1e-6);
        run.StopReason.ShouldBe(StopReason.Error);
    }
}
