using Gossip.Experiments.Processes;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Tests;

public class Counts_of_a_cluster
{
    [Fact]
    public void Are_of_this_run_where_it_goes_on_from_checkpoints()
    {
        RunCounters counters = new();
        counters.Take([Report(process: 1, gradients: 1010, earlier: 1000, exchanges: 20)]);
        (counters.Gradients, counters.Communications).ShouldBe((10, 10));
        // killed, and back from a checkpoint after 1005
        counters.Take([Report(process: 2, gradients: 1008, earlier: 1005, exchanges: 4)]);
        (counters.Gradients, counters.Communications).ShouldBe((13, 12));
    }

    [Fact]
    public void Tell_a_slow_node_whatever_it_did_in_earlier_runs() =>
        StragglerDetector.Of([Report(process: 1, gradients: 1010, earlier: 1000, exchanges: 20)]).ShouldHaveSingleItem().ShouldStartWith("slowed down by node 0: 10 % of its planned gradients");

    [Fact]
    public void Tell_what_was_left_undone_when_the_time_was_up()
    {
        new Shortfall([], 690, 700).Notes("node").ShouldBeEmpty();
        string.Join('\n', new Shortfall([3], 234, 700).Notes("node")).ShouldMatch("the loss of node 3: .*\nthe nodes took only 234 of about 700 gradients");
    }

    private static ProcessReport Report(int process, long gradients, long earlier, long exchanges) =>
        new("p0", process, 7, 1, "", 100, 0.01, 2, 0, [], [new(0, 100, gradients, exchanges, 0, 0, [], [1]) { EarlierGradients = earlier }]);
}
