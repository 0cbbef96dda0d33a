using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Methods.Proximal;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Objectives.Terms;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Nodes.Tests;

/// <summary>The invariants of the live protocol, on seeded random graphs and in any weather.</summary>
public class Ordered_events
{
    private const int D = 10;
    private const double End = 40;

    public static TheoryData<string> Methods => ["paper", "certified", "tuned", "stages", "4 bits", "penalty", "a2cid2"];

    [Theory]
    [MemberData(nameof(Methods))]
    public void With_spans_of_zero_give_the_bits_of_the_sequential_engine(string name) => Effort.Seeds(10, seed =>
        {
            RatedGraph rated = UniformRates.Smallest(RandomGraph(seed));
            LinearMethod method = MethodOf(name, Spectrum.Of(rated).Chi1);
            IObjective[] objectives = ObjectivesOf(name, rated.Graph, seed);
            RunDefinition definition = new()
            {
                Method = method,
                Objectives = objectives,
                Schedule = TimeVaryingGraph.Constant(rated),
                Seed = seed,
            };
            using SequentialRuntime engine = new(definition, NodeStates.Start(method, objectives, warm: false));
            engine.Advance(End);

            using Simulation run = Start(name, seed, RandomWeather(seed, 1));
            run.Spans = (_, _) => 0;
            run.RunTo(End);
            run.Exchanges.ShouldBe(2 * engine.Exchanges);
            foreach (LiveNode node in run.Alive)
            {
                // A stage ends when the rows are next used.
                _ = node.Estimate();
                for (int r = 0; r < method.Rows.Length; r++)
                    node.Rows[r].ToArray().ShouldBe(engine.State.Row(node.Id, r).ToArray());
            }
        });

    /// <summary>A live node goes through a long model in blocks, and the engine through the whole at once.</summary>
    [Theory]
    [InlineData("tuned", 8_200)]
    [InlineData("mixing", 4_101)]
    [InlineData("4 bits", 8_200)]
    [InlineData("4 bits", 13_003)]
    public void Give_these_bits_to_long_models_too(string name, int d)
    {
        RatedGraph rated = UniformRates.Smallest(GraphSpec.Parse("path:3", 1));
        LinearMethod method = MethodOf(name, Spectrum.Of(rated).Chi1);
        IObjective[] objectives = [.. Enumerable.Range(0, 3).Select(node => new Bowl(node, d))];
        RunDefinition definition = new()
        {
            Method = method,
            Objectives = objectives,
            Schedule = TimeVaryingGraph.Constant(rated),
            Seed = 1,
        };
        using SequentialRuntime engine = new(definition, NodeStates.Start(method, objectives, warm: false));
        engine.Advance(10);

        using Simulation run = new(rated.Graph, chi1 => MethodOf(name, chi1), objectives, [], RandomWeather(1, 1), 1);
        run.Spans = (_, _) => 0;
        run.RunTo(10);
        run.Exchanges.ShouldBeGreaterThan(10);
        foreach (LiveNode node in run.Alive)
            for (int r = 0; r < method.Rows.Length; r++)
                node.Rows[r].AsSpan().SequenceEqual(engine.State.Row(node.Id, r)).ShouldBeTrue($"row {r} of node {node.Id}");
    }

    [Theory]
    [MemberData(nameof(Methods))]
    public void With_fixed_spans_give_the_same_bits_in_any_weather(string name) => Effort.Seeds(10, seed =>
        {
            double[] calm = RowsAfter(new() { MeanDelay = 1e-6 }, longest: 2);
            RowsAfter(RandomWeather(seed, 1), longest: 2).ShouldBe(calm);
            RowsAfter(RandomWeather(seed, 2), longest: 2).ShouldBe(calm);
            RowsAfter(new(), longest: 1).ShouldNotBe(calm);

            double[] RowsAfter(Weather weather, double longest)
            {
                using Simulation run = Start(name, seed, weather);
                run.Spans = (node, number) => longest * new CounterStream(seed, RandomStreamId.Solver, node).From(number).Uniform();
                run.RunTo(End);
                return [.. run.Alive.SelectMany(node => node.Rows.ToArray())];
            }
        });

