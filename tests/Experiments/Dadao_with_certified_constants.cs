using Gossip.Experiments.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Six unlike sites. Errors are distances to the optimum that Newton's method finds.</summary>
public sealed class Dadao_with_certified_constants : IDisposable
{
    private static readonly string s_data = Repository.PathOf("examples/data/breast_cancer.csv");
    private readonly Bench _bench = new(
        $$"""
        problem: { loss: logistic, l2: 0.05, data: '{{s_data}}', split: sorted, standardise: true, bias: true }
        graph: ring:6
        method: { name: dadao, constants: certified }
        stop: { error: 1.0e-8, time: 5000 }
        record: { every: 5 }
        """
    );

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("seed=1")]
    [InlineData("method.falling-mu=true")]
    [InlineData("problem.regulariser.l1=0.01")]
    [InlineData("exchange.bits=2")]
    public void Needs_less_than_half_of_the_papers_time(string change)
    {
        Summary certified = _bench.Run(change);

        certified.StopReason.ShouldBe(StopReason.Error);
        certified.Time.ShouldBeLessThan(0.5 * _bench.Run("method.constants=paper", change).Time);
    }

    [Fact]
    public void Stays_below_the_bound_of_its_own_theorem()
    {
        RunResult run = Runner.Run(_bench.Read(), new() { Folder = _bench["out"] });

        double rate = 0.3 * Math.Sqrt(0.9 * run.Summary.Mu / run.Summary.L);
        run.Summary.ProvenRate!.Value.ShouldBe(rate, 1e-12);
        Math.Log(run.Points[0]["bound"] / run.Points[^1]["bound"]).ShouldBe(rate * run.Summary.Time, 1e-9);
        run.Points.Max(point => point["mean_squared_distance"] / point["bound"]).ShouldBeLessThan(1);
    }

    /// <summary>A gradient of the slow node lasts ten of the others', so a unit lasts five.</summary>
    [Fact]
    public void Lets_no_gradient_last_more_than_two_units()
    {
        Summary run = _bench.Run("nodes={ timed-gradients: true, speed: { 3: 0.1 } }");

        run.StopReason.ShouldBe(StopReason.Error);
        _bench.Column("metrics.csv", "simulated_time")[^1].ShouldBe(5 * run.Time, 1e-6);
    }
}
