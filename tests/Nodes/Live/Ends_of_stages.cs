using Gossip.Methods.Linear;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Tests;

/// <summary>Live nodes with adaptive constants. An era has an odd count if it has a census, and else an even one.</summary>
public sealed class Ends_of_stages
{
    private static readonly string[] s_graphs = ["ring:24", "path:5", "star:7", "torus:5x5", "complete:4"];

    /// <summary>Messages take up to half a unit, so short stages end before their last sum has reached all nodes.</summary>
    [Fact]
    public void Need_no_census_however_messages_overtake_each_other() => Effort.Seeds(100, seed =>
        {
            using Simulation run = Start(
                new()
                {
                    Reordered = 0.1,
                    MeanDelay = 0.1,
                    GradientTime = 0.1,
                },
                seed
            );

            HashSet<ulong> eras = Converge(run);

            eras.Where(era => era % 2 == 1).ShouldBe([1UL]);
            eras.Count.ShouldBeGreaterThan(4);
        });

    [Fact]
    public void Lead_to_the_optimum_whatever_the_network_loses() => Effort.Seeds(100, seed =>
        {
            using Simulation run = Start(
                new()
                {
                    Lost = 0.1,
                    Doubled = 0.1,
                    Reordered = 0.1,
                    MeanDelay = 0.02,
                    GradientTime = 0.5,
                },
                seed
            );

            Converge(run);
            run.Kill(1);
            run.Join(1, incarnation: 2);
            run.Run(run.Now + 20);
            Converge(run);
        });

    private static Simulation Start(Weather weather, ulong seed)
    {
        string graph = s_graphs[seed % (ulong)s_graphs.Length];
        IObjective[] objectives = [.. Swarms.Dadao(graph, 3, seed).Objectives];
        return new(GraphSpec.Parse(graph, seed), MethodOf, objectives, [], weather, seed);

        static LinearMethod MethodOf(double chi1) => Of(1, 1, chi1) with { Adaptation = new((μ, l) => Of(μ, l, chi1)) };

        static LinearMethod Of(double μ, double l, double chi1) => Dadao.WithLongSteps(new(IsCertified: false, μ, l, chi1));
    }

    /// <summary>Runs until all nodes report the goal, which must then hold. Returns the eras that they have been in.</summary>
    private static HashSet<ulong> Converge(Simulation run)
    {
        HashSet<ulong> eras = [];
        for (double end = run.Now + 5000; !run.Alive.All(node => node is { IsTicking: true, Stage.Excess: < 1e-9 }); run.Run(run.Now + 0.1))
        {
            run.Now.ShouldBeLessThan(end);
            eras.UnionWith(run.Alive.Select(node => node.Era));
        }
        run.Error().ShouldBeLessThan(1e-4 * run.Spread());
        return eras;
    }
}
