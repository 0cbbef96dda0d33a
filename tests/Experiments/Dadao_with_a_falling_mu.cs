using Gossip.Experiments.Running;
using Gossip.Nodes.Engines.Events;
using Gossip.Runs.Families.Graphs;

namespace Gossip.Experiments.Tests;

/// <summary>Six unlike sites with a condition number of some thousands.</summary>
public sealed class Dadao_with_a_falling_mu : IDisposable
{
    private const string Falling = "method.falling-mu=true";
    private readonly Bench _bench = new(
        $$"""
        problem: { loss: logistic, l2: 0.002, data: '{{Repository.PathOf(
            "examples/data/breast_cancer.csv"
        )}}', split: sorted, standardise: true, bias: true }
        graph: ring:6
        method: dadao
        stop: { time: 500 }
        record: { every: 10 }
        """
    );

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Is_good_early_and_its_error_never_rises_above_the_start()
    {
        Summary plain = _bench.Run();
        _bench.Column("metrics.csv", "relative_squared_distance").Max().ShouldBeGreaterThan(1);

        Summary staged = _bench.Run(Falling);

        _bench.Column("metrics.csv", "relative_squared_distance").Max().ShouldBe(1);
        staged.Suboptimality.ShouldBeLessThan(plain.Suboptimality / 10);
    }

    [Fact]
    public void Needs_no_longer_for_least_squares()
    {
        string data = Repository.PathOf("examples/data/diabetes.csv");
        string[] changes =
        [
            $"problem={{ loss: least-squares, data: '{data}', standardise: true, bias: true }}",
            "stop={ error: 1e-8, time: 2e4 }",
        ];

        _bench.Run([Falling, .. changes]).Time.ShouldBeLessThan(_bench.Run(changes).Time);
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData("exchange.bits=4")]
    [InlineData("problem.regulariser.l1=0.01")]
    public void Reaches_the_optimum_of_Newtons_method(string change) =>
        _bench.Run(Falling, change, "problem.l2=0.05", "stop={ error: 1e-20, time: 2e4 }").StopReason.ShouldBe(StopReason.Error);

    [Theory]
    [InlineData("runtime={ kind: actors, threads: 2 };actors.nodes-per-actor=1")]
    [InlineData("record.every=0.7")]
    [InlineData("record.every=12")]
    public void Gives_the_same_bits_on_actors_and_in_any_slices(string changes) =>
        _bench.Run([Falling, .. changes.Split(';')]).Digest.ShouldBe(_bench.Run(Falling).Digest);

    [Theory]
    [InlineData(5)]
    [InlineData(36)]
    [InlineData(100)]
    public void Goes_on_from_a_checkpoint_within_a_stage_or_at_its_end(double time)
    {
        using GossipSetup setup = GossipSetup.Of(_bench.Read(Falling));
        using IRuntime whole = setup.Runtime();
        using IRuntime resumed = setup.Runtime();
        using MemoryStream checkpoint = new();
        whole.Advance(time);
        whole.Save(new(checkpoint));
        checkpoint.Position = 0;
        resumed.Load(new(checkpoint));

        whole.Advance(300);
        resumed.Advance(300);

        resumed.State.Digest().ShouldBe(whole.State.Digest());
    }
}
