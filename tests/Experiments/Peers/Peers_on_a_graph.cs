using Gossip.Peers;
using Gossip.Topology;

namespace Gossip.Experiments.Tests.Peers;

public class Peers_on_a_graph
{
    private const int Weights = 2048;
    private const int Time = 3000;

    [Fact]
    public void Exchange_at_the_rates_of_their_edges()
    {
        Model[] models = Run(new(GraphSpec.Parse("path:3", 1), [0.01, 0.04]), out _);
        (double[] planned, double[] seen) = ([0.01, 0.05, 0.04], [.. models.Select(model => model.Corrections / 8.0 / Time)]);
        foreach ((double rate, double measured) in planned.Zip(seen))
            measured.ShouldBe(rate, 0.12 * rate);
    }

    [Fact]
    public void Send_a_byte_and_a_bit_for_each_weight_and_exchange()
    {
        Run(Ring, out PeerCounts counts);
        counts.Steps.ShouldBe(4 * Time);
        (counts.Bytes / (2 * counts.Exchanges) / Weights).ShouldBeInRange(1, 1.04);
    }

    [Fact]
    public void Take_no_more_than_a_slow_link_carries_and_never_wait_for_it()
    {
        // A link carries the model once in 40 steps, and the ring has four links.
        Run(Ring, out PeerCounts counts, timeOfByte: 40.0 / Weights);
        counts.Steps.ShouldBe(4 * Time);
        counts.Exchanges.ShouldBeInRange(0.4 * 4 * Time / 40, 4 * Time / 40);
    }

    [Fact]
    public void Keep_exchanging_where_a_reply_takes_several_steps()
    {
        // An exchange holds its fragment for four latencies and two steps, so H cannot fall below 10.
        Run(Ring, out PeerCounts counts, latency: 2);
        (counts.Steps / (2 * counts.Exchanges)).ShouldBeInRange(10, 20);
    }

    [Fact]
    public void Step_at_their_own_speeds() =>
        Run(Ring, out _, speeds: [1, 1, 0.5, 0.25]).Select(model => model.Steps).ShouldBe([Time, Time, Time / 2, Time / 4]);

    [Fact]
    public void Spread_the_rate_of_an_absent_neighbour_over_all_who_are_there()
    {
        PeerSettings first = PeerSettings.OnGraph(new(GraphSpec.Parse("path:4", 1), [0.5, 1, 1]), 0, "first", 1);
        first.Partners(["1", "2", "3"]).ShouldBe([("1", 0.5)]);
        first.Partners(["2", "3"]).ShouldBe([("2", 0.25), ("3", 0.25)]);
    }

    private static RatedGraph Ring => RatedGraph.Uniform(GraphSpec.Parse("ring:4", 1), 4 / 12.0);

    private static Model[] Run(RatedGraph rated, out PeerCounts counts, double timeOfByte = 0, double latency = 0, double[]? speeds = null)
    {
        Model[] models = [.. Enumerable.Range(0, rated.Graph.Nodes).Select(_ => new Model())];
        PeerSimulation peers = new(models, rated, speeds ?? [.. models.Select(_ => 1.0)], 1)
        {
            TimeOfByte = timeOfByte,
            Latencies = [.. rated.Rates.Select(_ => latency)],
        };
        peers.Advance(Time);
        counts = peers.Counts;
        return models;
    }

    /// <summary>Weights of zero, which count what happens to them.</summary>
    private sealed class Model : IPeerModel
    {
        private readonly float[] _mirror = new float[Weights];

        public Fragments Fragments { get; } = new(Weights, 0);

        public int Steps { get; private set; }

        public int Corrections { get; private set; }

        public Span<float> Mirror(long offset, int count) => _mirror.AsSpan((int)offset, count);

        public void CarryOut(DriverOrder order, long offset) => Corrections += order == DriverOrder.Add ? 1 : 0;

        public double Step(double time, double duration) => ++Steps;
    }
}
