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
    [InlineData("regular:600,d=4"), InlineData("regular:2500,d=4"), InlineData("ring:30000"), InlineData("grid:150x150")]
    public void Are_not_taken_where_the_exact_values_are_cheap(string spec) =>
        UniformRates.ByBounds([Check.Graph(spec)], 0.5).ShouldBeNull();

    [Fact]
    public void Are_taken_wherever_a_factorisation_would_be_slow() =>
        UniformRates.ByBounds([Check.Graph("regular:10000,d=4")], 0.5).ShouldNotBeNull();

    /// <summary>On this graph, they would more than double the rates.</summary>
    [Fact]
    public void Are_not_taken_where_they_are_loose() => UniformRates.ByBounds([Check.Graph("blocks:4x320")], 0.5).ShouldBeNull();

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
