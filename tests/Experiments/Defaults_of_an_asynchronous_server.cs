namespace Gossip.Experiments.Tests;

/// <summary>In real time, round times are measured and weights estimated, unless the file says otherwise.</summary>
public sealed class Defaults_of_an_asynchronous_server : IDisposable
{
    private readonly Bench _bench = new(
        """
        problem: { data: q.csv, loss: quadratic }
        clients: 4
        method: async-fedavg
        runtime: cluster
        stop: { time: 10 }
        """
    );

    public Defaults_of_an_asynchronous_server() => _bench.Write("q.csv", "1,0,1\n2,1,0\n1.5,3,1\n1,0,0\n");

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("seed=1", "measured", "estimated")]
    [InlineData("method={ name: fedfix, interval: 0.5 }", "measured", "estimated")]
    [InlineData("method={ name: fedbuff, buffer: 2 }", "measured", "estimated")]
    [InlineData("clients.round-times=measured", "measured", "estimated")]
    [InlineData("method.aggregation-weights=identical", "measured", "identical")]
    [InlineData("method.aggregation-weights=unbiased", "F0", "unbiased")]
    [InlineData("clients.round-times=F0", "F0", "unbiased")]
    [InlineData("clients.round-times=F80", "F80", "unbiased")]
    [InlineData("clients.distribution=exponential", "F0", "unbiased")]
    [InlineData("clients.lost-updates=0.1", "F0", "unbiased")]
    [InlineData("method={ name: fedbuff, buffer: 3, aggregator: { kind: median, liars: 1 } }", "F0", "unbiased")]
    [InlineData("method={ name: fedfix, interval: 0.5 };graph=ring:4", "F0", "unbiased")]
    [InlineData("method=fedavg", "F0", "unbiased")]
    [InlineData("runtime=sequential", "F0", "unbiased")]
    public void Stand_in_the_stored_experiment(string changes, string times, string weights)
    {
        Experiment experiment = _bench.Read(changes.Split(';'));
        Experiment stored = Experiment.Parse(experiment.ResolvedFor(_bench["."]), _bench["experiment.yaml"]);

        foreach (Experiment each in (Experiment[])[experiment, stored])
            (each.Settings()["clients.round-times"], each.Settings()["method.aggregation-weights"]).ShouldBe((times, weights));
    }

    [Fact]
    public void Give_way_when_the_run_moves_to_one_process() =>
        _bench.Read().With("runtime", "sequential").Clients.IsMeasured.ShouldBeFalse();
}
