using System.Diagnostics;
using Gossip.Nodes.Live;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Nodes.Tests;

[Collection("cluster")]
public class Costs_are_measured
{
    /// <summary>The run begins with two hundred times the exchanges that it needs, so they set the unit even on loopback.</summary>
    [FullFact]
    public async Task The_leader_finds_a_faster_plan_and_all_processes_take_it()
    {
        await using Hosts hosts = new("complete:6", measured: (graph, costs) =>
            costs.IsDefault && graph.Edges.Length == 15 ? UniformRates.Smallest(graph).Scale(200) : RatePlanner.Solve(new RateProgram(graph, costs: costs)).Rated);
        await hosts.Start("one", [0, 1, 2]);
        await hosts.Start("two", [3, 4, 5]);
        await hosts.Tell("one: new rates: ");
        await hosts.Tell("two: new rates: ");
        for (long began = Stopwatch.GetTimestamp(); !(await TotalRate(hosts) < 100); await Task.Delay(100, TestContext.Current.CancellationToken))
            Stopwatch.GetElapsedTime(began).ShouldBeLessThan(Effort.Patience(60), hosts.Story);
        await hosts.Reach(1e-9, [0, 1, 2, 3, 4, 5]);
    }

    [Fact]
    public void A_table_is_the_same_after_its_way_as_a_line()
    {
        CostTable table = new(7, new([CostTable.Level(1e-4), '.', CostTable.Level(4e-4), CostTable.Level(2e-4)])) { Limit = '4', IsWeighted = true, Units = (0.61, 1e-5) };
        CostTable.Parse(table.ToLine(), 4).ShouldBe(table);
        table.Levels.Where(CostTable.IsKnown).Select(CostTable.Seconds).ShouldBe([1e-4, 4e-4, 2e-4], 1e-12);
        CostTable.Parse(table.ToLine(), 5).ShouldBeNull();
        CostTable.Parse("costs 7 0000 ~e 1 1", 4).ShouldNotBeNull();
        CostTable.Parse("costs 7 .... ~e 1 1", 4).ShouldBeNull();
        CostTable.Parse("costs -7 0000 ~e 1 1", 4).ShouldBeNull();
        CostTable.Parse("costs 7 00\u00070 ~e 1 1", 4).ShouldBeNull();
    }

    [Fact]
    public void Small_changes_are_none()
    {
        CostTable.AreNear("CD.F", "DC.F", '0').ShouldBeTrue();
        CostTable.AreNear("CD.F", "ED.F", '0').ShouldBeFalse();
        CostTable.AreNear("CD.F", "ED.F", 'E').ShouldBeTrue();
        CostTable.AreNear("CD.F", "CDEF", '0').ShouldBeFalse();
    }

    private static async Task<double> TotalRate(Hosts hosts) =>
        (await Task.WhenAll(hosts.Running.Values.Select(h => h.Report(false)))).SelectMany(r => r.Nodes).SelectMany(n => n.Edges).Sum(e => e.Rate);
}
