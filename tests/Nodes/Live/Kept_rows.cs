using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Tests;

/// <summary>Live nodes in simulated time that are set aside and return, on a network that loses, doubles and reorders.</summary>
public class Kept_rows
{
    private static readonly string[] s_graphs = ["ring:8", "path:5", "star:7", "complete:4"];

    private static readonly Weather s_storm = new()
    {
        Lost = 0.1,
        Doubled = 0.1,
        Reordered = 0.1,
        MeanDelay = 0.02,
        GradientTime = 0.5,
    };

    [Theory]
    [InlineData("paper")]
    [InlineData("certified")]
    [InlineData("tuned")]
    [InlineData("falling mu")]
    [InlineData("4 bits")]
    [InlineData("float32")]
    [InlineData("memory")]
    public void Have_shares_that_sum_to_zero_whenever_all_are_present_and_end_at_the_optimum_of_all(string method) =>
        Effort.Seeds(20, seed =>
        {
            using Simulation run = Start(method, seed);
            Random random = new((int)seed);
            for (int round = 0; round < 3; round++)
            {
                PlayAccidents(run, random);
                RunUntil(run, () => run.Present.Count() == run.Graph.Nodes && run.Alive.DistinctBy(node => node.Era).Count() == 1);
                run.Settle();
                double[][] shares = [.. run.Alive.Select(node => node.Rows.Share())];
                for (int c = 0; c < run.Dimension; c++)
                    shares.Sum(share => share[c]).ShouldBe(0, 1e-11 * shares.Max(share => Math.Abs(share[c])));
            }
            RunUntil(run, () => run.Error() < (method == "float32" ? 1e-4 : 1e-8));
        });

    [Theory, InlineData(true), InlineData(false)]
    public void Hold_the_others_at_the_optimum_of_all_and_need_no_gradient_to_begin_an_era(bool dies)
    {
        using Simulation run = new("ring:8", new() { MeanDelay = 1e-7 }, 1);
        RunUntil(run, () => run.Error() < 1e-9);
        double[] optimum = run.Optimum(Enumerable.Range(0, 8));

        run.SetAside([3], dies);
        run.Run(run.Now + 300);

        run.DistanceTo(optimum).ShouldBeLessThan(1e-8);
        run.Optimum([0, 1, 2, 4, 5, 6, 7]).Zip(optimum, (own, all) => Math.Abs(own - all)).Max().ShouldBeGreaterThan(1e-2);
        run.TakeBack([3]);
        run.Run(run.Now + 30);
        run.Present.Count().ShouldBe(8);
        run.DistanceTo(optimum).ShouldBeLessThan(1e-8);
        run.GradientsAtStarts.ShouldBe(0);
    }

    /// <summary>The curvatures differ so much between the nodes that a lost momentum or a wrong share costs the most.</summary>
    [FullTheory, InlineData("certified", 0.8), InlineData("tuned", 2)]
    public void Cost_little_time_although_a_node_is_always_away(string constants, double span)
    {
        const double κ = 7500;
        UnitsToGoal(period: 80).ShouldBeLessThan(3 * UnitsToGoal(period: int.MaxValue) / 2);

        int UnitsToGoal(int period)
        {
            using Simulation run = Hard("ring:8", κ, constants == "certified", span);
            return Flicker(run, period, away: 79, untilError: 1e-4, mostUnits: 10_000);
        }
    }

    /// <summary>Each node is lost every four hours, for two minutes. A unit of time lasts a quarter of a second.</summary>
    [LongFact]
    public void Cost_a_hundred_preemptible_nodes_little_time()
    {
        const int Period = 4 * 3600 * 4 / 100;
        const int Away = 120 * 4;
        int quiet = UnitsToGoal(int.MaxValue);
        int units = UnitsToGoal(Period);
        // A result needs all nodes.
        double ratio = (double)Math.Max(units, units / Period * Period + Away) / quiet;
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{ratio:0.00} times the quiet {quiet} units; {units} for the nodes that are present"
        );
        ratio.ShouldBeLessThan(1.3);

