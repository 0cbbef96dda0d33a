using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;
using Gossip.Methods.Linear;
using Gossip.Objectives;

namespace Gossip.Cluster.Tests;

/// <summary>DADAO measures the constants of its objective, and a change of the machines says nothing about these.</summary>
public sealed class Changes_of_a_pool
{
    private const int Nodes = 6,
        Machines = 3;

    private const string Job =
        "{ problem: { loss: process, command: given }, graph: ring:6, "
        + "method: { name: dadao, constants: adaptive }, stop: { excess-loss: 1.0e-12, time: 100000 } }";

    /// <summary>Stages also fail without an accident, and the test waits until one of these has raised the margin.</summary>
    [Theory]
    [InlineData(Mishap.Freeze, 3.3)]
    [InlineData(Mishap.Freeze, 8)]
    [InlineData(Mishap.Kill, 3)]
    [InlineData(Mishap.Hang, 8)]
    public Task Lower_the_margin_of_L_and_raise_no_constant(Mishap kind, double seconds) => World.Each(10, async world =>
        {
            Parabola[] objectives = [.. Enumerable.Range(0, Nodes).Select(node => new Parabola(node))];
            world.WorkSeconds = _ => 0.2;
            Process[] all = [.. Enumerable.Range(0, Machines).Select(host => Start(world, objectives, host))];
            await all[0].Measures();

            await world.Until(() => all[0].Stage?.Margin > 1.2 || all[0].Code is not null);
            // By then, the stage has begun at all nodes, and is far from its end.
            await world.Run(0.1);
            AdaptiveStage before = all[0].Stage!;

            new Accident(kind, Victim: 2, seconds).Strike(world, all, hang: () => world.HangsUntil["p2"] = world.Now + seconds);

            await world.Until(() => all[0].Stage?.Start > before.Start);
            all[0].Stage!.Margin.ShouldBe(before.Margin / 1.25, tolerance: 1e-9);
            all[0].Stage!.L.ShouldBeLessThanOrEqualTo(Math.Max(before.L, 1.1 * objectives.Max(each => each.Steepest)) * (1 + 1e-9));
            await world.ShouldAllEndWell(all[0]);
            all[0].Model.ShouldBe(Parabola.OptimumOf(objectives), tolerance: 1e-3);
        });

    [Theory]
    [InlineData("{ name: dadao, constants: adaptive }")]
    [InlineData("lbfgs")]
    public Task Probe_the_code_of_no_node_that_stays(string method) => World.With(1, async world =>
        {
            Parabola[] objectives = [.. Enumerable.Range(0, Nodes).Select(node => new Parabola(node))];
            (world.WorkSeconds, world.ChargesPasses) = (_ => 1, true);
            Process first = Start(world, objectives, host: 0, $"method={method}");
            await first.Measures();
            Start(world, objectives, host: 1, $"method={method}");
            await first.Tells("p1 has nodes");
            int before = objectives[0].Gradients;

            await first.Tells("all nodes train again");

            // One may have been under way, two time the machine, and two begin the next stage.
            (objectives[0].Gradients - before).ShouldBeLessThanOrEqualTo(method == "lbfgs" ? 1 : 5);
        });

    private static Process Start(World world, Parabola[] objectives, int host, params string[] changes) =>
        world.Start(
            Experiment.Parse(Paper.Of(Job), "job.yaml", changes),
            new()
            {
                Name = $"p{host}",
                AnyNodes = true,
                Folder = "out",
                ObjectiveOf = node => objectives[node],
            }
        );

    /// <summary>An ill-conditioned quadratic that states neither μ nor L.</summary>
    private sealed class Parabola : IObjective
    {
        private readonly double[] _curvatures;
        private readonly double[] _centre;

        public Parabola(int node)
        {
            Random random = new(node);
            _curvatures = [.. Enumerable.Range(0, Dimension).Select(c => Math.Pow(1e-2, c / 7.0) * (0.5 + 1.5 * random.NextDouble()))];
            _curvatures[0] *= node == Nodes - 1 ? 1 : 0;
            _centre = [.. _curvatures.Select(_ => 4 * random.NextDouble() - 1)];
        }

        public int Dimension => 8;

        public double Mu => 0;

        public double L => double.PositiveInfinity;

        public int Gradients { get; private set; }

        public double Steepest => _curvatures.Max();

        public static double[] OptimumOf(Parabola[] all) =>
            [.. all[0]._centre.Select((_, c) => all.Sum(f => f._curvatures[c] * f._centre[c]) / all.Sum(f => f._curvatures[c]))];

        public double Value(ReadOnlySpan<double> x) =>
            x[..Dimension].ToArray().Select((each, c) => _curvatures[c] * Math.Pow(each - _centre[c], 2) / 2).Sum();

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            Gradients++;
            for (int c = 0; c < Dimension; c++)
                gradient[c] = _curvatures[c] * (x[c] - _centre[c]);
        }
    }
}
