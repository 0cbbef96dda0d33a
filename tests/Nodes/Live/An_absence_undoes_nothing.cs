using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Methods.Proximal;
using Gossip.Nodes.Cluster.Node;
using Gossip.Objectives;
using Gossip.Objectives.Terms;
using Gossip.Topology;

namespace Gossip.Nodes.Tests;

/// <summary>Live nodes in simulated time, on a network that loses, doubles and reorders. Errors are distances, not their squares.</summary>
public class An_absence_undoes_nothing
{
    private static readonly string[] s_graphs = ["ring:8", "path:5", "star:7", "complete:4", "path:2"];

    private static readonly Weather s_storm = new()
    {
        Lost = 0.1,
        Doubled = 0.1,
        Reordered = 0.1,
        MeanDelay = 0.02,
        GradientTime = 0.5,
    };

    [Theory]
    [InlineData("dadao")]
    [InlineData("falling mu")]
    [InlineData("4 bits")]
    [InlineData("memory")]
    public void A_node_that_returns_without_its_memory_finds_the_error_of_before_however_long_it_was_away(string method) =>
        Effort.Seeds(10, seed =>
        {
            using Simulation run = Start(method, seed, s_storm);
            RunUntil(run, () => run.Error() < 1e-8);
            double before = run.Error();
            int gone = (int)(seed % (ulong)run.Graph.Nodes);
            run.SetAside([gone], die: true);
            run.Run(run.Now + (seed % 2 == 0 ? 200 : 3));
            run.TakeBack([gone]);
            run.Run(run.Now + 30);
            WorstError(run, 100).ShouldBeLessThan(3 * before);
        });

    [Fact]
    public void Nor_does_a_rolling_update_from_old_checkpoints()
    {
        using Simulation run = Start("dadao", 5, s_storm);
        RunUntil(run, () => run.Error() < 1e-8);
        double before = run.Error();
        for (int node = 0; node < run.Graph.Nodes; node++)
        {
            run.SetAside([node], die: true);
            run.Run(run.Now + 20);
            run.TakeBack([node], checkpoint: [1, 1, 1]);
            run.Run(run.Now + 30);
            run.Error().ShouldBeLessThan(3 * before);
        }
    }

    [Fact]
    public void Nor_a_restart_of_all_from_their_checkpoints() => Effort.Seeds(5, seed =>
        {
            using Simulation run = Start("dadao", seed, s_storm);
            RunUntil(run, () => run.Error() < 1e-8);
            double before = run.Error();
            double[][] saved = [.. run.Alive.Select(node => node.Rows[0].ToArray())];
            for (int node = 0; node < saved.Length; node++)
                run.Kill(node);
            for (int node = 0; node < saved.Length; node++)
                run.Join(node, 2, saved[node]);
            WorstError(run, 100).ShouldBeLessThan(3 * before);
            RunUntil(run, () => run.Error() < 1e-12);
        });

    [Fact]
    public void Nor_one_in_which_the_majority_has_gone_on_before_the_last_comes()
    {
        using Simulation run = Start("dadao", 5, s_storm);
        RunUntil(run, () => run.Error() < 1e-8);
        double before = run.Error();
        double[][] saved = [.. run.Alive.Select(node => node.Rows[0].ToArray())];
        for (int node = 0; node < saved.Length; node++)
            run.Kill(node);
        for (int node = 1; node < saved.Length; node++)
            run.Join(node, 2, saved[node]);
        run.Run(run.Now + 300);
        run.Join(0, 2, saved[0]);
        run.Run(run.Now + 30);
        WorstError(run, 100).ShouldBeLessThan(3 * before);
    }

    [Fact]
    public void An_estimate_that_the_screen_forbids_stays_out_of_the_mean()
    {
        using Simulation run = Start("dadao", 5, s_storm);
        run.Screening = new() { Longest = 1e3 };
        for (int node = 0; node < run.Graph.Nodes; node++)
            run.Kill(node);
        for (int node = 0; node < run.Graph.Nodes; node++)
            run.Join(node, 2, node == 3 ? [1e30, 0, 0] : [0, 0, 0]);
        run.Run(run.Now + 30);
        run.Error().ShouldBeLessThan(10);
    }

