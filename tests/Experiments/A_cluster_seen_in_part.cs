using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Experiments.Tests;

public class A_cluster_seen_in_part
{
    private static readonly PeerAddress Here = PeerAddress.Parse("10.0.0.1:4054", "lane"), There = PeerAddress.Parse("10.0.0.2:4054", "lane");

    [Fact]
    public void Is_not_healthy_where_nobody_can_be_asked()
    {
        ClusterStatus status = ClusterStatus.Of([], [], new(2), [There, Here]);
        status.Healthy.ShouldBeFalse();
        status.Silent.ShouldBe(["10.0.0.1:4054", "10.0.0.2:4054"]);
        status.Problems.ShouldBe(["the process at 10.0.0.1:4054 does not answer", "the process at 10.0.0.2:4054 does not answer", "no process reports its state"]);
        status.ToJson().ShouldContain("\"healthy\": false");
    }

    [Fact]
    public void Names_who_is_silent_and_the_nodes_that_nothing_is_known_of()
    {
        ProcessReport Report(double time) => new("first", 1, 7, 4, "", time, 0.01, 2, 100, [There], [Node(0), Node(1)]) { Lane = Here, AllNodes = 4 };
        ClusterStatus status = ClusterStatus.Of([Report(1)], [Report(2)], new EdgeRates(2), [Here, There]);
        status.Healthy.ShouldBeFalse();
        status.Members.ShouldBe(2); // though the process that answers still counts the others'
        status.Problems.ShouldBe(["the process at 10.0.0.2:4054 does not answer", "2 of 4 nodes take part", "the state of nodes 2-3 is unknown"]);
        ClusterStatus.Of([Report(1)], [Report(2) with { AllNodes = 2, Members = 2 }], new EdgeRates(2), [Here]).Problems.ShouldBeEmpty();
    }

    [Fact]
    public void Counts_the_peers_that_answer_and_takes_their_steps_as_its_time()
    {
        ProcessReport peer = new("first", 1, 0, 1, "", 270, 0, double.NaN, 100, [], []) { Lane = Here, IsPeer = true, Peers = [new("first", "trains", 270, 1, 100, 6)] };
        ClusterStatus status = ClusterStatus.Of([peer], [peer], new EdgeRates(2), [Here]);
        (status.Members, status.Time).ShouldBe((1, 270));
        status.Problems.ShouldBeEmpty();
    }

    private static NodeReport Node(int node) => new(node, 0, 5, 6, 0, 0, [], [1]);
}
