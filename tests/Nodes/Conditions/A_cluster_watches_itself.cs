using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Nodes.Engines.State;
using Gossip.Topology;

namespace Gossip.Nodes.Tests.Conditions;

/// <summary>What simulated processes notice by themselves: slow links, silent neighbours, convergence and divergence.</summary>
public class A_cluster_watches_itself
{
    private static readonly RatedGraph s_ring = UniformRates.Smallest(GraphSpec.Parse("ring:4", 1));
    private readonly SortedRows _rows = new(4, 1);

    [Fact]
    public void A_slow_link_lengthens_the_unit_by_one_way_for_each_exchange_is_named_once_and_is_forgotten_when_it_heals()
    {
        using SimulatedCluster run = new(s_ring, _rows.PlayersOf("dadao"), 4, 1);
        run.Run(1);
        run.Cables = (one, other) => new(Delay: (one, other) == (0, 1) ? 0.15 : 1e-4);
        run.Run(60);
        (run.Unit / s_ring.Rates[0]).ShouldBeInRange(0.1, 0.24);
        run.Notices.ShouldHaveSingleItem().ShouldMatch(@"^the link between node 0 and node 1 slows all: an exchange takes 3\d\d");
        run.Cables = (_, _) => new();
        run.Run(10);
        double healed = run.Time;
        run.Run(1);
        (run.Time - healed).ShouldBeGreaterThan(100);
    }

    [Fact]
    public void Time_stands_still_while_a_process_is_stopped_and_its_neighbours_say_for_whom_they_wait()
    {
        using SimulatedCluster run = new(s_ring, _rows.PlayersOf("dadao"), 4, 1);
        run.Run(1);
        double before = run.Time;
        run.Pause(0, 6);
        run.Run(5.9);
        // Each node goes on until it meets a neighbour that waits.
        (run.Time - before).ShouldBeLessThan(9);
        run.Notices.ShouldContain(notice => notice.StartsWith("the clocks wait for node 0", StringComparison.Ordinal));
        run.Run(2);
        (run.Time - before).ShouldBeGreaterThan(100);
    }

    [Theory]
    [InlineData(true, "node 5: its gradient is late")]
    [InlineData(false, "node [56]: the link between node 5 and node 6 is silent")]
    public void Every_process_names_the_root_of_its_wait_after_three_seconds_and_still_reports(bool isGradient, string root)
    {
        using SimulatedCluster run = new(
            UniformRates.Smallest(GraphSpec.Parse("path:24", 1)),
            new SortedRows(24, 1).PlayersOf("dadao"),
            12,
            1
        );
        run.Run(0.5);
        if (isGradient)
            run.GradientSeconds = node => node == 5 ? 100 : 2e-5;
        else
            run.Cables = (one, other) => new(Lost: (one, other) == (2, 3) ? 1 : 0);
        run.Run(2.9);
        run.Notices.ShouldBeEmpty();
        run.Run(0.6);
        run.Notices.Count.ShouldBe(12);
        run.Run(10);
        run.Notices.Count.ShouldBe(12);
        run.Notices.ForEach(notice => notice.ShouldMatch($"^the clocks wait for {root}, and has held them back for 3 s$"));
        run.Reports().Length.ShouldBe(24);
    }

    [Theory]
    [InlineData("ad-psgd", 2e-5)]
    [InlineData("ad-psgd", 0.01)]
    [InlineData("sea-omd", 0.01)]
    public void Averaging_methods_wait_for_no_gradient(string method, double seconds)
    {
        using SimulatedCluster run = new(s_ring, _rows.PlayersOf(method), 4, 1) { GradientSeconds = _ => seconds };
        run.Run(2);
        run.GradientSeconds = node => node == 3 ? 100 : seconds;
        long before = run.Alive.Last().Exchanges;
        run.Run(4);
        (run.Alive.Last().Exchanges - before).ShouldBeGreaterThan(300);
    }

