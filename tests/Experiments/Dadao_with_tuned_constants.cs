using Gossip.Experiments.Running;
using Gossip.Runs.Running;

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

    [Theory]
    [InlineData("nodes.speed={ 0: 0.2 }")]
    [InlineData("nodes.speed={ 0: 0.01 }")]
    [InlineData("nodes={ speed: { 0: 0.05 }, overlap: false }")]
    [InlineData("nodes.downtime={ fraction: 0.2, mean-duration: 1 }")]
    [InlineData("nodes.downtime={ fraction: 0.4, mean-duration: 1 }")]
    [InlineData("nodes={ speed: { 0: 0.1 }, downtime: { fraction: 0.3, mean-duration: 0.3 } }")]
    [InlineData("method.chi1=30")]
    public void Adapts_to_a_setting_under_which_it_would_diverge_and_says_so(string change)
    {
        string[] changes = [.. OnHardParabolas(), change];

        _bench.Run(changes).StopReason.ShouldBe(StopReason.Error);

        using Setup setup = Setup.Of(_bench.Read(changes));
        setup.Warnings.ShouldContain(note => note.StartsWith("tuned constants may diverge", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("nodes.speed={ 0: 0.01 }")]
    [InlineData("nodes.downtime={ fraction: 0.1, mean-duration: 1 }")]
    [InlineData("nodes.downtime={ fraction: 0.25, mean-duration: 1 }")]
    [InlineData("method.chi1=30")]
    public void Shares_these_adaptations_with_the_certified_constants(string change)
    {
        string[] changes = [.. OnHardParabolas(), "method.constants=certified", change];

        _bench.Run(changes).StopReason.ShouldBe(StopReason.Error);

        using Setup setup = Setup.Of(_bench.Read(changes));
        setup.Warnings.ShouldContain(note => note.StartsWith("certified constants may diverge", StringComparison.Ordinal));
    }

    /// <summary>Node 0 takes half a gradient in a unit, which then lasts five gradients of the others.</summary>
    [Fact]
    public void Counts_the_time_that_a_very_slow_node_costs()
    {
        Summary run = _bench.Run([.. OnHardParabolas(), "nodes.speed={ 0: 0.1 }", "stop={ time: 1000 }"]);

        _bench.Column("metrics.csv", "simulated_time")[^1].ShouldBe(5000, 1e-9);
        ((double)run.Gradients).ShouldBe(15_500, 500);
    }

    [Fact]
    public void Bears_an_l_that_is_a_tenth_too_low_and_names_a_lower_one()
    {
        _bench.Run([.. OnHardParabolas(), "problem.l=900"]).StopReason.ShouldBe(StopReason.Error);

        Summary run = _bench.Run([.. OnHardParabolas(), "problem.l=800"]);

        run.StopReason.ShouldBe(StopReason.Diverged);
        run.Outcome.ShouldContain("your problem.l, 800, is below the 1000 of the data");
    }

    /// <summary>Sixteen nodes on a ring, whose curvatures are 1,000 and 1 in turn.</summary>
    private string[] OnHardParabolas()
    {
        _bench.Write("hard.csv", Enumerable.Range(0, 16).Select(node => (double[])[node % 2 == 0 ? 1000 : 1, Math.Sin(node)]));
        return [Tuned, "problem={ loss: quadratic, data: hard.csv }", "graph=ring:16", "record.every=100"];
    }
}
