using Gossip.Core;
using Gossip.Experiments.Worth;
using Gossip.Objectives;
using Gossip.Runs.Families.Federated;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.Statistics;

namespace Gossip.Papers.Tests;

public sealed class The_worth_of_a_networks_nodes : IDisposable
{
    private readonly Bench _bench = new("""
        problem: { loss: torch, model: mlp, hidden: [4], dtype: float64, l2: 0.03, data: 'nodes/*.csv', test: test.csv }
        clients: { weights: samples }
        method: { name: fedavg, local: { steps: 1, step-size: 0.3 }, server: momentum }
        stop: { time: 100 }
        record: { every: 100, one-process: false }
        """);

    /// <summary>Three clouds in the plane. Node i has 3i wrong labels.</summary>
    public The_worth_of_a_networks_nodes()
    {
        for (int i = 0; i < 5; i++) _bench.Write($"nodes/{i}.csv", Rows(i, 30 + i, 3 * i));
        _bench.Write("test.csv", Rows(9, 90, 0));
    }

    public void Dispose() => _bench.Dispose();

    /// <summary>The Gauss-Newton matrix is made of the gradients of single rows, with every label in turn, and never of layers.</summary>
    [Fact]
    public void Has_the_curvature_of_the_Gauss_Newton_matrix_in_a_Kronecker_basis()
    {
        using FederatedSetup setup = FederatedSetup.Of(_bench.Read());
        (Problem problem, int d) = (setup.Problem, setup.Problem.Dimension);
        double[] w = Padding.Copy(setup.Point), v = new double[w.Length];
        problem.Test!.Gradient(w, 0, v);
        double[][] rows = [.. Enumerable.Range(0, 5).SelectMany(i => Rows(i, 30 + i, 0))];
        Torch.Network network = new(new() { Model = "mlp", Hidden = [4], IsSingle = false }, 2, 3);
        Vector<double>[] roots = [.. rows.SelectMany(row => Enumerable.Range(0, 3).Select(label =>
        {
            IFiniteSum one = network.Objective(new("row", ["a", "b"], row[..2], [label]), 0, 0);
            double[] g = new double[w.Length];
            one.Gradient(w, 0, g);
            return Vector<double>.Build.Dense(g[..d]) * Math.Sqrt(Math.Exp(-one.Value(w)) / rows.Length);
        }))];
        Matrix<double> gaussNewton = roots.Select(g => g.OuterProduct(g)).Aggregate((a, b) => a + b);

        // the first layer: its inputs are the rows, and the gradient of its biases is s
        Matrix<double> a = Matrix<double>.Build.DenseOfRowArrays(rows.Select(row => (double[])[row[0], row[1], 1]));
        Matrix<double> q = gaussNewton.SubMatrix(8, 4, 8, 4).Evd().EigenVectors.KroneckerProduct(a.TransposeThisAndMultiply(a).Evd().EigenVectors);
        int[] at = [0, 1, 8, 2, 3, 9, 4, 5, 10, 6, 7, 11];
        Vector<double> Λ = (q.Transpose() * Matrix<double>.Build.Dense(12, 12, (i, j) => gaussNewton[at[i], at[j]]) * q).Diagonal();
        Vector<double> expected = q * (q.Transpose() * Vector<double>.Build.Dense(12, k => v[at[k]])).PointwiseDivide(Λ + 0.03 + 0.1 * Λ.Average());
        double[] p = new EkFac().Solve(problem, w, v, TestContext.Current.CancellationToken);
        at.Select(k => p[k]).ShouldBe(expected, 1e-9);

        // all layers: near the exact damped inverse, and nearer than no curvature
        Vector<double> plain = Vector<double>.Build.Dense(v[..d]), exact = (gaussNewton + 0.13 * Matrix<double>.Build.DenseIdentity(d)).Solve(plain);
        double off = (Vector<double>.Build.Dense(new EkFac(0.1, Absolute: true).Solve(problem, w, v, TestContext.Current.CancellationToken)[..d]) - exact).L2Norm() / exact.L2Norm();
        off.ShouldBeLessThan(0.35);
        off.ShouldBeLessThan(0.5 * (plain / 0.13 - exact).L2Norm() / exact.L2Norm());
    }

    [Fact]
    public void Follows_training_without_them_and_finds_wrong_labels()
    {
        _bench.Run();
        WorthReport report = Valuation.Of(_bench["out"], new(Retrains: true));
        double[] worth = [.. report.Nodes.Select(node => node.Worth)], retrained = [.. report.Nodes.Select(node => node.Retrained!.Value)];
        Correlation.Pearson(worth, retrained).ShouldBeGreaterThan(0.85);
        int wrong = worth.Zip(retrained).Count(pair => Math.Sign(pair.First) != Math.Sign(pair.Second));
        report.Notes.ShouldContain($"in this run, {wrong} of 5 estimates have the wrong sign, and their correlation with retraining is {Correlation.Pearson(worth, retrained):0.00}");
        report.Notes[0].ShouldContain("a third of the signs wrong");
        // a linear estimate of losing a fifth of the rows: it is 1.7 times the true change
        (worth[4] / retrained[4]).ShouldBeInRange(0.5, 2);
        worth.Sum().ShouldBe(0, 1e-10);
        report.Harmful.ShouldContain("4");
        report.Nodes[2].Own.Take(6).Count(row => row.Line <= 6).ShouldBeGreaterThanOrEqualTo(5);
        WorthReport rough = Valuation.Of(_bench["out"], new(_bench["test.csv"]));
        rough.Nodes.Select(node => node.Worth).ShouldBe(worth, 1e-12);
        rough.Harmful.ShouldBeEmpty();

        File.Delete(_bench["nodes/4.csv"]);
        (_bench.Run().TestLoss!.Value - report.ValidationLoss).ShouldBe(retrained[4], 1e-8);
    }

    [Fact]
    public void Is_refused_for_other_layers_and_for_other_data()
    {
        _bench.Run("stop.time=2");
        _bench.Write("nodes/0.csv", Rows(0, 30, 30));
        Should.Throw<InputException>(() => Valuation.Of(_bench["out"], new())).Message.ShouldContain("on the present data");

        _bench.Write("images.csv", Enumerable.Range(0, 20).Select(r => (double[])[.. Enumerable.Range(0, 16).Select(k => Math.Sin(r * k + 1)), r % 2]));
        _bench.Run("problem={ loss: torch, model: cnn, data: images.csv, test: 0.2 }", "clients.count=2", "stop.time=1");
        Should.Throw<InputException>(() => Valuation.Of(_bench["out"], new())).Message.ShouldContain("problem.model: mlp or softmax");
        Valuation.Of(_bench["out"], new() { Curvature = "identity" }).Notes.ShouldContain(note => note.Contains("only their signs"));
    }

    private static IEnumerable<double[]> Rows(int id, int count, int wrong)
    {
        Draws draws = new CounterStream(3, RandomStreamId.Solver, id).From();
        return [.. Enumerable.Range(0, count).Select(r => (double[])[2 * Math.Cos(2.1 * (r % 3)) + 0.7 * draws.Normal(), 2 * Math.Sin(2.1 * (r % 3)) + 0.7 * draws.Normal(), (r < wrong ? r + 1 : r) % 3])];
    }
}
