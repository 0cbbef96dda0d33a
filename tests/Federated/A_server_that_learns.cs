using CsCheck;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Servers;
using Gossip.Methods.Online;
using Gossip.Nodes.Engines.Federated;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;

namespace Gossip.Federated.Tests;

/// <summary>What a round gathers is a gradient to an online learner, whose next point is the next model.</summary>
public sealed class A_server_that_learns
{
    private static readonly LocalUpdate Local = new() { Steps = 2, Rate = 0.05 };

    [Fact]
    public void And_expects_nothing_takes_the_plain_step_to_the_last_bit() =>
        Gen.Select(Gen.Double[0.05, 1].Array[5], Gen.Double[0.1, 3].Array[5], Gen.Double[0.1, 1], Gen.Double[0.2, 1.2]).Sample((times, curvatures, rate, interval) =>
        {
            foreach (FederatedMethod plain in (FederatedMethod[])[FederatedMethod.FedFix(Local, interval), FederatedMethod.AsyncFedAvg(Local), FederatedMethod.FedAvg(Local)])
            {
                FederatedMethod method = plain with { ServerRate = rate };
                Models(curvatures, times, method with { Server = new SeaServer { Optimism = Expectation.None } }).ShouldBe(Models(curvatures, times, method));
            }
        }, iter: 50);

    [Fact]
    public void Goes_beyond_each_step_by_the_change_of_what_it_gathers()
    {
        // one client and exact gradients: g = s(x − c) with s = 1 − (1 − ηa)ᴷ, and x ← x − 2ηg + ηg' of the round before
        const double a = 2, η = 0.4;
        double s = 1 - Math.Pow(1 - Local.Rate * a, Local.Steps), x = 3, before = 0;
        Federation federation = Federation.ForHorizon(
            FederatedMethod.FedAvg(Local) with { Server = new SeaServer(), ServerRate = η }, [new Quadratic(a, [1.0])], new([1.0], new FixedTime()), 30);
        using SequentialFederation run = new(federation, FederationState.Start(federation, [3.0]));
        for (int round = 1; round <= 30; round++)
        {
            run.Advance(round);
            double g = s * (x - 1);
            (x, before) = (x - 2 * η * g + η * before, g);
            run.State.Server.Model[0].ShouldBe(x, 1e-12, $"round {round}");
        }
    }

    [Fact]
    public void Steps_self_confidently_by_what_its_hints_missed()
    {
        // x̂ ← x̂ − ηg, x = x̂ − η⁺g, η = D/√(4G² + V), V what |g − g'|² has come to
        const double a = 1, D = 2, G = 0.5;
        double s = 1 - Math.Pow(1 - Local.Rate * a, Local.Steps), hidden = 3, x = 3, before = 0, missed = 0;
        Federation federation = Federation.ForHorizon(
            FederatedMethod.FedAvg(Local) with { Server = new SeaServer { Diameter = D, GradientBound = G } }, [new Quadratic(a, [1.0])], new([1.0], new FixedTime()), 20);
        using SequentialFederation run = new(federation, FederationState.Start(federation, [3.0]));
        for (int round = 1; round <= 20; round++)
        {
            run.Advance(round);
            double g = s * (x - 1);
            hidden -= D / Math.Sqrt(4 * G * G + missed) * g;
            missed += (g - before) * (g - before);
            (x, before) = (hidden - D / Math.Sqrt(4 * G * G + missed) * g, g);
            run.State.Server.Model[0].ShouldBe(x, 1e-12, $"round {round}");
        }
    }

    [Fact]
    public void Goes_on_after_a_checkpoint_to_the_same_bits_on_other_threads()
    {
        FederatedMethod method = FederatedMethod.FedFix(Local, 0.3) with { Server = new SeaServer { Diameter = 1, GradientBound = 0.5 } };
        Federation federation = Toy.Different.Federation(method, ClientDurations.Spread(5, 60), 20);
        using SequentialFederation whole = Toy.Run(federation);
        whole.Advance(20);
        using MemoryStream saved = new();
        using (SequentialFederation first = Toy.Run(federation))
        {
            first.Advance(7.7);
            first.Save(new BinaryWriter(saved));
        }
        saved.Position = 0;
        using ActorFederation second = new(federation, FederationState.Start(federation), new ActorOptions(2));
        second.Load(new BinaryReader(saved));
        second.Advance(20);
        second.State.Digest().ShouldBe(whole.State.Digest());
    }

    private static double[] Models(double[] curvatures, double[] times, FederatedMethod method)
    {
        Federation federation = new Toy(curvatures).Federation(method, new(times, new FixedTime()), 20);
        using SequentialFederation run = Toy.Run(federation);
        List<double> models = [];
        run.Closed = (_, _) => models.AddRange(run.State.Server.Model[..2]);
        run.Advance(20);
        models.ShouldNotBeEmpty();
        return [.. models];
    }
}
