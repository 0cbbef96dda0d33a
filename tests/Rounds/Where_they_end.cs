using Gossip.Methods.Rounds;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Objectives;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Rounds.Tests;

public sealed class Where_they_end
{
    private static readonly Problem Linear = Counting.Problem("linear", Repository.Root);

    [Theory]
    [InlineData("extra", "barbell:16")]
    [InlineData("extra", "torus:4x4")]
    [InlineData("extra", "star:16")]
    [InlineData("gradient-tracking", "barbell:16")]
    [InlineData("gradient-tracking", "torus:4x4")]
    [InlineData("gradient-tracking", "path:16")]
    [InlineData("gradient-tracking", "star:16")]
    [InlineData("msda", "lollipop:16")]
    [InlineData("adom-plus", "grid:4x4")]
    public void Is_the_exact_optimum(string method, string graph)
    {
        RoundRunDefinition definition = Counting.Definition(method, Linear, Counting.Constant(graph));
        using RoundState state = Counting.Start(definition, Linear);
        using SequentialRounds run = new(definition, state);
        run.Advance(20_000);
        (Counting.Distance(state, Linear) / Counting.Origin(Linear)).ShouldBeLessThan(1e-20);
    }

    /// <summary>(I − W)x + γ(Hx − h) = 0 over all nodes at once, a linear system of n·d unknowns.</summary>
    [Theory]
    [InlineData("ring:16")]
    [InlineData("star:16")]
    public void Is_for_dgd_beside_the_optimum_as_in_closed_form(string graph)
    {
        const double Rate = 0.05;
        int n = Linear.Nodes, d = Linear.Dimension;
        Matrix<double> w = Dense.Metropolis(GraphSpec.Parse(graph, 0)), system = Matrix<double>.Build.Dense(n * d, n * d);
        Vector<double> right = Vector<double>.Build.Dense(n * d);
        for (int i = 0; i < n; i++)
        {
            (Matrix<double> h, Vector<double> linear) = Dense.Quadratic(Linear, i);
            for (int j = 0; j < n; j++)
                for (int c = 0; c < d; c++) system[i * d + c, j * d + c] += (i == j ? 1 : 0) - w[i, j];
            for (int a = 0; a < d; a++)
            {
                right[i * d + a] = Rate * linear[a];
                for (int b = 0; b < d; b++) system[i * d + a, i * d + b] += Rate * h[a, b];
            }
        }
        Vector<double> fixedPoint = system.LU().Solve(right);

        RoundRunDefinition definition = Counting.Definition("dgd", Linear, Counting.Constant(graph)) with { Method = Dgd.Create(Rate) };
        using RoundState state = RoundState.Start(definition, Linear.Start);
        using SequentialRounds run = new(definition, state);
        run.Advance(5000);
        for (int i = 0; i < n; i++)
            for (int c = 0; c < d; c++) state.Row(i, 0)[c].ShouldBe(fixedPoint[i * d + c], 1e-9 * fixedPoint.AbsoluteMaximum());
        (Counting.Distance(state, Linear) / Counting.Origin(Linear)).ShouldBeGreaterThan(1e-6);
    }

    /// <summary>From a common start, what one machine computes.</summary>
    [Theory]
    [InlineData("allreduce-gd")]
    [InlineData("allreduce-nesterov")]
    public void Is_for_an_all_reduce_what_one_machine_would_have(string method)
    {
        double rate = 1 / Linear.L, root = Math.Sqrt(Linear.Mu * rate), beta = method == "allreduce-gd" ? 0 : (1 - root) / (1 + root);
        double[] start = Linear.Start![0], x = new double[16], y = new double[16], g = new double[16];
        start.CopyTo(x, 0);
        start.CopyTo(y, 0);
        RoundRunDefinition definition = Counting.Definition(method, Linear, Counting.Constant("ring:16"));
        using RoundState state = RoundState.Start(definition, [.. Linear.Start.Select(_ => start)]);
        using SequentialRounds run = new(definition, state);
        for (int k = 0; k < 60; k++)
        {
            run.Advance(k + 1);
            Linear.Gradient(y, g);
            double[] next = [.. y.Zip(g, (at, slope) => at - rate * slope)];
            y = [.. next.Zip(x, (now, before) => now + beta * (now - before))];
            x = next;
            for (int i = 0; i < Linear.Nodes; i++)
                for (int c = 0; c < Linear.Dimension; c++) state.Row(i, 0)[c].ShouldBe(x[c], 1e-10 * Math.Max(1, Math.Abs(x[c])));
        }
        (run.Gradients, run.Exchanges, run.VectorsSent).ShouldBe((60 * 16, 60 * 15, 2 * 60 * 15));
    }

    /// <summary>After k rounds the k-th Chebyshev polynomial of the Laplacian, eigenvector by eigenvector: T_k by its cosine.</summary>
    [Theory]
    [InlineData("path:16")]
    [InlineData("barbell:16")]
    [InlineData("complete:16")]
    public void Is_for_Chebyshev_gossip_the_polynomial_of_the_start(string graph)
    {
        Matrix<double> laplacian = Dense.Laplacian(GraphSpec.Parse(graph, 0)), start = Dense.Start(Linear);
        (double least, double greatest) = Dense.Range(laplacian);
        double gamma = least / greatest, c2 = (1 + gamma) / Math.Max(1e-12, 1 - gamma), grows = Math.Acosh(c2);
        var spectrum = (laplacian / greatest).Evd(Symmetricity.Symmetric);
        RoundRunDefinition definition = Counting.Definition("chebyshev-gossip", Linear, Counting.Constant(graph));
        using RoundState state = RoundState.Start(definition, Linear.Start);
        using SequentialRounds run = new(definition, state);
        for (int k = 1; k <= 60; k++)
        {
            run.Advance(k);
            double[] value = [.. spectrum.EigenValues.Select(v => v.Real < 1e-9 ? 1 : Math.Cos(k * Math.Acos(Math.Clamp(c2 * (1 - 2 / (1 + gamma) * v.Real), -1, 1))) / Math.Cosh(k * grows))];
            Matrix<double> expected = spectrum.EigenVectors * Matrix<double>.Build.Diagonal(value) * spectrum.EigenVectors.Transpose() * start;
            for (int i = 0; i < Linear.Nodes; i++)
                for (int c = 0; c < Linear.Dimension; c++) state.Row(i, 0)[c].ShouldBe(expected[i, c], 1e-9);
        }
        (run.Gradients, run.Exchanges).ShouldBe((0, 60L * GraphSpec.Parse(graph, 0).Edges.Length));
    }
}
