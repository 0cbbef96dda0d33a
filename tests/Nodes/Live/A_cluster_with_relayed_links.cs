using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

[Collection("cluster")]
public class A_cluster_with_relayed_links
{
    [FullFact]
    public async Task Reaches_the_optimum_tells_its_relays_and_loses_nobody_with_one_of_them()
    {
        await using Hosts hosts = new("ring:4");
        LiveHost one = await hosts.Start("one", [0]);
        LiveHost two = await hosts.Start("two", [1]);
        await hosts.Start("bern", [2], [one.Address], options => options with { OutboundOnly = true });
        await hosts.Start("oslo", [3], [one.Address], options => options with { OutboundOnly = true });
        await hosts.Reach(1e-9, [0, 1, 2, 3]);

        IReadOnlyList<ProcessReport> reports = await hosts.Client.AskAll([two.Lane], false, Effort.Patience(10), Stop);
        reports.Select(report => report.Name).Order().ShouldBe(["bern", "one", "oslo", "two"]);
        RelayedLink link = reports.Single(report => report.Name == "bern").Relayed!.ShouldHaveSingleItem();
        link.To.ShouldBe("oslo");

        await hosts.Crash(link.Through);
        await hosts.Reach(1e-9, [link.Through == "one" ? 1 : 0, 2, 3]);
        hosts.Story.ShouldNotContain("rejoining");
    }

    [FullFact]
    public async Task Refuses_a_second_member_of_the_same_name()
    {
        await using Hosts hosts = new("path:2");
        await hosts.Start("one", [0]);
        await hosts.Start("bern", [1], change: options => options with { OutboundOnly = true });
        await hosts.Tell("2 of 2 nodes");

        LiveHost twin = await hosts.Start("twin", [1], change: options => options with { Name = "bern", OutboundOnly = true });

        HostExit end = await twin.Ended.WaitAsync(Effort.Patience(60), Stop);
        (end.Code, end.Line.EndsWith("give each its own --name", StringComparison.Ordinal)).ShouldBe((2, true), end.Line);
        await hosts.Reach(1e-9, [0, 1]);
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;
}
