using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Federated.Tests;

/// <summary>Fixed times: every number of an independent implementation, to the digits that it printed.</summary>
public sealed class The_reference_quadratics
{
    public static TheoryData<string, string, string, string, string> Keys =>
        [.. Reference.Rows("federated", "quadratic.csv").Select(row => (row["problem"], row["scheme"], row["time"], row["K"], row["lr_l"]))];

    [Theory]
    [MemberData(nameof(Keys))]
    public void Are_met(string problem, string scheme, string time, string steps, string rate)
    {
        Dictionary<string, string> row = Reference.Rows("federated", "quadratic.csv")
            .Single(r => (r["problem"], r["scheme"], r["time"], r["K"], r["lr_l"]) == (problem, scheme, time, steps, rate));
        Toy toy = problem.StartsWith("Q5-het", StringComparison.Ordinal) ? Toy.Different : Toy.Equal;
        double horizon = Reference.Number(row["T"]);
        FederatedMethod method = Schemes.Of(scheme, row["weights"], new() { Steps = int.Parse(steps), Rate = Reference.Number(rate) })
            with { ServerRate = Reference.Number(row["lr_g"]) };
        ClientDurations times = Schemes.Times(time, 5);
        long rounds = FederationSchedule.Of(method, times, [.2, .2, .2, .2, .2], 1, horizon).Rounds[0];
        Federation federation = toy.Federation(method, times, horizon) with { AverageFrom = 2 * rounds / 3 };
        using SequentialFederation run = Toy.Run(federation);
        double goodSince = double.NaN;
        run.Closed = (_, t) =>
        {
            if (!(toy.Gap(run.State.Server.Model) < 1e-2)) goodSince = double.NaN;
            else if (double.IsNaN(goodSince)) goodSince = t;
        };
        run.Advance(horizon);

        run.Rounds.ShouldBe(long.Parse(row["n_aggr"]));
        run.State.Server.Rounds.ShouldBe(rounds);
        Near(run.State.Server.Model[..2].ToArray(), row["theta_final"], 1e-9);
        toy.Gap(run.State.Server.Model).ShouldBe(Reference.Number(row["F_gap_final"]), 1e-9);
        Near(run.State.Server.MeanModel()!, row["mean_theta_last_third"], 1e-8);
        if (row["time_gap_below_1e-2_for_good"] == "never") goodSince.ShouldBe(double.NaN);
        else goodSince.ShouldBe(Reference.Number(row["time_gap_below_1e-2_for_good"]), 1e-8);
        Near(federation.Weights[0], row["d_i"], 1e-4);
        double[] surrogate = Surrogate.Normalised(run.State.Server.Weight);
        Near(Toy.Mean(surrogate.Zip(toy.Curvatures, (q, a) => q * a)), row["theta_star_surrogate_qn"], 1e-8);
        Near(Toy.Mean(surrogate.Zip(toy.Reach(method.Local), (q, s) => q * s)), row["fixed_point_qn_s"], 1e-8);
    }

    private static void Near(double[] found, string expected, double tolerance)
    {
        double[] numbers = Reference.Numbers(expected);
        for (int k = 0; k < numbers.Length; k++) found[k].ShouldBe(numbers[k], tolerance);
    }
}
