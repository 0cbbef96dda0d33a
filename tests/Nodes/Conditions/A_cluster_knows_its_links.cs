using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Nodes.Engines.State;
using Gossip.Nodes.Engines.Timing;
using Gossip.Objectives;
using Gossip.Topology;
using Gossip.Topology.Spectra;
using Gossip.Wire;

namespace Gossip.Nodes.Tests.Conditions;

/// <summary>Simulated processes probe their links, and with measured costs choose rates for them. Gradients take 20 ms.</summary>
public class A_cluster_knows_its_links
{
    private static readonly RatedGraph s_complete = UniformRates.Smallest(GraphSpec.Parse("complete:6", 1));
    private readonly SortedRows _rows = new(6, 1);

    [Theory]
    [InlineData("dadao", @"6\.\d")]
    [LongData("dadao certified", @"2\d")]
    [LongData("dadao tuned", "1[01]")]
    public void Rates_move_away_from_a_link_that_slows_and_return_when_it_heals(string method, string milliseconds)
    {
        using SimulatedCluster run = Measuring(_rows.PlayersOf(method));
        run.Run(3);
        Plans(run).ShouldBeEmpty();

        run.Cables = (one, other) => new(Delay: (one, other) == (1, 4) ? 0.15 : 1e-4);
        run.Run(8);
        Rates(run).Rates[s_complete.Graph.IndexOf(1, 4)].ShouldBe(0);
        (Spectrum.Of(Rates(run)).Chi1 * Spectrum.Of(Rates(run)).Chi2).ShouldBe(0.5, 1e-6);
        UnitsInASecond(run).ShouldBeGreaterThan(32);
        Plans(run)
            .ShouldHaveSingleItem()
            .ShouldMatch($@"between node 1 and node 4 takes about (29|3\d)\d ms, and is left out; .* {milliseconds} ms instead of");

        run.Cables = (_, _) => new();
        run.Run(12);
        Rates(run).Rates.ShouldBe(s_complete.Rates);
        Plans(run).Length.ShouldBe(2);
        Plans(run)[1].ShouldMatch("between node 1 and node 4 .* is used again");
        run.Run(25);
        run.Alive.ShouldAllBe(node => _rows.DistanceOf(SimulatedCluster.EstimateOf(node)) < 1e-4);
    }

    [Fact]
    public void The_first_plan_comes_within_the_first_units()
    {
        using SimulatedCluster run = Measuring(_rows.PlayersOf("dadao certified"));
        run.Cables = (one, other) => new(Delay: (one, other) == (1, 4) ? 0.15 : 1e-4);
        while (Plans(run).Length == 0 && run.Now < 10)
            run.Run(0.05);
        run.Now.ShouldBeLessThan(1.5);
        run.Time.ShouldBeLessThan(30);
    }

    /// <summary>Some link between the centres is needed.</summary>
    [Fact]
    public void Between_two_centres_the_unit_is_less_than_a_round_trip_and_jitter_changes_no_plan()
    {
        RatedGraph four = UniformRates.Smallest(GraphSpec.Parse("complete:4", 1));
        using SimulatedCluster run = new(four, new SortedRows(4, 1).PlayersOf("dadao tuned"), 4, 1);
        run.Cables = (one, other) => new(Delay: one / 2 == other / 2 ? 1e-4 : 0.04);
        run.MeasureCosts();
        run.Run(60);
        (run.Now / run.Time).ShouldBeInRange(0.5 * 0.08, 0.8 * 0.08);
        Plans(run).ShouldBeEmpty();
    }

    [Fact]
    public void Links_that_take_turns_to_be_some_milliseconds_slower_change_no_plan()
    {
        using SimulatedCluster run = new(s_complete, _rows.PlayersOf("dadao certified"), 6, 1) { GradientSeconds = _ => 1e-3 };
        run.MeasureCosts();
        foreach (int late in Enumerable.Range(1, 3))
        {
            run.Cables = (one, other) => new(Delay: (one, other) == (0, late) ? 3e-3 : 1e-3);
            run.Run(4);
        }
        Plans(run).ShouldBeEmpty();
    }

    [Fact]
    public void A_plan_without_a_slow_link_stays_connected_when_a_member_goes()
    {
        RatedGraph ring = UniformRates.Smallest(GraphSpec.Parse("ring:6", 1));
        using SimulatedCluster run = new(ring, _rows.PlayersOf("dadao"), 6, 1);
        run.GradientSeconds = _ => 0.02;
        run.Cables = (one, other) => new(Delay: (one, other) == (0, 1) ? 0.15 : 1e-4);
        run.MeasureCosts();
        run.Run(3);
        Rates(run).Rates[ring.Graph.IndexOf(0, 1)].ShouldBe(0);
        run.Kill(3, returnsAfter: 100);
        run.Run(12);
        double.IsFinite(run.Alive.First().Epoch.Chi1).ShouldBeTrue();
        UnitsInASecond(run).ShouldBeGreaterThan(0.5);
    }

