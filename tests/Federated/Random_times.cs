using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Federated.Tests;

/// <summary>Exponential times and sampled clients: stationary means of one long run against reference and closed form.</summary>
public sealed class Random_times
{
    private static readonly double[] Nominal = [1, 0.8, 0.6, 0.4, 0.2];

    public static TheoryData<string, string, string> Rows =>
        [.. Reference.Rows("federated", "random_times.csv").Where(r => r["problem"].Contains("FedFix", StringComparison.Ordinal)).Select(r => (r["dt_or_m"], r["weights"], r["s(=1-(1-lr)^K)"]))];

    public static TheoryData<string, string, string> Memoryless =>
        [.. Reference.Rows("federated", "memoryless_bias.csv").Select(r => (r["mode"], r["weights"], r["a"]))];

    [Theory]
    [MemberData(nameof(Rows))]
    public void FedFix_has_the_reference_means(string interval, string weights, string reach)
    {
        Dictionary<string, string> row = Reference.Rows("federated", "random_times.csv").First(r => (r["dt_or_m"], r["weights"]) == (interval, weights));
        double dt = Reference.Number(interval);
        FederatedMethod method = Schemes.Of($"FedFix-{interval}", weights, new() { Rate = Reference.Number(reach) });
        Federation federation = Toy.Equal.Federation(method, new(Nominal, new ExponentialTime()), 1) with { AverageFrom = 2000 };
        double[] weighed = Reference.Numbers(row["d_i"]), se = Reference.Numbers(row["se"]), mean = Reference.Numbers(row["mean_theta"]);
        for (int i = 0; i < 5; i++) federation.Weights[0][i].ShouldBe(weighed[i], 6e-6);
        using SequentialFederation run = Toy.Run(federation);
        run.Advance(100_000 * dt);
        run.Rounds.ShouldBe(100_000);
        double[] found = run.State.Server.MeanModel()!;
        // both are means of one run, and the reference's own is 3.2 standard errors off the closed form in one place
        for (int k = 0; k < 2; k++) found[k].ShouldBe(mean[k], (3 + 3.2) * se[k]);
        double[] exact = Exact(federation, Toy.Equal, 1 - Reference.Number(reach));
        for (int k = 0; k < 2; k++) found[k].ShouldBe(exact[k], 3 * se[k]);
    }

    [Fact]
    public void Sampling_with_replacement_has_the_reference_mean_and_the_exact_variance()
    {
        Dictionary<string, string> row = Reference.Rows("federated", "random_times.csv").Single(r => r["dt_or_m"] == "m=2" || r["problem"].Contains("MD", StringComparison.Ordinal));
        double[] p = [.1, .15, .2, .25, .3], se = Reference.Numbers(row["se"]), mean = Reference.Numbers(row["mean_theta"]);
        FederatedMethod method = FederatedMethod.FedAvg(new() { Rate = 0.1 }, new(SamplingKind.Multinomial, 2));
        Federation federation = Toy.Equal.Federation(method, ClientDurations.Spread(5, 0), 1, importance: p) with { AverageFrom = 2000 };
        using SequentialFederation run = Toy.Run(federation);
        double[] squares = new double[2];
        long counted = 0;
        run.Closed = (_, _) =>
        {
            if (run.Rounds < 2000) return;
            counted++;
            for (int k = 0; k < 2; k++) squares[k] += run.State.Server.Model[k] * run.State.Server.Model[k];
        };
        run.Advance(100_000);
        double[] found = run.State.Server.MeanModel()!, exact = [-0.65, 1.55];
        for (int k = 0; k < 2; k++)
        {
            found[k].ShouldBe(exact[k], 3 * se[k]);
            found[k].ShouldBe(mean[k], 3 * Math.Sqrt(2) * se[k]);
            // s/(2 − s)·Var_p(c)/m; its own error is some two per cent of it
            double centre = Enumerable.Range(0, 5).Sum(i => p[i] * Toy.Centres[i][k]);
            double variance = 0.1 / 1.9 / 2 * Enumerable.Range(0, 5).Sum(i => p[i] * Math.Pow(Toy.Centres[i][k] - centre, 2));
            (squares[k] / counted - found[k] * found[k]).ShouldBe(variance, 0.06 * variance);
        }
    }

