using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Papers.Sharpness;
using Gossip.Runs.Families.Federated;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers.Tests;

public sealed class The_sharpness_of_a_model : IDisposable
{
    private readonly Bench _bench = new($$"""
        problem: { loss: logistic, l2: 0.1, data: '{{Path.Combine(Repository.Root, "examples/data/breast_cancer.csv")}}', standardise: true }
        clients: { count: 3, weights: samples }
        method: { name: fedavg, local: { steps: 1, step-size: 0.02 } }
        stop: { time: 1 }
        record: { every: 1000, measures: [hessian-trace, sharpness, stability-edge] }
        """);

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Is_that_of_the_reference_rows_and_reaches_the_report()
    {
        foreach (Dictionary<string, string> row in Rows("hessian"))
        {
            Summary run = _bench.Run([$"problem.loss={row["problem"]}", $"problem.{row["settings"]}", .. row["problem"] == "logistic" ? ["method.local.step-size=0.5", "stop.time=500"] : (string[])[]]);
            double[] expected = Reference.Numbers(row["values"]);
            run.MeasureOf("hessian_trace")!.Value.ShouldBe(expected[0], 1e-9);
            run.MeasureOf("sharpness")!.Value.ShouldBe(expected[1], 1e-7 * expected[1]);
            run.MeasureOf("stability_edge").ShouldBe(row["problem"] == "logistic" ? 4 : 100);
        }
        string report = File.ReadAllText(_bench["out/report.html"]);
        foreach (string title in (string[])["trace of H", "sharpness λ₁", "edge 2/η"]) report.ShouldContain(title);
    }

    [Fact]
    public void Comes_from_the_products_of_the_reference_rows()
    {
        using FederatedSetup setup = FederatedSetup.Of(_bench.Read());
        Hessian h = new(setup.Problem, setup.Problem.Optimum.Point);
        foreach ((int j, double expected) in Reference.Numbers(Rows("hutchinson").Single()["values"]).Index())
        {
            double[] v = Padding.Copy([.. Enumerable.Range(0, 30).Select(k => Math.Pow(-1, int.PopCount(j & k)))]);
            Methods.Vectors.Dot(v, h.Times(v)).ShouldBe(expected, 1e-9);
        }
    }

    [Fact]
    public void Of_a_network_is_that_of_the_differences_of_its_gradients()
    {
        string[] network = ["problem.loss=torch", "problem.model=mlp", "problem.hidden=[3]", "problem.dtype=float64", "problem.columns=[1-5]", "problem.batch=8", "record.one-process=false"];
        using FederatedSetup setup = FederatedSetup.Of(_bench.Read(network));
        int d = setup.Problem.Dimension;
        Matrix<double> h = Matrix<double>.Build.DenseOfColumnVectors(Enumerable.Range(0, d).Select(k => (Gradient(k, 1e-7) - Gradient(k, -1e-7)) / 2e-7));
        _bench.Run(network);
        _bench.Column("metrics.csv", "hessian_trace")[0].ShouldBe(h.Trace(), 1e-6);
        _bench.Column("metrics.csv", "sharpness")[0].ShouldBe(h.Evd().EigenValues.Max(value => value.Real), 1e-6);

        Vector<double> Gradient(int k, double step)
        {
            double[] x = Padding.Copy(setup.Point), g = new double[x.Length];
            x[k] += step;
            setup.Problem.Gradient(x, g);
            return Vector<double>.Build.Dense(g[..d]);
        }
    }

    [Theory]
    [InlineData("method.local.optimizer=adam"), InlineData("method.local.optimizer=m-fac"), InlineData("method.server=adam")]
    public void Has_no_edge_where_steps_are_normalised(string change) =>
        Should.Throw<InputException>(() => _bench.Run(change)).Message.ShouldContain("found 'stability-edge', expected steps in proportion to gradients");

    private static IEnumerable<Dictionary<string, string>> Rows(string kind) => Reference.Rows("papers", "sharpness.csv").Where(row => row["case"] == kind);
}
