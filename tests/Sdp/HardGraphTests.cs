namespace Gossip.Sdp.Tests;

/// <summary>Long, thin, dense and lopsided graphs, up to two thousand edges.</summary>
public class HardGraphTests
{
    /// <summary>Each graph with one of the objectives, or with all of them.</summary>
    public static TheoryData<string, RateObjective> Cases => new(
        from graph in s_graphs.Index()
        from objective in Enum.GetValues<RateObjective>().Index()
        where Effort.IsLong || graph.Index % 3 == objective.Index
        select (graph.Item, objective.Item));

    private static readonly string[] s_graphs = Effort.Of<string[]>(
        ["path:2", "ring:3", "path:100", "star:60", "ring:120", "complete:24", "barbell:24", "lollipop:36", "geometric:60,r=0.25", "erdos-renyi:60,p=0.1", "grid:9x9", "random-tree:60"],
        ["path:2", "ring:3", "path:200", "star:120", "ring:250", "complete:40", "barbell:40", "lollipop:60", "geometric:100,r=0.2", "erdos-renyi:100,p=0.1", "grid:13x13", "random-tree:120"]);

    [Theory]
    [MemberData(nameof(Cases))]
    public void The_standard_gap_is_reached(string graph, RateObjective objective) => Check.Solve(graph, objective).ShouldBeCertified();

    [LongFact]
    public void Two_thousand_edges() => Check.Solve("complete:64", RateObjective.Connectivity).ShouldBeCertified().Value.ShouldBeNear(2.0 / 63, 1e-8);
}
