using Gossip.Experiments.Running;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>When a simulation notices its goal, and what its progress says of the end.</summary>
public sealed class The_end_of_a_simulation : IDisposable
{
    private readonly Bench _bench = new(
        $$"""
        problem: { loss: logistic, l2: 0.01, standardise: true, data: "{{Repository.PathOf("examples/data/breast_cancer.csv")}}" }
        graph: ring:4
        method: { name: dadao, constants: auto }
        stop: { excess-loss: 1.0e-6, time: 20000 }
        """
    );

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData(1), InlineData(2), InlineData(3)]
    public void Comes_at_once_where_a_measurement_in_each_unit_would_find_it(int seed)
    {
        Summary watched = _bench.Run($"seed={seed}", "record.every=1");

        Summary atOnce = _bench.Run($"seed={seed}", "record.every=1000", "stop.at-once=true");

        (atOnce.StopReason, atOnce.Time, atOnce.Digest).ShouldBe((StopReason.Goal, watched.Time, watched.Digest));
        _bench.Column("metrics.csv", "time").ShouldBe([0, watched.Time]);
        _bench.Run($"seed={seed}", "record.every=1000").Time.ShouldBe(1000);
    }

    [Theory]
    [InlineData("stop={ time: 1000 }", 960.0, 1.0)]
    [InlineData("stop={ gradients: 400, time: 20000 }", 60.0, 20.0)]
    [InlineData("stop={ error: 1.0e-8, time: 20000 }", 200.0, 180.0)]
    [InlineData("stop={ excess-loss: 1.0e-9, time: 20000 }", null, 0.0)]
    [InlineData("stop={ accuracy: 1, time: 20000 }", null, 0.0)]
    public void Is_foretold_by_its_time_only_if_no_goal_comes_first(string stop, double? left, double tolerance)
    {
        Experiment experiment = _bench.Read(stop);
        using Setup setup = Setup.Of(experiment);
        using Session session = new(setup, end: 40);
        session.Run(TestContext.Current.CancellationToken);

        double? foretold = TimeLeft.Of(experiment, session.Points, now: 40, limit: experiment.Stop.Time!.Value);

        if (left is null)
            foretold.ShouldBeNull();
        else
            foretold.ShouldNotBeNull().ShouldBe(left.Value, tolerance);
    }
}
