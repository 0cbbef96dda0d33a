using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Tests.Conditions;

/// <summary>
/// Searches for gradients whose durations make DADAO diverge. Each node is a simulated process with a hard quadratic, and chooses its spans by
/// the product's rule. A run is stable if it reaches the goal within <see cref="MostUnits"/> times the units that cheap gradients need.
/// </summary>
public class Spans_of_gradients(ITestOutputHelper output)
{
    private const double Fast = 0.01;
    private const double MostUnits = 4;
    private const int D = 8;

    /// <summary>Curvatures between μ and L, one of which may resonate with a span.</summary>
    private static readonly double[] s_shares = [0.1, 0.3, 0.5, 0.75];

    /// <summary>How many times slower than <see cref="Fast"/> a gradient is: by the node's place from 0 to 1, the seconds, and a uniform draw.</summary>
    private static readonly Dictionary<string, Func<double, double, double, double>> s_slowdowns = new()
    {
        ["all equal"] = (_, _, _) => 1,
        ["half are twice as slow"] = (place, _, _) => place < 0.5 ? 1 : 2,
        ["half are 2.5 times as slow"] = (place, _, _) => place < 0.5 ? 1 : 2.5,
        ["the first is ten times as slow"] = (place, _, _) => place == 0 ? 10 : 1,
        ["speeds are spread"] = (place, _, _) => 1 + 3 * place * place,
        ["exponential durations"] = (_, _, u) => -Math.Log(u),
        ["rare hiccups"] = (_, _, u) => u < 0.1 ? 30 : 1,
        ["all slow down at once"] = (_, now, _) => now % 4 < 3 ? 10 : 1,
        ["all flutter"] = (_, now, _) => now % 0.2 < 0.15 ? 3 : 1,
        ["halves take turns"] = (place, now, _) => place < 0.5 == now % 6 < 3 ? 3 : 1,
    };

    public static TheoryData<DadaoConstantSet, string> Rows =>
        [.. (from slowdown in s_slowdowns.Keys from constants in Enum.GetValues<DadaoConstantSet>() select (constants, slowdown)).Few()];

    [Theory]
    [MemberData(nameof(Rows))]
    public void Keep_dadao_stable_also_when_they_are_a_tenth_longer(DadaoConstantSet constants, string slowdown)
    {
        (string, double)[] problems =
        [
            ("complete:2", Effort.Of(1e4, 1e6)),
            ("ring:6", Effort.Of(1e3, 1e5)),
            ("star:6", 20),
            ("complete:4", 1),
        ];
        foreach ((string graph, double condition) in problems)
        {
            double plain = Units(constants, graph, condition, (_, _, _) => 1e-3, stretch: 1, most: 1e6);
            double[] ratios =
            [
                .. ((double[])[1, 1.1]).Select(stretch =>
                    Units(constants, graph, condition, s_slowdowns[slowdown], stretch, MostUnits * plain) / plain
                ),
            ];
            output.WriteLine($"{graph}, L/mu = {condition}: {ratios[0]:F2} and {ratios[1]:F2} times the units");
            ratios.ShouldAllBe(ratio => ratio < MostUnits, graph);
        }
    }

    [Fact]
    public void Make_it_diverge_when_they_are_three_times_as_long() =>
        Units(DadaoConstantSet.Certified, "complete:2", 1e4, s_slowdowns["all equal"], stretch: 3, most: 30_000)
            .ShouldBeGreaterThanOrEqualTo(30_000);

    /// <summary>The units until all nodes are within 1e-4 of the optimum, with spans that are <paramref name="stretch"/> times as long.</summary>
    private static double Units(
        DadaoConstantSet constants,
        string graph,
        double condition,
        Func<double, double, double, double> slowdown,
        double stretch,
        double most
    )
    {
        RatedGraph rated = UniformRates.Smallest(GraphSpec.Parse(graph, 1));
        int n = rated.Graph.Nodes;
        Draws draws = new CounterStream(1, RandomStreamId.Solver, 81).From();
        Parabolas[] shares = new Parabolas[n];
        for (int i = 0; i < n; i++)
            shares[i] = new(
                [
                    1,
                    condition,
                    i % 2 == 0 ? 1 : condition,
                    2 * i < n ? 1 : condition,
                    .. s_shares.Select(share => 1 + share * (condition - 1)),
                ],
                [.. Enumerable.Range(0, D).Select(_ => draws.Normal())]
            );
        double[] optimum =
        [
            .. Enumerable.Range(0, D).Select(c => shares.Sum(f => f.Curvatures[c] * f.Centre[c]) / shares.Sum(f => f.Curvatures[c])),
        ];

        Players players = new(Method, [.. shares.Select((share, node) => new HostedNode(node, share, new double[6 * D]))])
        {
            IsAccelerated = true,
        };
        using SimulatedCluster run = new(rated, players, n, 1);
        run.GradientSeconds = node => Fast * slowdown((double)node / n, run.Now, draws.Uniform());
        while (run.Time < most && !run.Alive.All(node => DistanceOf(SimulatedCluster.EstimateOf(node)) < 1e-4))
            run.Run(run.Time < 500 ? 1e-3 : 5 * run.Unit);
        return run.Time;

        double DistanceOf(double[] x) => Math.Sqrt(optimum.Select((value, c) => Math.Pow(x[c] - value, 2)).Sum());

        LinearMethod Method(double chi1, double chi2)
        {
            LinearMethod method =
                constants == DadaoConstantSet.Paper
                    ? Dadao.Create(1, condition, chi1)
                    : Dadao.WithLongSteps(new(constants == DadaoConstantSet.Certified, 1, condition, chi1));
            return method with
            {
                Delays = new(stretch * method.Delays.TypicalGradient, stretch * method.Delays.LongestGradient)
                {
                    LongestOfMany = stretch * method.Delays.LongestOfMany,
                },
            };
        }
    }

    /// <summary>A parabola in each coordinate.</summary>
    private sealed record Parabolas(double[] Curvatures, double[] Centre) : IObjective
    {
        public int Dimension => D;

        public double Mu => 1;

        public double L => Curvatures.Max();

        public double Value(ReadOnlySpan<double> x) => throw new NotSupportedException();

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            for (int c = 0; c < Dimension; c++)
                gradient[c] = Curvatures[c] * (x[c] - Centre[c]);
        }
    }
}