    /// <summary>The mean is off the optimum by a known amount, since a base model contains the client's own last update; base models are not.</summary>
    [Theory]
    [MemberData(nameof(Memoryless))]
    public void Memoryless_clients_have_the_closed_form(string mode, string weights, string curvatures)
    {
        Dictionary<string, string> row = Reference.Rows("federated", "memoryless_bias.csv").Single(r => (r["mode"], r["weights"], r["a"]) == (mode, weights, curvatures));
        Toy toy = new(Reference.Numbers(curvatures));
        LocalUpdate local = new() { Rate = Reference.Number(row["lr"]), Steps = int.Parse(row["K"]) };
        FederatedMethod method = Schemes.Of(mode == "async" ? "Async" : $"FedFix-{row["dt"]}", weights, local);
        Federation federation = toy.Federation(method, new(Nominal, new ExponentialTime()), 1);
        double[] s = toy.Reach(local), exact = Reference.Numbers(row["mean_theta_closed_form"]), fixedPoint = Reference.Numbers(row["base_avg_exact(fixed_point_qn_s)"]);
        double[] recomputed = Exact(federation, toy, s);
        const int Batches = 40;
        double length = mode == "async" ? 1000 : 2500 * Reference.Number(row["dt"]);
        using SequentialFederation run = Toy.Run(federation);
        double[][] means = new double[Batches][], bases = new double[Batches][];
        List<double[]> models = [[0, 0]];
        double[] sum = new double[2], balance = new double[2];
        double count = 0, total = 0;
        run.Closed = (_, _) =>
        {
            models.Add(run.State.Server.Model[..2].ToArray());
            for (int k = 0; k < 2; k++) sum[k] += models[^1][k];
            count++;
        };
        run.Received = (_, u) =>
        {
            for (int k = 0; k < 2; k++) balance[k] += u.Weight * s[u.Client] * models[(int)u.Base][k];
            total += u.Weight * s[u.Client];
        };
        run.Advance(length);
        for (int b = 0; b < Batches; b++)
        {
            (count, total) = (0, 0);
            (sum[0], sum[1], balance[0], balance[1]) = (0, 0, 0, 0);
            run.Advance((b + 2) * length);
            (means[b], bases[b]) = ([sum[0] / count, sum[1] / count], [balance[0] / total, balance[1] / total]);
        }
        for (int k = 0; k < 2; k++)
        {
            recomputed[k].ShouldBe(exact[k], 1e-8);
            Within(means.Select(m => m[k]), exact[k]);
            Within(bases.Select(m => m[k]), fixedPoint[k]);
        }
    }

    /// <summary>E x = Σ w c/Σ w with w = q s/(1 + κ): κ = (d − q)s for a timer and ds for a buffer of one.</summary>
    private static double[] Exact(Federation federation, Toy toy, params double[] keepOrReach)
    {
        double[] s = keepOrReach.Length == 5 ? keepOrReach : [.. toy.Curvatures.Select(_ => 1 - keepOrReach[0])];
        double[] d = federation.Weights[0], q = [.. d.Select((each, i) => each * federation.UpdatesPerRound[0][i])];
        bool isTimer = federation.Method.Trigger is TimerTrigger;
        return Toy.Mean(Enumerable.Range(0, 5).Select(i => q[i] * s[i] / (1 + (isTimer ? d[i] - q[i] : d[i]) * s[i])));
    }

    /// <summary>Three and a half standard errors of the mean of batches.</summary>
    private static void Within(IEnumerable<double> batches, double exact)
    {
        double[] all = [.. batches];
        double mean = all.Average(), se = Math.Sqrt(all.Average(b => (b - mean) * (b - mean)) / (all.Length - 1));
        mean.ShouldBe(exact, 3.5 * se);
        se.ShouldBeLessThan(0.02);
    }
}
