using Gossip.Core;
using Gossip.Nodes.Live;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Tests;

/// <summary>Each seed is one run. A failing seed is in the message, and <c>GOSSIP_SEED</c> replays it alone.</summary>
public class Faults_in_simulated_time
{
    private static readonly string[] Graphs = ["ring:8", "path:5", "star:7", "barbell:8", "grid:3x3", "complete:4", "path:2"];

    private static readonly Weather Storm = new() { Lost = 0.1, Doubled = 0.1, Reordered = 0.1, MeanDelay = 0.02, GradientTime = 0.5 };

    [Fact]
    public void Whatever_the_network_does_every_exchange_is_applied_exactly_once_and_z_sums_to_zero() => Seeds(500, seed =>
    {
        using Simulation run = new(Graphs[seed % (ulong)Graphs.Length], Storm, seed);
        run.Run(60);
        run.Exchanges.ShouldBeGreaterThan(10);
        run.Settle();
        run.BothEndsAgree();
        run.Imbalance().ShouldBeLessThan(1e-12);
    });

    /// <summary>Every message takes 1, where nodes first expect 0.025.</summary>
    [Fact]
    public void A_slow_link_is_measured_and_not_flooded_with_resends()
    {
        using Simulation run = new("path:2", new() { MeanDelay = 1e9, MostDelay = 1 }, 1);
        run.Run(40);
        run.Nodes[0]!.Links.Single().Typical.ShouldBe(2, 1e-4);
        run.Nodes[0]!.TotalResends.ShouldBeLessThan(6);
    }

    /// <summary>Gradients take no time, and L/μ is 10⁶: the method makes no progress in so short a run, but shows whether it is stable.</summary>
    [FullTheory]
    [InlineData("ring:48")]
    [InlineData("star:16")]
    [InlineData("complete:16")]
    [LongData("hypercube:6")]
    [InlineData("torus:8x8")]
    [LongData("torus:11x11")]
    [InlineData("regular:64,d=3")]
    [LongData("exponential:64")]
    public void The_method_is_stable_however_much_its_exchanges_would_overlap(string spec)
    {
        IObjective[] objectives = [.. Swarms.Dadao(spec).Objectives];
        using Simulation run = new(GraphSpec.Parse(spec, 1), chi1 => Methods.Linear.Dadao.Create(0.5, 5e5, chi1), objectives, [], new() { MeanDelay = 0.02 }, 1);
        run.RunTo(Effort.Of(1000, 3000));
        run.Error().ShouldBeLessThan(3);
    }

    [Fact]
    public void In_a_storm_all_reach_the_exact_optimum() => Seeds(40, seed =>
    {
        using Simulation run = new(Graphs[seed % (ulong)Graphs.Length], Storm, seed);
        run.RunTo(1500);
        run.Error().ShouldBeLessThan(1e-9);
    });

    /// <summary>Four stages end at the times 12, 36, 84 and 180, while exchanges are under way.</summary>
    [Fact]
    public void Nodes_that_change_their_stage_one_by_one_keep_the_sum_of_z_and_reach_the_optimum() => Seeds(40, seed =>
    {
        string graph = Graphs[seed % (ulong)Graphs.Length];
        using Simulation run = new(GraphSpec.Parse(graph, seed), chi1 => Methods.Linear.Dadao.WithFallingMu(0.02, 6, chi1), [.. Swarms.Dadao(graph, 3, seed).Objectives], [], Storm, seed);
        run.RunTo(6000);
        run.Error().ShouldBeLessThan(1e-9);
        run.Settle();
        run.BothEndsAgree();
        run.Imbalance().ShouldBeLessThan(1e-10);
    });

    [Fact]
    public void After_deaths_the_survivors_reach_the_exact_optimum_of_what_is_left() => Seeds(40, seed =>
    {
        using Simulation run = new("ring:8", Storm, seed);
        run.Run(20 + seed % 17);
        int first = (int)(seed % 8);
        run.Kill(first);
        run.Run(run.Now + 0.3 * (seed % 5));
        if (seed % 2 == 0)
        {
            run.Kill((first + 2) % 8);
            run.Kill((first + 5) % 8);
        }
        run.RunTo(run.Time + 1500);
        run.Error().ShouldBeLessThan(1e-9);
        run.Settle();
        run.Imbalance().ShouldBeLessThan(1e-11);
    });

