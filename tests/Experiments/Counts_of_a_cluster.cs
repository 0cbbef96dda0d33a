using Gossip.Hosting.Launch;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Experiments.Tests;

public class Counts_of_a_cluster
{
    [Fact]
    public void Are_of_this_run_where_it_goes_on_from_checkpoints()
    {
        RunCounts counts = RunCounts.Of(Report(process: 1, gradients: 1010, earlier: 1000, exchanges: 20).Nodes[0]);
        (counts.Gradients, counts.Exchanges).ShouldBe((10, 10));
        // killed, and back from a checkpoint after 1005
        counts = counts.Plus(RunCounts.Of(Report(process: 2, gradients: 1008, earlier: 1005, exchanges: 4).Nodes[0]));
        (counts.Gradients, counts.Exchanges).ShouldBe((13, 12));
    }

    [Fact]
    public void Tell_a_slow_node_whatever_it_did_in_earlier_runs() =>
        StragglerDetector.Of([Report(process: 1, gradients: 1010, earlier: 1000, exchanges: 20)]).ShouldHaveSingleItem().ShouldStartWith("slowed down by node 0: 10 % of its planned gradients");

    private static ProcessReport Report(int process, long gradients, long earlier, long exchanges) =>
        new("p0", process, 7, 1, "", 100, 0.01, 2, 0, [], [new(0, 100, gradients, exchanges, 0, 0, [], [1]) { EarlierGradients = earlier }]);
}