    [Fact]
    public void With_a_penalty_too_whose_optimum_has_a_gradient()
    {
        IProximal term = new ElasticNet(0.2, 1, false);
        IObjective[] objectives = [.. Swarms.Dadao("ring:8").Objectives.Select(smooth => Composite.Of(smooth, term))];
        using Simulation run = new(GraphSpec.Parse("ring:8", 1), chi1 => Dadao.Create(0.5, 6, chi1), objectives, [], s_storm, 1);
        run.Run(1500);
        double[] optimum = run.Nodes[0]!.Rows[0].ToArray();
        run.SetAside([3], die: true);
        run.Run(run.Now + 200);
        run.DistanceTo(optimum).ShouldBeLessThan(1e-9);
        run.TakeBack([3]);
        run.Run(run.Now + 30);
        run.DistanceTo(optimum).ShouldBeLessThan(1e-9);
    }

    [Fact]
    public void What_the_others_have_learned_meanwhile_is_kept_if_it_is_better()
    {
        using Simulation run = Start("dadao", 5, s_storm);
        run.Run(1);
        double before = run.Error();
        run.Kill(0);
        run.Run(300);
        run.Join(0, 2);
        double[] theirs = run.Nodes[1]!.Rows[0].ToArray();
        RunUntil(run, () => run.Nodes[0]!.Exchanges > 0, step: 0.1);
        run.DistanceTo(theirs).ShouldBeLessThan(0.2 * before);
    }

    [Fact]
    public void After_a_node_is_given_up_the_dual_rows_are_the_deviations_of_the_gradients_at_the_common_point()
    {
        IObjective[] objectives = [.. Swarms.Dadao("ring:8").Objectives];
        using Simulation run = new("ring:8", new() { MeanDelay = 1e-7 }, 1);
        run.Run(50);
        run.Kill(2);
        RunUntil(run, () => run.Alive.All(node => node.Era == 2 && node.Rows[5][0] != 0), step: 0.001);
        LiveNode[] nodes = [.. run.Alive];
        double[] x = Padding.Copy(nodes[0].Rows[1]);
        double[][] gradients = [.. nodes.Select(node => GradientOf(objectives[node.Id], x))];
        for (int k = 0; k < nodes.Length; k++)
        for (int c = 0; c < 3; c++)
            nodes[k].Rows[4][c].ShouldBe(gradients.Average(gradient => gradient[c]) - gradients[k][c], 1e-6);

        static double[] GradientOf(IObjective objective, double[] x)
        {
            double[] gradient = new double[3];
            objective.Gradient(x, 0, gradient);
            return gradient;
        }
    }

    [Fact]
    public void The_dual_rows_sum_to_zero_although_the_wire_rounds()
    {
        using Simulation run = Start("dadao", 5, s_storm with { Float32 = true });
        run.Run(50);
        run.Kill(2);
        run.Run(100);
        run.Settle();
        run.Imbalance().ShouldBeLessThan(1e-12);
    }

    private static Simulation Start(string method, ulong seed, Weather weather)
    {
        string graph = s_graphs[seed % (ulong)s_graphs.Length];
        Func<double, LinearMethod> build = method switch
        {
            "falling mu" => chi1 => Dadao.WithFallingMu(0.2, 6, chi1),
            "4 bits" => chi1 => Dadao.Create(0.5, 6, chi1 / 2) with { Compression = new(new RotatedCoder(4), seed) },
            "memory" => _ => DriftMemory.AddTo(GossipSgd.Create(0.05), 2),
            _ => chi1 => Dadao.Create(0.5, 6, chi1),
        };
        return new(GraphSpec.Parse(graph, seed), build, [.. Swarms.Dadao(graph, 3, seed).Objectives], [], weather, seed);
    }

    private static void RunUntil(Simulation run, Func<bool> holds, double step = 10)
    {
        for (int steps = 0; !holds(); steps++)
        {
            steps.ShouldBeLessThan(50_000);
            run.Run(run.Now + step);
        }
    }

    private static double WorstError(Simulation run, int units) =>
        Enumerable
            .Range(0, units)
            .Max(_ =>
            {
                run.Run(run.Now + 1);
                return run.Error();
            });
}
