using Gossip.Methods.Rounds;
using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Topology;

namespace Gossip.Nodes.Tests;

/// <summary>The same rounds have the same bits when their nodes live in several processes.</summary>
public class Rounds_over_processes
{
    [Theory]
    [InlineData("path:2", 2, 1)]
    [InlineData("star:9", 3, 2)]
    [InlineData("grid:4x4", 3, 1)]
    public async Task Give_the_digest_of_one_loop(string graph, int processes, int threads)
    {
        foreach (RoundMethod method in (RoundMethod[])[GradientTracking.Create(0.02), AllReduce.Nesterov(0.5, 0.1)])
            await Agree(method, graph, processes, threads);
    }

    [Fact]
    public async Task Follow_a_schedule_of_graphs_over_lanes_that_lose_double_and_hold_back()
    {
        List<FaultyLane> lanes = [];
        RoundRunDefinition definition = Definition(AdomPlus.Create(0.5, 6, 20, multiConsensus: false), new TimeVaryingGraph(UniformRates.Smallest([GraphSpec.Parse("ring:8", 1), GraphSpec.Parse("star:8", 1), GraphSpec.Parse("barbell:8", 1)]), 0.7));
        await Agree(definition, [0, 1, 2, 0, 1, 2, 0, 1], new(1), lane =>
        {
            lanes.Add(new(lane, 5));
            return lanes[^1];
        });
        lanes.Sum(lane => lane.Lost).ShouldBeGreaterThan(5);
    }

    [Fact]
    public async Task Take_directed_rounds_with_given_weights()
    {
        GraphFile file = GraphSpec.Resolve("one-peer-exponential:6", 1, "");
        TimeVaryingGraph weights = new([new(file.Graph, file.Rates!.Value)], double.PositiveInfinity) { Rounds = file.Rounds };
        await Agree(Definition(GradientTracking.Create(0.02), weights) with { Weights = weights }, [0, 1, 2, 0, 1, 2], new(1));
    }

    private static Task Agree(RoundMethod method, string graph, int processes, int threads)
    {
        RoundRunDefinition definition = Definition(method, TimeVaryingGraph.Constant(UniformRates.Smallest(GraphSpec.Parse(graph, 1))));
        return Agree(definition, Processes.Even(definition.Nodes, processes), new(threads));
    }

    private static async Task Agree(RoundRunDefinition definition, int[] processOf, Virtual.ActorOptions options, Func<Wire.ITransport, Wire.ITransport>? wrap = null)
    {
        using RoundState state = RoundState.Start(definition), divided = RoundState.Start(definition);
        using SequentialRounds loop = new(definition, state);
        await using Processes processes = new(VirtualRounds.Of(definition, new byte[32]), definition.Objectives, RoundState.Start(definition), processOf, wrap, options);
        foreach (double until in (double[])[3, 3.5, 10])
        {
            loop.Advance(until);
            await processes.Advance(until);
            processes.Fill(divided);
            divided.Digest().ShouldBe(state.Digest(), $"{definition.Method.Name} at {until}");
            Enumerable.Range(0, definition.Nodes).Select(divided.GradientsOf).ShouldBe(Enumerable.Range(0, definition.Nodes).Select(state.GradientsOf));
        }
        state.Row(0, 0).ToArray().ShouldContain(value => value != 0);
        processes.Lost.ShouldBe(0);
    }

    private static RoundRunDefinition Definition(RoundMethod method, TimeVaryingGraph schedule) =>
        new() { Method = method, Objectives = Swarms.Dadao(schedule).Objectives, Weights = GossipWeighting.Of(method.Weights, schedule) };
}