    [Theory]
    [InlineData("paper")]
    [InlineData("stages")]
    [InlineData("4 bits")]
    public void Never_deadlock_over_kills_returns_and_partitions_and_z_sums_to_zero_in_each_era(string name) => Effort.Seeds(20, seed =>
        {
            using Simulation run = Start(name, seed, RandomWeather(seed, 1));
            Draws draws = new CounterStream(seed, RandomStreamId.Solver, 83).From();
            for (uint life = 2; life < 10; life++)
            {
                (int border, int node) = (draws.Below(run.Graph.Nodes), draws.Below(run.Graph.Nodes));
                run.IsCut = (one, other) => one < border != other < border;
                run.Run(run.Now + 5 * draws.Uniform());
                if (run.Nodes[node] is null)
                    run.Join(node, life);
                else if (run.Alive.Count() > 1)
                    run.Kill(node);
                run.Run(run.Now + 1 + 5 * draws.Uniform());
                run.IsCut = (_, _) => false;

                run.Settle();
                run.Alive.Select(each => (each.Era, each.EraTime)).Distinct().ShouldHaveSingleItem();
                run.BothEndsAgree();
                run.Imbalance().ShouldBeLessThan(1e-12);
            }
        });

    [Fact]
    public void Stay_in_step_where_processes_plan_slightly_different_rates() => Effort.Seeds(10, seed =>
        {
            using Simulation run = Start("4 bits", seed, RandomWeather(seed, 1) with { RateError = 1e-3, GradientTime = 0.5 });
            run.RunTo(200);
            run.Settle();
            run.BothEndsAgree();
            run.Imbalance().ShouldBeLessThan(1e-12);
        });

    private static Simulation Start(string name, ulong seed, Weather weather)
    {
        Graph graph = RandomGraph(seed);
        return new(graph, chi1 => MethodOf(name, chi1), ObjectivesOf(name, graph, seed), [], weather, seed);
    }

    /// <summary>A random tree of 2 to 12 nodes, with some further edges.</summary>
    private static Graph RandomGraph(ulong seed)
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Solver, 82).From();
        (int nodes, double density) = (2 + draws.Below(11), Math.Pow(draws.Uniform(), 2));
        List<Edge> edges = [];
        for (int j = 1; j < nodes; j++)
        {
            int parent = draws.Below(j);
            edges.AddRange(Enumerable.Range(0, j).Where(i => i == parent || draws.Uniform() < density).Select(i => Edge.Between(i, j)));
        }
        return new(nodes, edges, "random");
    }

    private static Weather RandomWeather(ulong seed, int variant)
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Solver, 90 + variant).From();
        return new()
        {
            Lost = 0.3 * draws.Uniform(),
            Doubled = 0.5 * draws.Uniform(),
            Reordered = 0.3 * draws.Uniform(),
            Disconnected = 0.2 * draws.Uniform(),
            MeanDelay = 0.2 * draws.Uniform(),
            MostDelay = 2 * draws.Uniform(),
            GradientTime = 4 * draws.Uniform(),
            Variant = variant,
        };
    }

    private static IObjective[] ObjectivesOf(string name, Graph graph, ulong seed) =>
        [
            .. Swarms
                .Dadao($"path:{graph.Nodes}", D, seed)
                .Objectives.Select(f => name == "penalty" ? Composite.Of(f, new ElasticNet(0.2, 1, false)) : f),
        ];

    private static LinearMethod MethodOf(string name, double chi1) =>
        name switch
        {
            "certified" or "tuned" => Dadao.WithLongSteps(new(name == "certified", 0.5, 12, chi1)),
            "stages" => Dadao.WithFallingMu(0.02, 12, chi1),
            "4 bits" => Dadao.Create(0.5, 12, chi1 / 2) with { Compression = new(new RotatedCoder(4), 1) },
            "mixing" => MethodOf("a2cid2", chi1) with
            {
                ExchangeMatrix = new[,]
                {
                    { 0.9, 0.1 },
                    { 0.2, 0.8 },
                },
            },
            "a2cid2" => A2cid2.Create(0.03, chi1, 0.5 / chi1),
            _ => Dadao.Create(0.5, 12, chi1),
        };

    /// <summary>|x − c|²/2, where each node has another c.</summary>
    private sealed class Bowl(int node, int d) : IObjective
    {
        public int Dimension => d;

        public double Mu => 1;

        public double L => 1;

        public double Value(ReadOnlySpan<double> x) => double.NaN;

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            for (int k = 0; k < d; k++)
                gradient[k] = x[k] - Math.Sin((node + 1) * k);
        }
    }
}