    [Fact]
    public void After_a_return_all_reach_the_optimum_of_all() => Seeds(40, seed =>
    {
        string graph = Graphs[seed % 5];
        using Simulation run = new(graph, Storm, seed);
        run.Run(30);
        int gone = (int)(seed % (ulong)run.Graph.Nodes);
        run.Kill(gone);
        run.Run(run.Now + 25);
        run.Join(gone, 2);
        run.RunTo(run.Time + 1500);
        run.Error().ShouldBeLessThan(1e-9);
    });

    [Fact]
    public void On_other_links_exchanges_under_way_are_applied_once_and_all_reach_the_exact_optimum_also_after_a_death() => Seeds(40, seed =>
    {
        using Simulation run = new("ring:8", Storm with { MeanDelay = 0.1 }, seed);
        foreach (string links in (string[])["star:8", "barbell:8", "path:8", "hypercube:3"])
        {
            run.Run(run.Now + 3);
            run.Relink(UniformRates.Smallest(GraphSpec.Parse(links, seed)));
        }
        run.Run(run.Now + 30);
        if (seed % 2 == 0) run.Kill(7);
        run.RunTo(run.Time + 1500);
        run.Error().ShouldBeLessThan(1e-9);
        run.Nodes[0]!.Links.Where(link => run.Nodes[0]!.Rate(link) > 0).Select(link => link.Peer).Order().ShouldBe([1, 2, 4]);
        run.Alive.Select(node => (node.Era, node.EraTime)).Distinct().ShouldHaveSingleItem();
        run.Settle();
        run.BothEndsAgree();
        run.Imbalance().ShouldBeLessThan(1e-11);
    });

    [Theory]
    [InlineData(0.2)] // shorter than the news takes to go round: not everybody sees every change
    [InlineData(5)]
    [InlineData(60)]
    public void However_often_members_come_and_go_the_error_stays_below_what_the_objectives_differ_by_and_then_all_reach_the_optimum(double span) => Seeds(4, seed =>
    {
        using Simulation run = new("exponential:16", Storm, seed);
        CounterStream stream = new(seed, RandomStreamId.Solver, 78);
        Draws draws = stream.From();
        double worst = 0;
        run.Run(50);
        for (uint change = 2; change < 42; change++)
        {
            int node = draws.Below(16);
            if (run.Nodes[node] is null) run.Join(node, change);
            else if (run.Nodes.Count(n => n is not null) > 5) run.Kill(node);
            run.Run(run.Now + 2 * span * draws.Uniform());
            worst = Math.Max(worst, run.Error());
        }
        worst.ShouldBeLessThan(2 * run.Spread());
        run.RunTo(run.Time + 3000);
        run.Error().ShouldBeLessThan(1e-9);
        run.Settle();
        run.BothEndsAgree();
        run.Imbalance().ShouldBeLessThan(1e-11);
    });

    [FullTheory]
    [InlineData("ring", 3, 5, 16, 32)]
    [InlineData("path", 2, 3, 16, 32)]
    [InlineData("star", 2, 3, 16, 32)]
    [InlineData("barbell", 4, 6, 16, 32)]
    public void Whatever_its_shape_and_size_a_graph_comes_to_its_optimum(string shape, params int[] sizes)
    {
        foreach (int n in sizes.Where(n => n <= Effort.Of(16, 32)))
        {
            using Simulation run = new($"{shape}:{n}", Storm, 1);
            for (int k = 0; k < 40 && !(run.Error() < 1e-9); k++) run.RunTo(run.Time + 1500);
            run.Error().ShouldBeLessThan(1e-9, $"{shape}:{n}");
        }
    }

    [Fact]
    public void With_32_bits_on_the_wire_z_still_sums_to_zero_and_the_error_ends_near_their_last_digit()
    {
        double worst = 0, exact = 0;
        foreach (string graph in Graphs)
        {
            using Simulation run = new(graph, Storm with { Float32 = true }, 3), doubles = new(graph, Storm, 3);
            run.RunTo(1500);
            doubles.RunTo(1500);
            (worst, exact) = (Math.Max(worst, run.Error()), Math.Max(exact, doubles.Error()));
            run.Settle();
            run.BothEndsAgree();
            run.Imbalance().ShouldBeLessThan(1e-12);
        }
        TestContext.Current.SendDiagnosticMessage("error with 32 bits {0:E1}, with 64 bits {1:E1}", worst, exact);
        worst.ShouldBeLessThan(1e-6);
        worst.ShouldBeGreaterThan(1e-10); // or nothing was rounded
        exact.ShouldBeLessThan(1e-9);
    }

    private static void Seeds(ulong count, Action<ulong> run) => Effort.Seeds(count, run);
}
