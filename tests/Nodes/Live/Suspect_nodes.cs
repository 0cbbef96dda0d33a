using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.State;

namespace Gossip.Nodes.Tests;

public class Suspect_nodes
{
    [Theory]
    [InlineData(double.NaN, true, "finite")]
    [InlineData(1e7, true, "above the limit")]
    [InlineData(2000, false, "as long as any before")]
    public void Are_reported_once(double length, bool isDropped, string why)
    {
        List<string> told = [];
        Screen screen = new(new(Longest: 1e6), (_, what) => told.Add(what));
        for (int k = 0; k < 30; k++) screen.Suspects(3, 1.0 / (k + 1)).ShouldBeFalse();
        screen.Suspects(4, 2000).ShouldBeFalse();
        for (int k = 0; k < 2; k++) (screen.Suspects(3, length), screen.Drops(3, length)).ShouldBe((true, isDropped));
        told.ShouldHaveSingleItem().ShouldContain(why);
    }

    [Fact]
    public void Are_not_those_that_follow_an_optimum_which_has_moved_with_the_members()
    {
        Screen screen = new(new(), (_, _) => { });
        for (int k = 0; k < 30; k++) screen.Suspects(3, 1e-12);
        screen.Suspects(3, 1).ShouldBeTrue();
        screen.Forget();
        screen.Suspects(3, 1).ShouldBeFalse();
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(1e9, 0)]
    public void Are_the_ends_with_the_longer_messages(double own, int reports)
    {
        int told = 0;
        new Wariness(0, null, new(new(Longest: 1e6), (_, _) => told++), 8).Blame(1, [own, .. new double[7]], [1e9, .. new double[7]]);
        told.ShouldBe(reports);
    }

    [Fact]
    public void Stay_excluded_in_whatever_order_processes_hear_of_them()
    {
        ControlState one = ControlState.None.After(OperatorCommand.Exclude([12]), 1), other = ControlState.None.After(OperatorCommand.Exclude([3]), 2).After(OperatorCommand.Pause, 3);
        one.Merge(other).ShouldBe(other.Merge(ControlState.Parse(one.ToLine())!));
        one.Merge(other).Excluded.ShouldBe([3, 12]);
    }
}
