using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives;

namespace Gossip.Papers.Tests;

/// <summary>Gated and exact ReLUs, as convex programs.</summary>
public sealed class Two_layer_networks : IDisposable
{
    private const string Rows = "1,0,1\n1.6,1.2,-1\n0.3,1,2\n-0.5,1.5,0.5\n0.8,-0.6,-0.5";

    private readonly Bench _bench = new("problem: { loss: relu-network, data: rows.csv, units: 120, l2: 0.2 }\ngraph: ring:5\nmethod: relu-admm\nstop: { time: 1500 }\nrecord: { every: 500, state: true }");

    public Two_layer_networks() => _bench.Write("rows.csv", Rows);

    /// <summary>The k-th normal number of the references.</summary>
    internal static double Normal(long k) => Math.Sqrt(-2 * Math.Log(2 * k * 0.6180339887498949 % 1)) * Math.Cos(2 * Math.PI * ((2 * k + 1) * 0.6180339887498949 % 1));

    [Fact]
    public void With_gates_meet_the_reference_over_a_graph()
    {
        double[][] all = [.. Bench.NodesOf("linear").SelectMany(rows => rows)];
        double[] deviations = [.. Enumerable.Range(0, 10).Select(k => MathNet.Numerics.Statistics.Statistics.PopulationStandardDeviation(all.Select(row => row[k])))];
        double[][] rows = [.. all.Select(row => row.Zip(deviations, (a, s) => a / s).ToArray()).Select(a => (double[])[.. a, Math.Abs(a[0]) + Math.Max(0, a[1] - a[2]) - 1])];
        _bench.Write("rows.csv", rows.Where((_, r) => r % 100 < 70));
        _bench.Write("test.csv", rows.Where((_, r) => r % 100 >= 70));
        _bench.Write("gates.csv", Enumerable.Range(1, 160).Select(k => Normal(k)).Chunk(10));
        Dictionary<string, string> known = Reference.Rows("composite", "gated.csv").Single(row => row["gates"] == "16");
        Summary run = _bench.Run("problem={ loss: least-squares, data: rows.csv, test: test.csv, features: { gates: 16, directions: gates.csv }, regulariser: { group: 0.05 } }",
            "graph=ring:4", "method=nids", "stop={ error: 1e-18, time: 50000 }");
        run.Loss!.Value.ShouldBe(Reference.Number(known["objective"]), 1e-9);
        run.TestLoss!.Value.ShouldBe(Reference.Number(known["test_mse"]), 1e-8);
        double[] u = _bench.Estimates()[0];
        u[0].ShouldBe(Reference.Number(known["u_1"]), 1e-8);
        $"{u.Chunk(10).Count(group => group.Any(each => each != 0))}".ShouldBe(known["groups_in_use"]);
    }

    [FullFact]
    public void By_ADMM_reach_the_least_loss_of_any_network()
    {
        foreach (Dictionary<string, string> row in Reference.Rows("papers", "relu.csv"))
            _bench.Run($"problem.l2={row["l2"]}").Loss!.Value.ShouldBe(Reference.Number(row["loss"]), 3e-5);
    }

    [Theory]
    [InlineData("relu-network"), InlineData("rastrigin")]
    public void Gradients_are_the_slopes_of_values(string loss)
    {
        double[][] rows = [.. Rows.Split('\n').Select(Reference.Numbers)];
        IObjective f = RowsLoss.Named(loss).Of(new("", ["a", "b"], [.. rows.SelectMany(row => row[..2])], [.. rows.Select(row => row[2])]), 0.3, 1);
        double[] x = Padding.Copy([.. Enumerable.Range(1, f.Dimension).Select(k => Normal(k))]), gradient = new double[x.Length];
        f.Gradient(x, 0, gradient);
        for (int k = 0; k < f.Dimension; k++) gradient[k].ShouldBe((At(k, 1e-6) - At(k, -1e-6)) / 2e-6, 1e-6);

        double At(int k, double step) => f.Value([.. x.Select((each, c) => c == k ? each + step : each)]);
    }

    [Theory]
    [InlineData("problem.units", "problem.units=300"), InlineData("problem.loss", "problem={ loss: least-squares, data: rows.csv }")]
    public void ADMM_refuses_what_it_cannot_take(string place, string change) => Should.Throw<InputException>(() => _bench.Run(change)).Message.ShouldContain(place);

    public void Dispose() => _bench.Dispose();
}
