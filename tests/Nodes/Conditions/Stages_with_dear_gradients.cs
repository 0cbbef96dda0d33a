using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Tests.Conditions;

/// <summary>Adaptive constants, where each node has a processor and a gradient lasts two units of time.</summary>
public sealed class Stages_with_dear_gradients
{
    private const double Seconds = 0.05;

    /// <summary>The first stages last three units. Among many nodes, one has its first gradient then, and none has a second.</summary>
    [Fact]
    public void Measure_a_secant_among_many_nodes_and_throw_few_gradients_away()
    {
        using SimulatedCluster cluster = Start("complete:32", out Func<long> applied);

        RunUntil(cluster, () => cluster.Alive.All(node => node.ExcessLoss < 1e-9));

        cluster.Time.ShouldBeLessThan(600);
        // An end takes one gradient of each node, and a second where the loss has not clearly fallen.
        long atEnds = cluster.Alive.Sum(node => (long)node.Era / 2 + 1);
        (cluster.Alive.Sum(node => node.Gradients) - applied()).ShouldBeLessThan(2 * atEnds);
    }

    [Fact]
    public void Go_on_when_a_node_returns_in_time_and_claim_no_goal_until_their_end()
    {
        using SimulatedCluster cluster = Start("ring:8", out _);
        LiveNode first = cluster.Alive.First();
        RunUntil(cluster, () => first is { IsTicking: true, Time: > 30 } && first.Stage!.End > first.Time + 7);
        AdaptiveStage stage = first.Stage!;

        cluster.Kill(4, returnsAfter: Seconds / 2);

        RunUntil(cluster, () => cluster.IsWhole && cluster.Alive.All(node => node.IsTicking));
        cluster.Alive.ShouldAllBe(node => node.Stage!.Start == stage.Start && node.ExcessLoss == null);
        RunUntil(cluster, () => cluster.Alive.All(node => node.ExcessLoss < 1e-9));
    }

    /// <summary>A process looks at its clock seldom after long units, so whole stages may pass between two looks.</summary>
    [Fact]
    public void Leave_no_long_unit_behind_when_gradients_become_cheap()
    {
        using SimulatedCluster cluster = Start("ring:8", out _);
        cluster.GradientSeconds = _ => 4;
        RunUntil(cluster, () => cluster.Unit > 0.5);

        cluster.GradientSeconds = _ => 0.01;

        RunUntil(cluster, () => cluster.Time > 40);
        (double seconds, double time) = (cluster.Now, cluster.Time);
        cluster.Run(1);
        double unit = (cluster.Now - seconds) / (cluster.Time - time);
        cluster.Unit.ShouldBeInRange(unit / 1.5, unit * 1.5);
    }

    private static SimulatedCluster Start(string graph, out Func<long> applied)
    {
        IObjective[] objectives = [.. Swarms.Dadao(graph).Objectives];
        HostedNode[] nodes = [.. objectives.Select((objective, node) => new HostedNode(node, objective, new double[6 * 3]))];
        long count = 0;
        applied = () => count;
        Players players = new((chi1, _) => Of(1, 1, chi1) with { Adaptation = new((μ, l) => Of(μ, l, chi1)) }, nodes)
        {
            IsAccelerated = true,
            ExpectedSeconds = Seconds,
            Applied = (_, link) => count += link is null ? 1 : 0,
        };
        return new(UniformRates.Smallest(GraphSpec.Parse(graph, 1)), players, nodes.Length, seed: 1) { GradientSeconds = _ => Seconds };

        static LinearMethod Of(double μ, double l, double chi1) => Dadao.WithLongSteps(new(IsCertified: false, μ, l, chi1));
    }

    private static void RunUntil(SimulatedCluster cluster, Func<bool> holds)
    {
        for (; !holds(); cluster.Run(Seconds / 10))
            cluster.Now.ShouldBeLessThan(60);
    }
}
