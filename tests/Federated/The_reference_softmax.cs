using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;
using Gossip.Objectives;

namespace Gossip.Federated.Tests;

/// <summary>Softmax regression on ten clients with different mixtures of classes: F at the listed times, to the digits printed.</summary>
public sealed class The_reference_softmax
{
    private static readonly Problem Problem = new ProblemOptions
    {
        Data = Repository.Data("federated", "dirichlet_softmax.csv"), Loss = "softmax", ClientColumn = "client", Target = "label", L2 = 0.001, Bias = true,
    }.Build();

    public static TheoryData<string, string, string, string> Keys =>
        [.. Reference.Rows("federated", "logreg.csv").Some().Select(row => (row["scheme"], row["weights"], row["time"], row["lr_l"]))];

    [Fact]
    public void The_optimum_is_the_same()
    {
        Problem.Nodes.ShouldBe(10);
        Problem.Dimension.ShouldBe(55);
        Problem.Optimum.Value.ShouldBe(0.4502143102, 1e-10);
    }

    [Theory]
    [MemberData(nameof(Keys))]
    public void Is_met(string scheme, string weights, string time, string rate)
    {
        Dictionary<string, string> row = Reference.Rows("federated", "logreg.csv").Single(r => (r["scheme"], r["weights"], r["time"], r["lr_l"]) == (scheme, weights, time, rate));
        FederatedMethod method = Schemes.Of(scheme, weights, new() { Steps = int.Parse(row["K"]), Rate = Reference.Number(rate) });
        Federation federation = Federation.ForHorizon(method, Problem.Objectives, Schemes.Times(time, 10), 200);
        federation = federation with { AverageFrom = (long)(0.9 * long.Parse(row["n_aggr"])) };
        using SequentialFederation run = new(federation, FederationState.Start(federation));
        List<double> late = [];
        run.Closed = (_, t) =>
        {
            if (run.Rounds >= federation.AverageFrom) late.Add(Problem.Value(run.State.Server.Model));
        };
        foreach (double at in (double[])[10, 25, 50, 100, 200])
        {
            run.Advance(at);
            Problem.Value(run.State.Server.Model).ShouldBe(Reference.Number(row[$"F(t={at:0})"]), 6e-9, $"at {at}");
        }
        run.Rounds.ShouldBe(long.Parse(row["n_aggr"]));
        double[] x = run.State.Server.Model.ToArray(), mean = [.. run.State.Server.MeanModel()!, .. new double[Padding.Of(55) - 55]];
        Vectors.Norm(x).ShouldBe(Reference.Number(row["norm_theta_final"]), 1e-7);
        Problem.Objectives.Average(f => ((IClassifier)f).Accuracy(x)).ShouldBe(Reference.Number(row["train_acc_final"]), 1e-9);
        Distance(mean, Problem.Optimum.Point).ShouldBe(Reference.Number(row["dist_mean_to_theta_star"]), 1e-5);
        Problem.Value(mean).ShouldBe(Reference.Number(row["F(mean_theta_last10pct)"]), 1e-6);
        late.Max().ShouldBe(Reference.Number(row["max_F_last10pct"]), 1e-6);
        Math.Sqrt(late.Average(f => f * f) - late.Average() * late.Average()).ShouldBe(Reference.Number(row["std_F_last10pct"]), 1e-6);
        Optimum surrogate = Problem.Weighted(Surrogate.Normalised(run.State.Server.Weight)).Optimum;
        Problem.Value(surrogate.Point).ShouldBe(Reference.Number(row["F(surrogate_optimum)"]), 1e-8);
        Distance(mean, surrogate.Point).ShouldBe(Reference.Number(row["dist_mean_to_surrogate"]), 1e-5);
    }

    private static double Distance(double[] a, double[] b) => Math.Sqrt(a.Zip(b, (x, y) => (x - y) * (x - y)).Sum());
}