    [Fact]
    public void A_link_that_dies_while_its_ends_live_is_left_out()
    {
        (SortedRows rows, RatedGraph rated) = (new(20, 1), UniformRates.Smallest(GraphSpec.Parse("complete:20", 1)));
        using SimulatedCluster run = new(rated, rows.PlayersOf("dadao certified"), 20, 1) { GradientSeconds = _ => 0.02 };
        run.MeasureCosts();
        run.Run(2);
        run.Cables = (one, other) => new(Lost: (one, other) == (0, 4) ? 1 : 0);
        run.Run(40);
        Rates(run).Rates[rated.Graph.IndexOf(0, 4)].ShouldBe(0);
        run.Alive.ShouldAllBe(node => rows.DistanceOf(SimulatedCluster.EstimateOf(node)) < 1e-4);
    }

    [Theory]
    [InlineData("ring:6", "dadao", 2e-5, 1)]
    [LongData("barbell:6", "dadao", 2e-5, 1)]
    [InlineData("complete:6", "dadao certified", 0.1, 1)]
    [LongData("ring:6", "dadao tuned", 0.5, 1)]
    [InlineData("ring:6", "dadao tuned", 0.2, 5)]
    [LongData("ring:6", "ad-psgd", 0.02, 1)]
    [InlineData("complete:6", "ad-psgd", 0.2, 2)]
    public void The_predicted_seconds_are_those_that_the_nodes_take(string graph, string method, double gradient, double slowness)
    {
        (RatedGraph rated, Players players) = (UniformRates.Smallest(GraphSpec.Parse(graph, 1)), _rows.PlayersOf(method));
        double[] gradients = [slowness * gradient, .. Enumerable.Repeat(gradient, 5)];
        using SimulatedCluster run = new(rated, players, 6, 1)
        {
            Cables = (one, _) => new(Delay: 0.02 * (1 + one)) { Jitter = 0 },
            GradientSeconds = node => gradients[node],
        };
        run.Run(200);
        ClusterPace pace = new(gradients, players.Method(1, 0.5).Delays) { AwaitsGradients = players.IsAccelerated };
        OrderedTiming timing = new(rated, rated.Graph.Edges.Select(edge => 0.02 * (1 + edge.I)), pace);
        (timing.SecondsAt(run.Time) / run.Now).ShouldBe(1, 0.1);
    }

    [Fact]
    public void A_thin_link_is_left_out_and_probes_go_on_measuring_its_bandwidth()
    {
        const int Numbers = 20_000;
        HostedNode[] nodes = [.. Enumerable.Range(0, 6).Select(node => new HostedNode(node, new Bowl(Numbers), new double[Numbers]))];
        using SimulatedCluster run = Measuring(new((_, _) => GossipSgd.Create(0.1), nodes));
        run.Cables = (one, other) => new(Delay: 1e-3) { Bandwidth = (one, other) == (1, 4) ? 2e5 : 1e8 };
        run.Run(3);
        Rates(run).Rates[s_complete.Graph.IndexOf(1, 4)].ShouldBe(0);
        run.Cables = (one, other) => new(Delay: 1e-3) { Bandwidth = (one, other) == (1, 4) ? 1e5 : 1e8 };
        run.Run(12);

        EdgeReport thin = run.Reports()[1].Edges.Single(edge => edge.Peer == 4);
        thin.BitsPerSecond.ShouldBe(64 * 1e5, 64 * 0.25e5);
        thin.Ping.ShouldBeInRange(2e-3, 8e-3);
    }

    [Fact]
    public void Probes_of_many_links_stay_a_twentieth_of_the_traffic_beyond_the_first()
    {
        const int Nodes = 60;
        RatedGraph rated = UniformRates.Smallest(GraphSpec.Parse($"complete:{Nodes}", 1));
        using SimulatedCluster run = new(rated, new SortedRows(Nodes, 1).PlayersOf("dadao"), 2, 1);
        run.GradientSeconds = _ => 0.02;
        run.Run(5);

        long exchanges = run.Bytes[EdgeMessageKind.Message];
        long first = Nodes * 16 * 4 * 64;
        (run.Bytes[EdgeMessageKind.Probe] + run.Bytes[EdgeMessageKind.Echo]).ShouldBeInRange(first / 2, first + exchanges / 20);
    }

    private static SimulatedCluster Measuring(Players players)
    {
        SimulatedCluster run = new(s_complete, players, 6, 1) { GradientSeconds = _ => 0.02 };
        run.MeasureCosts();
        return run;
    }

    private static string[] Plans(SimulatedCluster run) =>
        [.. run.Notices.Where(notice => notice.StartsWith("new rates", StringComparison.Ordinal))];

    private static RatedGraph Rates(SimulatedCluster run) => run.Alive.First().Epoch.Rated;

    private static double UnitsInASecond(SimulatedCluster run)
    {
        double before = run.Time;
        run.Run(2);
        return (run.Time - before) / 2;
    }

    /// <summary>The gradient of |x|²/2.</summary>
    private sealed class Bowl(int dimension) : IObjective
    {
        public int Dimension => dimension;

        public double Mu => 1;

        public double L => 1;

        public double Value(ReadOnlySpan<double> x) => 0;

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => x[..dimension].CopyTo(gradient);
    }
}