    [Fact]
    public void The_log_follows_eras_and_spans()
    {
        using SimulatedCluster run = new(s_ring, _rows.PlayersOf("dadao tuned"), 4, 1) { GradientSeconds = node => node == 0 ? 0.1 : 0.02 };
        run.Run(5);
        run.Log.Last(line => line.StartsWith("node 0", StringComparison.Ordinal)).ShouldMatch(@"a span of (4|3\.\d+) units");
        run.Log.Last(line => line.StartsWith("node 1", StringComparison.Ordinal)).ShouldMatch(@"a span of (0\.[6-9]|1\.0)\d* units");
        run.Kill(3, returnsAfter: 1);
        run.Run(2);
        run.Log.ShouldContain(FormattableString.Invariant($"node 3: era 2 begins at time {run.Alive.First().EraTime:0.###}"));
    }

    [Theory]
    [InlineData("dadao")]
    [InlineData("dadao tuned")]
    public void Nodes_rest_at_the_optimum_and_wake_when_a_member_goes_or_comes(string method)
    {
        using SimulatedCluster run = new(s_ring, _rows.PlayersOf(method), 4, 1, isUnattended: true);
        RestsAtTheOptimum();
        run.Kill(3, returnsAfter: 30);
        run.Run(25);
        Distance().ShouldBeGreaterThan(0.1);
        run.Run(6);
        RestsAtTheOptimum();

        void RestsAtTheOptimum()
        {
            run.Run(15);
            double before = run.Time;
            run.Run(10);
            (run.Time - before).ShouldBeLessThan(15, $"from time {before}");
            Distance().ShouldBeLessThan(1e-12);
        }

        double Distance() => run.Alive.Max(node => _rows.DistanceOf(SimulatedCluster.EstimateOf(node)));
    }

    [Fact]
    public void Nodes_with_plain_steps_never_rest_for_their_rows_go_on_moving()
    {
        using SimulatedCluster run = new(s_ring, _rows.PlayersOf("ad-psgd"), 4, 1, isUnattended: true);
        run.Run(4);
        double before = run.Time;
        run.Run(1);
        (run.Time - before).ShouldBeGreaterThan(100);
    }

    [Fact]
    public void Nodes_find_that_they_diverge_long_before_their_numbers_overflow()
    {
        Players players = _rows.PlayersOf("ad-psgd") with { Method = (_, _) => GossipSgd.Create(2.6) };
        using SimulatedCluster run = new(s_ring, players, 4, 1, isUnattended: true);
        run.Run(2);
        run.Notices.ShouldContain("node 0: have grown by a factor of more than 1e8");
    }

    [Theory, InlineData(1), InlineData(2), InlineData(3)]
    public void A_learner_that_returns_after_the_others_have_ended_does_not_take_over_and_is_named(ulong seed)
    {
        Players players = _rows.PlayersOf("sea-omd");
        using SimulatedCluster run = new(s_ring, players, 4, seed);
        run.GradientSeconds = _ => 0.002;
        run.Run(1);
        double[] checkpoint = SimulatedCluster.EstimateOf(run.Alive.Last());
        run.Kill(3, returnsAfter: 20);
        run.Run(19);
        double[] before = SimulatedCluster.EstimateOf(run.Alive.First());
        run.Run(20);
        players.Nodes.ShouldAllBe(node => ((ILiveState)node.Objective).RoundsLeft == 0);
        // Its own optimum has the intercept 2.5, and its old checkpoint is a quarter of the mean.
        SimulatedCluster.EstimateOf(run.Alive.First())[0].ShouldBe(0.75 * before[0] + 0.25 * checkpoint[0], 0.15);
        run.Underweighted.ShouldBe([3]);
    }

    [Theory]
    [InlineData(0.3)]
    [InlineData(0.8)]
    [InlineData(1.2)]
    [InlineData(4)]
    public void The_share_of_ticks_that_a_busy_node_takes_is_that_of_a_queue_played_out(double duration)
    {
        const int Ticks = 200_000;
        Core.Draws draws = new Core.CounterStream(1, Core.RandomStreamId.Solver, 80).From();
        (double time, double freeAt, int taken) = (0, 0, 0);
        for (int tick = 0; tick < Ticks; tick++)
        {
            time -= Math.Log(draws.Uniform());
            if (freeAt - time <= UnitRule.MostWaitingTicks * duration)
                (freeAt, taken) = (Math.Max(freeAt, time) + duration, taken + 1);
        }
        SpeedRule.ShareOfTicks(duration).ShouldBe((double)taken / Ticks, 0.005);
    }
}
