using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Nodes.Live;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Tests.Conditions;

/// <summary>
/// How short DADAO's unit may be beside slow links. Each node is a simulated process with a hard quadratic, and a way between the two halves
/// of the nodes takes 20 to 40 ms. The rule for busy nodes is off, so the round trips alone set the unit. A run is unstable if it ends ten
/// times as far from the optimum as with a unit of five round trips.
/// </summary>
public class Units_beside_slow_links(ITestOutputHelper output)
{
    private const double Condition = 20_000;
    private const double Units = 1000;

    private static readonly string[] s_graphs =
    [
        "complete:4",
        "complete:6",
        "complete:8",
        "hypercube:3",
        "ring:6",
        "grid:2x4",
        "torus:4x4",
    ];

    [Theory]
    [InlineData(DadaoConstantSet.Paper)]
    [InlineData(DadaoConstantSet.Certified)]
    [InlineData(DadaoConstantSet.Tuned)]
    public void Two_centres_are_stable_with_the_usual_unit(DadaoConstantSet constants) =>
        Distance(constants, "complete:4", UsualOf(constants)).ShouldBeLessThan(10 * Distance(constants, "complete:4", 5));

    /// <summary>Prints the table of docs/measurements.md.</summary>
    [LongFact]
    public void Every_graph_is_stable_with_three_quarters_of_the_usual_unit()
    {
        foreach (DadaoConstantSet constants in Enum.GetValues<DadaoConstantSet>())
        {
            Dictionary<string, double> calm = s_graphs.ToDictionary(graph => graph, graph => Distance(constants, graph, 5));
            foreach (double roundTrips in ((double[])[0.75 * UsualOf(constants), 1.5, 1, 0.7]).Distinct())
            {
                string[] unstable = [.. s_graphs.Where(graph => !(Distance(constants, graph, roundTrips) < 10 * calm[graph]))];
                output.WriteLine($"{constants}, {roundTrips} round trips, unstable: {string.Join(", ", unstable)}");
                if (roundTrips >= 0.75 * UsualOf(constants))
                    unstable.ShouldBeEmpty();
            }
        }
    }

    private static double UsualOf(DadaoConstantSet constants) =>
        new Dadao { Constants = constants }
            .Delays
            .RoundTrips;

    /// <summary>The largest distance of a node from the optimum in the last fifth of a run.</summary>
    private static double Distance(DadaoConstantSet constants, string graph, double roundTrips, ulong seed = 1)
    {
        RatedGraph rated = UniformRates.Smallest(GraphSpec.Parse(graph, seed));
        int n = rated.Graph.Nodes;
        Draws draws = new CounterStream(seed, RandomStreamId.Solver, 81).From();
        Parabolas[] shares = new Parabolas[n];
        for (int i = 0; i < n; i++)
            shares[i] = new(
                [1, Condition, i % 2 == 0 ? 1 : Condition, 2 * i < n ? 1 : Condition],
                [draws.Normal(), draws.Normal(), draws.Normal(), draws.Normal()]
            );
        double[] optimum =
        [
            .. Enumerable.Range(0, 4).Select(c => shares.Sum(f => f.Curvatures[c] * f.Centre[c]) / shares.Sum(f => f.Curvatures[c])),
        ];
        Players players = new(Method, [.. shares.Select((share, node) => new HostedNode(node, share, new double[6 * 4]))]);
        using SimulatedCluster run = new(rated, players, n, seed);
        run.Cables = (one, other) => 2 * one / n != 2 * other / n ? new(Delay: 0.02) { Jitter = 1 } : new();
        double furthest = 0;
        while (run.Time < Units)
        {
            run.Run(5 * run.Unit);
            if (run.Time > 0.8 * Units)
                furthest = Math.Max(furthest, run.Alive.Select(SimulatedCluster.EstimateOf).Max(DistanceOf));
        }
        return furthest;

        double DistanceOf(double[] x) => Math.Sqrt(optimum.Select((value, c) => Math.Pow(x[c] - value, 2)).Sum());

        LinearMethod Method(double chi1, double chi2)
        {
            LinearMethod method =
                constants == DadaoConstantSet.Paper
                    ? Dadao.Create(1, Condition, chi1)
                    : Dadao.WithLongSteps(new(constants == DadaoConstantSet.Certified, 1, Condition, chi1));
            return method with { Delays = method.Delays with { RoundTrips = roundTrips } };
        }
    }

    /// <summary>A parabola in each coordinate.</summary>
    private sealed record Parabolas(double[] Curvatures, double[] Centre) : IObjective
    {
        public int Dimension => 4;

        public double Mu => 1;

        public double L => Condition;

        public double Value(ReadOnlySpan<double> x) => throw new NotSupportedException();

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            for (int c = 0; c < Dimension; c++)
                gradient[c] = Curvatures[c] * (x[c] - Centre[c]);
        }
    }
}
