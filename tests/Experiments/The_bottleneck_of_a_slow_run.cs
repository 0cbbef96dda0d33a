using Gossip.Runs.Families.Graphs;
using Gossip.Topology;

namespace Gossip.Experiments.Tests;

public sealed class The_bottleneck_of_a_slow_run
{
    [Fact]
    public void Is_the_bridge_of_a_barbell() => Of("barbell:8").ShouldNotBeNull().ShouldContain("edge 3-4,");

    [Theory]
    [InlineData("exponential:8"), InlineData("ring:8"), InlineData("complete:8")]
    public void Is_not_named_where_the_edges_are_alike(string graph) => Of(graph).ShouldBeNull();

    private static string? Of(string graph) => SlowdownAnalysis.Bottleneck(RatedGraph.Uniform(GraphSpec.Parse(graph, 1)), new double[8]);
}
