using Gossip.Core;
using Gossip.Core.Randomness;
using Gossip.Methods.Federated;
using Gossip.Methods.Trust;
using Gossip.Nodes.Engines.Federated;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Privacy;

namespace Gossip.Experiments.Tests;

public class Private_releases
{
    [Fact]
    public void Meet_the_reference() => Assert.All(Cancer.Rows("dp_rows"), row =>
    {
        Logistic[] f = Cancer.Objectives(8);
        FederatedMethod Method(int steps, ClientSampling sampling = default) => FederatedMethod.FedAvg(new() { Steps = steps, Rate = 0.5 }, sampling);
        Cancer.GivenNoise ofServer = new("cohort", draw => draw < 0 ? 100 + ~draw : draw);
        // the reference has the noise of the sum for a count that one client changes by 1/2. It changes it by 1, so the account has less than σ = 0.5
        ClientPrivacy privacy = row["case"] == "dp-fedavg" ? new(0.3, 0.5, ofServer) : new(0.1, 1 / Math.Sqrt(4.75), ofServer) { CountNoise = 1 };
        (FederatedMethod method, IObjective[] clients) = row["case"] switch
        {
            "dp-sgd" => (Method(1), [new PrivateGradient(f[0], new(0.25, 0.8, 1.1, new Cancer.GivenNoise("batch", draw => draw)))]),
            "fedavg-of-dp-sgd" => (Method(2), [.. f.Select((own, i) => new PrivateGradient(own, new(1, 0.8, 3, new Cancer.GivenNoise("", draw => draw / 2 * 16 + 2 * i + draw % 2))))]),
            _ => (Method(3, new(SamplingKind.Poisson, 4)) with { Privacy = privacy }, (IObjective[])f),
        };
        Federation federation = Federation.ForHorizon(method, clients, ClientDurations.Spread(clients.Length, 0), 10);
        using FederationState state = FederationState.Start(federation);
        using SequentialFederation run = new(federation, state);
        run.Advance(Reference.Number(row["k"]));
        state.MeanModel().ShouldBe(Cancer.Vector(row, "x"), 1e-12);
    });

    [Fact]
    public void Of_linear_models_are_those_of_whole_gradients_row_by_row_and_allocate_nothing()
    {
        Table rows = Cancer.Table(Cancer.Split(8)[0]), classes = Cancer.Table([.. Cancer.Split(8)[0].Select((row, r) => (double[])[.. row[..6], r % 3])]);
        IFiniteSum[] losses = [new Logistic(rows, 0.1), new LeastSquares(rows, 0.1), LinearClassifier.OfSoftmax(classes, 3, 0.1)];
        foreach (IFiniteSum f in losses)
        {
            double[] x = Padding.Copy([.. Enumerable.Range(0, f.Dimension).Select(k => Math.Sin(k))]), fast = new double[x.Length], plain = new double[x.Length];
            ((IClippedRows)f).AddClipped(x, [.. Enumerable.Range(3, 21)], 0.9, fast);
            new RowByRow(f).AddClipped(x, [.. Enumerable.Range(3, 21)], 0.9, plain);
            fast.ShouldBe(plain, 1e-12);
            using PrivateGradient open = new(f, new(1, 1e9, 0, new SeededNoise(1, 0)));
            Cancer.Gradient(open, x).ShouldBe(Cancer.Gradient(f, x), 1e-13);
            long before = GC.GetAllocatedBytesForCurrentThread();
            for (int draw = 0; draw < 100; draw++) open.Gradient(x, draw, fast);
            (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(1000);
        }
    }

    [Fact]
    public void Have_normal_noise_and_fair_coins_from_every_source()
    {
        foreach (Noise noise in (Noise[])[new SeededNoise(1, 0), new SystemNoise(), new KeyedNoise([1])])
        {
            double[] z = [.. Of(noise, 0), .. Of(noise, 1), .. Of(noise, ~0)];
            z.Distinct().Count().ShouldBe(z.Length);
            z.Order().Select((value, k) => Math.Abs(MathNet.Numerics.Distributions.Normal.CDF(0, 2, value) - (double)k / z.Length)).Max().ShouldBeLessThan(3.3 / Math.Sqrt(z.Length));
            noise.Choose(0, 0.1, new int[40_000]).Length.ShouldBeInRange(3600, 4400);
        }
    }

    [Fact]
    public void Of_a_server_repeat_after_a_takeover_but_never_for_other_numbers()
    {
        double[] first = Of(new KeyedNoise([1]).For([0.5]), 7);
        Of(new KeyedNoise([1]).For([0.5]), 7).ShouldBe(first);
        foreach (double[] other in new[] { Of(new KeyedNoise([1]).For([0.6]), 7), Of(new KeyedNoise([2]).For([0.5]), 7) }) other.Intersect(first).ShouldBeEmpty();
    }

    private static double[] Of(Noise noise, long draw)
    {
        double[] z = new double[10_001];
        noise.Add(draw, 2, z);
        return z;
    }
}