        int UnitsToGoal(int period)
        {
            using Simulation run = Hard("torus:10x10", κ: 7500, isCertified: false, span: 2);
            return Flicker(run, period, Away, untilError: 1e-4, mostUnits: 20_000);
        }
    }

    [LongFact]
    public void Make_tuned_constants_give_way_to_certified_ones_where_a_quarter_of_the_nodes_is_always_away()
    {
        using Simulation run = Hard("complete:8", 1e5, isCertified: false, span: 2);

        Flicker(run, period: 40, away: 80, untilError: 1e-3, mostUnits: 30_000);

        run.IsSafe.ShouldBeTrue();
    }

    /// <summary>Nodes die or are frozen, alone and together. They return apart, and often while an era starts.</summary>
    private static void PlayAccidents(Simulation run, Random random)
    {
        List<int> away = [];
        for (int accident = 0; accident < 8; accident++)
        {
            run.Run(run.Now + (random.Next(2) == 0 ? 0.6 : 15) * random.NextDouble());
            int[] nodes = [.. Enumerable.Range(0, run.Graph.Nodes).OrderBy(_ => random.Next()).Take(1 + random.Next(2))];
            int[] lost = [.. nodes.Except(away)];
            if (lost.Length > 0 && away.Count + lost.Length < run.Graph.Nodes)
            {
                run.SetAside(lost, die: random.Next(2) == 0);
                away.AddRange(lost);
                continue;
            }
            run.TakeBack([.. nodes.Intersect(away)]);
            away.RemoveAll(nodes.Contains);
        }
        run.TakeBack(away);
        run.Run(run.Now + 1);
    }

    /// <summary>Kills a node once in each period. Returns the units until the nodes that are present are near the optimum of all.</summary>
    private static int Flicker(Simulation run, int period, int away, double untilError, int mostUnits)
    {
        double[] optimum = run.Optimum(Enumerable.Range(0, run.Graph.Nodes));
        Random random = new(1);
        Dictionary<int, int> returning = [];
        for (int unit = 1; ; unit++)
        {
            unit.ShouldBeLessThan(mostUnits);
            run.Run(unit);
            if (returning.Remove(unit, out int back))
                run.TakeBack([back]);
            if (unit % period == 0)
                run.SetAside([returning[unit + away] = run.Alive.OrderBy(_ => random.Next()).First().Id], die: true);
            if (
                run.Present.Any()
                && run.Present.Average(node => Distance(node.Estimate(), optimum)) < untilError * Distance(new double[8], optimum)
            )
                return unit;
        }

        static double Distance(double[] x, double[] y) => Math.Sqrt(x.Zip(y, (a, b) => (a - b) * (a - b)).Sum());
    }

    private static Simulation Start(string method, ulong seed)
    {
        string graph = s_graphs[seed % (ulong)s_graphs.Length];
        Func<double, LinearMethod> build = method switch
        {
            "certified" or "tuned" => chi1 => Dadao.WithLongSteps(new(method == "certified", 0.3, 6, chi1)),
            "falling mu" => chi1 => Dadao.WithFallingMu(0.2, 6, chi1),
            "4 bits" => chi1 => Dadao.Create(0.5, 6, chi1 / 2) with { Compression = new(new RotatedCoder(4), seed) },
            "memory" => _ => DriftMemory.AddTo(GossipSgd.Create(0.05), 2),
            _ => chi1 => Dadao.Create(0.5, 6, chi1),
        };
        Weather weather = s_storm with { Float32 = method == "float32" };
        return new(GraphSpec.Parse(graph, seed), build, [.. Swarms.Dadao(graph, 3, seed).Objectives], [], weather, seed);
    }

    private static Simulation Hard(string spec, double κ, bool isCertified, double span)
    {
        Graph graph = GraphSpec.Parse(spec, 1);
        IObjective[] objectives = [.. Enumerable.Range(0, graph.Nodes).Select(node => new Parabola(node, new(node), κ))];
        Weather weather = new() { MeanDelay = 0.001, GradientTime = span };
        return new(graph, chi1 => Dadao.WithLongSteps(new(isCertified, 1 / κ, 1, chi1)), objectives, [], weather, 1)
        {
            SafeMethod = isCertified ? null : chi1 => Dadao.WithLongSteps(new(true, 1 / κ, 1, chi1)),
        };
    }

    private static void RunUntil(Simulation run, Func<bool> holds)
    {
        for (int steps = 0; !holds(); steps++)
        {
            steps.ShouldBeLessThan(2000);
            run.Run(run.Now + 5);
        }
    }

    /// <summary>Node 0 alone is steep in one direction, and alone flat in another.</summary>
    private sealed class Parabola(int node, Random random, double κ) : IObjective
    {
        private readonly double[] _curvature =
        [
            1 / κ,
            1,
            node == 0 ? 1 : 1 / κ,
            node == 0 ? 1 / κ : 1,
            random.Next(2) == 0 ? 1 : 1 / κ,
            Math.Pow(κ, -random.NextDouble()),
            5 / κ,
            1 / Math.Sqrt(κ),
        ];

        private readonly double[] _centre = [.. Enumerable.Range(0, 8).Select(_ => 4 * random.NextDouble() - 1)];

        public int Dimension => 8;

        public double Mu => 1 / κ;

        public double L => 1;

        public double Value(ReadOnlySpan<double> x) =>
            x[..8].ToArray().Select((at, c) => _curvature[c] * Math.Pow(at - _centre[c], 2) / 2).Sum();

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            for (int c = 0; c < Dimension; c++)
                gradient[c] = _curvature[c] * (x[c] - _centre[c]);
        }
    }
}
