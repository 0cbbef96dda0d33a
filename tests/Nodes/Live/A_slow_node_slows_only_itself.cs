using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Tests;

/// <summary>The parts of a cluster's pacing, with a wall clock that the test moves.</summary>
public class A_slow_node_slows_only_itself
{
    private const double Beat = 0.01;

    private readonly PaceTable[] _tables = [new(), new(), new()];
    private int _lines;
    private double _now;

    [Theory]
    [InlineData(0.1, 0.125)]
    [InlineData(0.5, 0.125)]
    [InlineData(2, 0.5)]
    public void All_processes_compute_the_unit_from_the_gradients_of_all(double slowest, double unit)
    {
        Meet(0, 1, 2);
        Pass(1, process => PaceOf(process, gradient: process == 1 ? slowest : 0.1));
        _tables.ShouldAllBe(table => UnitRule.OfGradients(table.All.Gradients.Values) == unit);
    }

    [Fact]
    public void A_need_holds_at_the_others_while_it_lasts_and_a_hiccup_does_not_reach_them()
    {
        Meet(0, 1, 2);
        Pass(1, process => PaceOf(process));
        Pass(0.05, process => PaceOf(process, need: process == 0 ? 9 : 0));
        _tables[1].All.Need.ShouldBe(0);
        Pass(60, process => PaceOf(process, need: process == 0 ? 5 : 0));
        _tables[1].All.Need.ShouldBe(5);
        Pass(0.3, process => PaceOf(process));
        _tables[1].All.Need.ShouldBe(0);
    }

    [Fact]
    public void A_process_that_comes_is_told_at_once_and_one_that_goes_is_forgotten()
    {
        Meet(0, 1);
        Pass(1, process => PaceOf(process, gradient: 1 + process));
        Meet(0, 1, 2);
        _tables[2].All.Gradients.Values.ShouldBe([1, 2, 3]);
        Meet(0, 2);
        _tables[2].All.Gradients.Keys.ShouldBe([0, 2]);
    }

    [Fact]
    public void Steady_figures_cost_few_lines_and_restless_ones_twenty_a_second()
    {
        Meet(0, 1, 2);
        Pass(10, process => PaceOf(process));
        (_lines / 3).ShouldBeLessThanOrEqualTo(8);
        _lines = 0;
        Pass(10, process => PaceOf(process, gradient: Math.Exp(2 * _now - 30)));
        (_lines / 3).ShouldBeInRange(150, 202);
    }

    [Theory]
    [InlineData("pace")]
    [InlineData("pace 1 2")]
    [InlineData("pace NaN")]
    [InlineData("pace 1 0 -1")]
    [InlineData("pace 1 x 1")]
    [InlineData("pace 1;1")]
    [InlineData("pace 1;1 NaN")]
    public void A_line_without_sense_is_no_pace(string line) => Pace.Parse(line).ShouldBeNull();

    [Theory]
    [InlineData(0.5, false, null)]
    [InlineData(
        0.8,
        false,
        "node 1 is 8 times slower than a typical node, and slows all: its gradient takes 800 ms, and a unit of time at least a quarter of that"
    )]
    [InlineData(0.1, true, null)]
    [InlineData(
        0.5,
        true,
        "node 1 has time for only 25 % of its gradients; the others take shorter steps to keep its weight, so the run needs 4 times the units"
    )]
    public void A_notice_names_it_once_if_it_slows_the_others(double slowest, bool shortens, string? expected)
    {
        List<string> notices = [];
        StragglerNotices stragglers = new(node => $"node {node}", notices.Add);
        Dictionary<int, double> gradients = new()
        {
            [0] = 0.1,
            [1] = slowest,
            [2] = 0.1,
        };
        for (double now = 0; now < 20; now += 0.25)
            stragglers.NameNodes(gradients, UnitRule.OfGradients(gradients.Values), Methods.Linear.DelayTolerance.Usual, shortens, now);
        if (expected is null)
            notices.ShouldBeEmpty();
        else
            notices.ShouldHaveSingleItem().ShouldStartWith(expected);
    }

    [Theory]
    [InlineData(0.001, 0.004)]
    [InlineData(5, 5)]
    [InlineData(3, 4)]
    public void The_busy_share_is_the_time_of_a_gradient_over_that_between_two_and_fades_in_a_pause(double gradient, double apart)
    {
        BusyShare busy = new();
        busy.At(100).ShouldBeNull();
        double now = 100;
        for (int k = 0; k < 1000; k++)
            busy.Add(gradient, now += apart);
        busy.At(now + gradient / 2)!.Value.ShouldBe(gradient / apart, 0.01);
        busy.At(now + 1000)!.Value.ShouldBe(0, 0.01);
    }

    private static Pace PaceOf(int process, double gradient = 0.1, double need = 0) =>
        new(need, Pace.None.Gradients.Add(process, gradient));

    private static Address AddressOf(int process) => new("akka", "gossip", "localhost", process + 1);

    private void Meet(params int[] processes)
    {
        foreach (int process in processes)
            _tables[process]
                .See([.. processes.Except([process]).Select(other => new UniqueAddress(AddressOf(other), 1))], (to, line) =>
                {
                    _lines++;
                    _tables[to.Port!.Value - 1].Hear(AddressOf(process), Pace.Parse(line)!, _now);
                });
    }

    private void Pass(double seconds, Func<int, Pace> paceOf)
    {
        for (double end = _now + seconds; _now < end; _now += Beat)
        for (int process = 0; process < _tables.Length; process++)
            _tables[process].Offer(paceOf(process), _now);
    }
}
