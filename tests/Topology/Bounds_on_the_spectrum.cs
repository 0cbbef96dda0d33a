using Gossip.Core;
using Gossip.Topology.Spectra;

namespace Gossip.Topology.Tests;

public class Bounds_on_the_spectrum
{
    [Theory]
    [InlineData("regular:600,d=4"), InlineData("regular:600,d=3"), InlineData("regular:300,d=30")]
    [InlineData("hypercube:9"), InlineData("erdos-renyi:400,p=0.05"), InlineData("complete:40")]
    public void Lie_a_little_above_the_exact_values(string spec)
    {
        RatedGraph rated = RatedGraph.Uniform(Check.Graph(spec));
        (Spectrum exact, Spectrum bounds) = (Spectrum.Of(rated), SpectrumBounds.Of(rated, new(rated), prefersExact: false)!);
        (bounds.Chi1 / exact.Chi1).ShouldBeInRange(1 - 1e-12, 1.04);
        (bounds.Chi2 / exact.Chi2).ShouldBeInRange(1 - 1e-12, 1.5);
    }

    [Theory]
    [InlineData("regular:600,d=4"), InlineData("regular:2000,d=4"), InlineData("ring:30000"), InlineData("grid:150x150")]
    public void Are_not_taken_where_the_exact_values_are_cheap(string spec) =>
        UniformRates.ByBounds([Check.Graph(spec)], 0.5).ShouldBeNull();

    [Theory]
    [InlineData("regular:10000,d=4"), InlineData("grid:22x22x22"), InlineData("small-world:17000,4,0.1"), InlineData("blocks:4x500")]
    public void Are_taken_wherever_a_factorisation_would_be_slow(string spec) =>
        UniformRates.ByBounds([Check.Graph(spec)], 0.5).ShouldNotBeNull();

    /// <summary>The neighbourhoods of these graphs are too large to solve on, or λ₂ is too small for that to help.</summary>
    [Theory]
    [InlineData("blocks:2x400,0.5,0.01"), InlineData("grid:60x60"), InlineData("grid:17x17x17"), InlineData("geometric:1000,r=0.25")]
    public void Are_close_in_dense_graphs_and_in_meshes(string spec)
    {
        RatedGraph rated = RatedGraph.Uniform(Check.Graph(spec));

        double chi2 = SpectrumBounds.Of(rated, new(rated), prefersExact: false)!.Chi2;

        (chi2 / Spectrum.Of(rated).Chi2).ShouldBeInRange(1 - 1e-12, 1.2);
    }

    [Theory]
    [
        InlineData("geometric:60,r=0.3"),
        InlineData("scale-free:60,k=3"),
        InlineData("small-world:60,6,0.3"),
        InlineData("blocks:3x20,0.6,0.05")
    ]
    public void Are_never_below_a_resistance_whatever_the_rates(string spec)
    {
        for (ulong seed = 1; seed <= 10; seed++)
        {
            Graph graph = Check.Graph(spec, seed);
            Draws draws = new CounterStream(seed, RandomStreamId.Solver).From();
            RatedGraph rated = new(graph, [.. graph.Edges.Select(_ => Math.Exp(draws.Normal()))]);
            Laplacian laplacian = new(rated);
            ParallelPaths paths = new(laplacian, double.PositiveInfinity);

            double[] exact = LaplacianFactor.Of(laplacian)!.Resistances(graph);

            for (int e = 0; e < exact.Length; e++)
                paths.Resistance(graph.Edges[e], rated.Rates[e], enough: 0).ShouldBeGreaterThan(exact[e] * (1 - 1e-10));
            SpectrumBounds.Of(rated, laplacian, prefersExact: false)!.Chi2.ShouldBeGreaterThan(exact.Max() / 2 * (1 - 1e-10));
        }
    }

    /// <summary>A hypercube of dimension k at rate r has λ₂ = 2r, and the resistance (n − 1)/(mr) on each of its m edges.</summary>
    [Fact]
    public void Give_a_large_graph_rates_that_meet_the_condition()
    {
        Graph graph = Check.Graph("hypercube:15");
        TimeVaryingGraph schedule = TimeVaryingGraph.Constant(UniformRates.ByBounds([graph], 0.5)![0]);
        (double rate, double total) = (schedule.Graphs[0].Rates[0], schedule.Graphs[0].TotalRate);
        (double chi1, double chi2) = (1 / (2 * rate), (graph.Nodes - 1) / total / 2);
        (schedule.Chi1 * schedule.Chi2).ShouldBe(0.5, 1e-12);
        (schedule.Chi1 / chi1).ShouldBeInRange(1 - 1e-9, 1.04);
        (schedule.Chi2 / chi2).ShouldBeInRange(1 - 1e-9, 1.5);
    }
}
