using System.Reflection;
using Akka.Actor;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Tests;

/// <summary>Hosts in one process, with certificates of one authority.</summary>
[Collection("cluster")]
public class Roles_hold
{
    private static readonly Authority s_authority = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [FullFact]
    public async Task A_relay_gets_no_report_and_its_orders_are_dropped()
    {
        await using Hosts hosts = new("path:2", secret: null);
        LiveHost bern = await hosts.Start("bern", [0], change: Certified);
        LiveHost graz = await hosts.Start("graz", [1], change: Certified);
        HostOptions ofRelay = new()
        {
            Name = "hub",
            Nodes = [],
            Seeds = [bern.Address],
        };
        await using RelayHost hub = await RelayHost.Start(Certified(ofRelay), new byte[32]);
        await Inbox.Until(() => ((TcpPort)bern.Port).Board.Connections.IsMember(hub.Address), () => hosts.Story, 60);

        await using ClusterClient visitor = new(new() { Identity = "export", Certificate = s_authority.Member("hub") });
        (await visitor.AskAll([bern.Lane], true, TimeSpan.FromSeconds(1), Stop)).ShouldBeEmpty();
        await Inbox.Until(() => visitor.Forbidden is not null, "the refusal");
        visitor.Forbidden.ShouldEndWith("'hub' is a relay, so it may not contribute, read results or give orders");

        ControlState pause = new(1, "pause", 0, "");
        await Order(hub);
        bern.Orders.ShouldBe(ControlState.None);
        await Order(graz);
        bern.Orders.ShouldBe(pause);

        // The answer to a later question shows that the order has arrived.
        async Task Order(ClusterHost sender)
        {
            const BindingFlags Private = BindingFlags.Instance | BindingFlags.NonPublic;
            var cluster = (AkkaCluster)typeof(ClusterHost).GetField("_cluster", Private)!.GetValue(sender)!;
            Address to = bern.Address.Of("akka.ssl.tcp", cluster.System.Name);
            NodeLine.Send(cluster, to, pause.ToLine());
            JoinProbe question = new(IsQuestion: true, "another", $"{cluster.SelfUniqueAddress.Address}", "", 0, MayBegin: false);
            await cluster.System.ActorSelection($"{to}/user/member").Ask<string>($"{question}", Effort.Patience(30), Stop);
        }
    }

    [FullFact]
    public async Task A_certificate_of_another_name_takes_no_place_among_the_names_of_a_graph()
    {
        await using Hosts hosts = new("path:2", secret: null);
        await hosts.Start("bern", [0], change: Named);

        LiveHost laptop = await hosts.Start("laptop", [1], change: Named);

        HostExit end = await laptop.Ended.WaitAsync(Effort.Patience(60), Stop);
        end.Code.ShouldBe(2);
        end.Line.ShouldContain("'laptop' is none of the study's sites (bern");
        await hosts.Tell("refused: 'laptop' is none of the study's sites");
        hosts.Notices.ShouldNotContain(line => line.Contains("bern: membership"));

        HostOptions Named(HostOptions options) => Certified(options) with { SiteNames = ["bern", "graz"] };
    }

    private static HostOptions Certified(HostOptions options) => options with { Certificate = s_authority.Member(options.Name) };
}
