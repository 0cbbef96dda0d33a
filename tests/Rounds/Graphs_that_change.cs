using Gossip.Nodes.Engines.Rounds;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Rounds.Tests;

/// <summary>Fifty random geometric graphs that take turns, one a gossip step.</summary>
public sealed class Graphs_that_change
{
    private static readonly Problem Linear = Counting.Problem("linear", Repository.Root);

    private static readonly Graph[] Graphs = [.. Enumerable.Range(1, 50).Select(seed => GraphSpec.Parse("geometric:16,r=0.3", (ulong)seed))];

    /// <summary>
    /// The reference's graphs are not known. What carries over: the counts of ADOM+ depend on the graphs by χ alone, a round of it
    /// is a gossip step on the next graph, and with multi-consensus ⌈χ ln 2⌉ of them and the 257 rounds of every other graph.
    /// </summary>
    [Fact]
    public void Cost_ADOM_plus_rounds_in_proportion_to_their_worst_conditioning()
    {
        double chi = Graphs.Max(graph => 1 / LaplacianRange.Of(RatedGraph.Uniform(graph)).Gap);
        (long gradients, long communications) = Counting.InRounds("adom-plus", Linear, new(UniformRates.Smallest(Graphs), 1));
        // one graph with χ = 26.27: 60960 gradients on a ring
        double ring = 1 / LaplacianRange.Of(RatedGraph.Uniform(GraphSpec.Parse("ring:16", 0))).Gap;
        (gradients / 60960.0).ShouldBeInRange(0.8 * chi / ring, 1.25 * chi / ring);
        communications.ShouldBe(Enumerable.Range(0, (int)(gradients / 16)).Sum(round => Graphs[round % 50].Edges.Length));

        int steps = (int)Math.Ceiling(chi * Math.Log(2));
        (long g, long c) = Counting.InRounds("adom-plus-mc", Linear, new(UniformRates.Smallest(Graphs), 1.0 / steps));
        ((double)g).ShouldBeInRange(0.9 * 4112, 1.1 * 4112);
        c.ShouldBe(Enumerable.Range(0, (int)(g / 16) * steps).Sum(step => Graphs[step % 50].Edges.Length));
    }

    [Theory]
    [InlineData("gradient-tracking")]
    [InlineData("adom-plus")]
    public void Leave_the_optimum_where_it_is(string method)
    {
        RoundRunDefinition definition = Counting.Definition(method, Linear, new(UniformRates.Smallest([GraphSpec.Parse("ring:16", 0), GraphSpec.Parse("star:16", 0), GraphSpec.Parse("grid:4x4", 0)]), 1));
        using RoundState state = Counting.Start(definition, Linear);
        using SequentialRounds run = new(definition, state);
        run.Advance(50_000);
        (Counting.Distance(state, Linear) / Counting.Origin(Linear)).ShouldBeLessThan(1e-18);
    }
}
