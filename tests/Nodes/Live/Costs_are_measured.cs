using System.Diagnostics;
using Gossip.Cluster.Tests;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Reports;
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

    [FullFact]
    public async Task Exchanges_between_processes_take_longer_and_become_rarer()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "it needs several addresses on the loopback device");
        TimeSpan delay = TimeSpan.FromMilliseconds(15);
        using SlowCable first = new("127.0.2.1", "127.0.1.1", delay), second = new("127.0.2.2", "127.0.1.2", delay);
        await using Hosts hosts = new("complete:6", measured: (graph, costs) =>
            costs.IsDefault ? UniformRates.Smallest(graph).Scale(3) : RatePlanner.Solve(new RateProgram(graph, costs: costs)).Rated);
        await hosts.Start("one", [0, 1, 2], change: o => o with { Host = "127.0.1.1", PublicHost = "127.0.2.1", Port = first.Port });
        await hosts.Start("two", [3, 4, 5], change: o => o with { Host = "127.0.1.2", PublicHost = "127.0.2.2", Port = second.Port });
        await hosts.Tell("one: new rates: ");
        await hosts.Tell("two: new rates: ");
        // nine of the fifteen edges are between processes, and have that share of the rate as long as all cost the same
        for (long began = Stopwatch.GetTimestamp(); !(await ShareBetween(hosts) < 0.9 * 9 / 15); await Task.Delay(100, TestContext.Current.CancellationToken))
            Stopwatch.GetElapsedTime(began).ShouldBeLessThan(Effort.Patience(20), hosts.Story);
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

    /// <summary>The share of the planned rate that is between the two processes.</summary>
    private static async Task<double> ShareBetween(Hosts hosts)
    {
        ProcessReport[] reports = await Task.WhenAll(hosts.Running.Values.Select(h => h.Report(false)));
        (bool IsBetween, double Rate)[] edges = [.. reports.SelectMany(r => r.Nodes).SelectMany(n => n.Edges.Select(e => (n.Node / 3 != e.Peer / 3, e.Rate)))];
        return edges.Where(e => e.IsBetween).Sum(e => e.Rate) / edges.Sum(e => e.Rate);
    }

    private static async Task<double> TotalRate(Hosts hosts) =>
        (await Task.WhenAll(hosts.Running.Values.Select(h => h.Report(false)))).SelectMany(r => r.Nodes).SelectMany(n => n.Edges).Sum(e => e.Rate);
}
