using Gossip.Nodes.Engines.Rounds;
using Gossip.Objectives;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Rounds.Tests;

public sealed class The_literal_methods
{
    /// <summary>Round by round: dense matrices of the papers against compiled kernels and neighbours' differences.</summary>
    [Theory]
    [InlineData("msda", "linear", "ring:16")]
    [InlineData("msda", "linear", "barbell:16")]
    [InlineData("adom-plus", "linear", "grid:4x4")]
    [InlineData("adom-plus", "logistic", "star:16")]
    [InlineData("adom-plus-mc", "linear", "ring:16")]
    [InlineData("adom-plus-mc", "logistic", "grid:4x4")]
    [InlineData("dgd", "logistic", "path:16")]
    [InlineData("extra", "linear", "barbell:16")]
    [InlineData("extra", "logistic", "star:16")]
    [InlineData("gradient-tracking", "linear", "grid:4x4")]
    [InlineData("gradient-tracking", "logistic", "ring:16")]
    public void Take_the_same_steps(string method, string data, string graph)
    {
        Problem problem = Counting.Problem(data, Repository.Root);
        RoundRunDefinition definition = Counting.Definition(method, problem, Counting.Constant(graph));
        using RoundState state = Counting.Start(definition, problem);
        using SequentialRounds run = new(definition, state);
        foreach (Matrix<double> literal in Literal.Of(method, problem, GraphSpec.Parse(graph, 0)).Take(200))
        {
            run.Advance(run.Time + 1);
            double scale = Math.Max(1, literal.Enumerate().Max(Math.Abs));
            for (int i = 0; i < problem.Nodes; i++)
                for (int c = 0; c < problem.Dimension; c++) state.Row(i, 0)[c].ShouldBe(literal[i, c], 1e-9 * scale);
        }
    }
}
