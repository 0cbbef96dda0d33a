using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Virtual;
using Gossip.Topology;

namespace Gossip.Nodes.Tests;

/// <summary>The same run has the same bits when its nodes live in several processes.</summary>
public class Cluster_virtual_agrees
{
    [Theory]
    [InlineData("path:2", 2, 2)]
    [InlineData("ring:16", 2, 1)]
    [InlineData("ring:5", 5, 1)]
    [InlineData("star:9", 3, 2)]
    [InlineData("barbell:8", 4, 1)]
    [InlineData("grid:4x5", 3, 2)]
    [InlineData("complete:6", 5, 1)]
    public async Task Processes_give_the_digest_of_the_sequential_runtime(string graph, int processes, int threads)
    {
        RunDefinition definition = Swarms.Dadao(graph);
        await using Processes divided = new(definition, Processes.Even(definition.Nodes, processes), options: new(threads));
        await Agree(definition, divided, 15);
    }

    [Fact]
    public async Task Nodes_may_be_dealt_out_in_any_way()
    {
        RunDefinition definition = Swarms.Dadao("grid:4x4");
        await using Processes divided = new(definition, [.. Enumerable.Range(0, 16).Select(i => i * 7 % 3)], options: new(1));
        await Agree(definition, divided, 15);
    }

    [Fact]
    public async Task Processes_follow_a_schedule_of_graphs()
    {
        Graph[] graphs = [GraphSpec.Parse("ring:8", 1), GraphSpec.Parse("star:8", 1), GraphSpec.Parse("barbell:8", 1)];
        RunDefinition definition = Swarms.Dadao(new TimeVaryingGraph(UniformRates.Smallest(graphs), 0.7));
        await using Processes divided = new(definition, Processes.Even(8, 3), options: new(1));
        await Agree(definition, divided, 15);
    }

    [Fact]
    public async Task Stochastic_gossip_with_minibatches_agrees_too()
    {
        RunDefinition definition = Swarms.Minibatches("ring:6");
        await using Processes divided = new(definition, Processes.Even(6, 2), options: new(1));
        await Agree(definition, divided, 15);
    }

    [Fact]
    public async Task Compressed_exchanges_agree_too()
    {
        RunDefinition definition = Swarms.Dadao("barbell:8").InBits(4);
        await using Processes divided = new(definition, Processes.Even(8, 3), options: new(1));
        await Agree(definition, divided, 15);
    }

    [Fact]
    public async Task Recorded_clocks_run_on_processes_too()
    {
        RunDefinition definition = Swarms.Dadao("ring:16") with { Recorded = RecordedClocks.From(ReferenceProblem.Events.Take(2000)) };
        await using Processes divided = new(definition, Processes.Even(16, 2), options: new(1));
        await Agree(definition, divided, 1e9);
    }

    [Fact]
    public async Task Messages_that_are_lost_or_come_twice_or_late_change_nothing()
    {
        RunDefinition definition = Swarms.Dadao("ring:6");
        List<FaultyLane> lanes = [];
        await using Processes divided = new(definition, Processes.Even(6, 3), lane =>
        {
            lanes.Add(new(lane, 5));
            return lanes[^1];
        }, new(1));
        await Agree(definition, divided, 30);
        lanes.Sum(l => l.Lost).ShouldBeGreaterThan(10);
    }

    private static async Task Agree(RunDefinition definition, Processes divided, double until)
    {
        using SequentialRuntime sequential = new(definition, definition.Start());
        sequential.Advance(until);
        foreach (double part in new[] { 0.01, 0.3, 0.8, 1 }) await divided.Advance(part * until);
        using NodeStates state = divided.State();

        state.Digest().ShouldBe(sequential.State.Digest());
        divided.Gradients.ShouldBe(sequential.Gradients);
        divided.Exchanges.ShouldBe(sequential.Exchanges);
        for (int i = 0; i < definition.Nodes; i++)
        {
            state.Time(i).ShouldBe(sequential.State.Time(i));
            state.GradientsOf(i).ShouldBe(sequential.State.GradientsOf(i));
        }
        divided.Lost.ShouldBe(0);
    }
}
