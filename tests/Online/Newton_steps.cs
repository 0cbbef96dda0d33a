using CsCheck;
using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;
using Gossip.Methods.Online.Maps;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Online.Tests;

/// <summary>Against dense matrices, inverted and projected the slow way.</summary>
public sealed class Newton_steps
{
    [Theory]
    [InlineData(3)]
    [InlineData(8)]
    [LongData(20)]
    public void Follow_the_dense_formulas(int d)
    {
        const double Beta = 0.8, Ridge = 0.05, Radius = 0.5;
        Gen.Double[-1, 1].Array[d].Array[30].Sample(gradients =>
        {
            using Learner learner = (Sea.ExpConcave(new Ball(Radius), Beta, Ridge) with { Optimism = Optimism.LastGradient }).Start(d);
            Matrix<double> A = Matrix<double>.Build.DenseIdentity(d) * Ridge;
            Vector<double> hidden = Vector<double>.Build.Dense(d), hint = Vector<double>.Build.Dense(d);
            foreach (double[] each in gradients)
            {
                Vector<double> g = Vector<double>.Build.Dense(each), expected = Project(A, hidden - A.Solve(hint), Radius);
                for (int k = 0; k < d; k++) learner.Point[k].ShouldBe(expected[k], 1e-9);
                hidden = Project(A, hidden - A.Solve(g), Radius);
                A += Beta / 2 * g.OuterProduct(g);
                hint = g;
                double[] padded = new double[Padding.Of(d)];
                each.CopyTo(padded, 0);
                learner.Learn(padded);
            }
        }, iter: 20);
    }

    /// <summary>So a round is O(d²): the number of products with a d × d matrix does not grow with d.</summary>
    [Theory]
    [InlineData(25)]
    [InlineData(100)]
    [InlineData(300)]
    public void Need_a_few_products_a_round_in_any_dimension(int d)
    {
        const int Rounds = 300;
        NewtonGeometry geometry = new(d, radius: 1, beta: 0.1, ridge: 1);
        double[] x = new double[Padding.Of(d)], g = new double[x.Length];
        Draws draws = new CounterStream(7UL).From();
        for (int t = 0; t < Rounds; t++)
        {
            double norm = 0;
            for (int k = 0; k < d; k++) norm += (g[k] = draws.Normal() - (k < 3 ? 2 : 0)) * g[k];
            for (int k = 0; k < d; k++) g[k] /= Math.Sqrt(norm);
            geometry.Step(x, g, 1, x);
            geometry.See(g, g);
        }
        Math.Sqrt(x.Sum(each => each * each)).ShouldBe(1, 1e-9);
        (geometry.Products / (double)Rounds).ShouldBeLessThan(20);
        geometry.Dispose();
    }

    /// <summary>(A + νI)x = Ay with |x| = R, by halving.</summary>
    private static Vector<double> Project(Matrix<double> A, Vector<double> y, double radius)
    {
        if (y.L2Norm() <= radius) return y;
        Matrix<double> one = Matrix<double>.Build.DenseIdentity(y.Count);
        Vector<double> right = A * y;
        double low = 0, high = 1;
        while ((A + high * one).Solve(right).L2Norm() > radius) high *= 2;
        for (int k = 0; k < 100; k++)
        {
            double middle = (low + high) / 2;
            if ((A + middle * one).Solve(right).L2Norm() > radius) low = middle;
            else high = middle;
        }
        return (A + high * one).Solve(right);
    }
}
