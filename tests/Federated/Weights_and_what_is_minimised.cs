using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Federated.Tests;

public sealed class Weights_and_what_is_minimised
{
    private static readonly LocalUpdate Local = new() { Rate = 0.01 };

    [Theory]
    [InlineData("Async")]
    [InlineData("FedFix-0.3")]
    [InlineData("FedBuffA-3")]
    [InlineData("FedBuffN-3")]
    [InlineData("FL")]
    public void Given_weights_are_what_the_rounds_count(string scheme)
    {
        double[] q = [.05, .1, .15, .3, .4];
        FederatedMethod method = Schemes.Of(scheme, "weight", Local) with { Weights = new GivenWeights(q) };
        Federation federation = Toy.Equal.Federation(method, ClientDurations.Spread(5, 70), 3000);
        using SequentialFederation run = Toy.Run(federation);
        run.Advance(3000);
        double[] counted = Surrogate.Normalised(run.State.Server.Weight), expected = federation.ExpectedSurrogate();
        for (int i = 0; i < 5; i++)
        {
            counted[i].ShouldBe(q[i], 1e-3);
            expected[i].ShouldBe(q[i], 1e-9);
        }
    }

    /// <summary>Nothing is told of the times; the server sees who comes how often.</summary>
    [Theory]
    [InlineData("Async", false)]
    [InlineData("Async", true)]
    [InlineData("FedFix-0.3", true)]
    [InlineData("FedBuffN-3", true)]
    [InlineData("FedBuffA-2", false)]
    public void Estimated_weights_find_the_importances(string scheme, bool isRandom)
    {
        double[] p = [.3, .1, .2, .15, .25];
        ClientDurations times = new(ClientDurations.Spread(5, 80).Nominal, isRandom ? new LogNormalTime(0.6) : new FixedTime(), isRandom ? 0.1 : 0);
        FederatedMethod method = Schemes.Of(scheme, "weight", Local) with { Weights = new EstimatedWeights() };
        Federation federation = Toy.Equal.Federation(method, times, 1, importance: p);
        using SequentialFederation run = Toy.Run(federation);
        run.Advance(2000);
        double[] before = [.. run.State.Server.Weight];
        run.Advance(12000);
        double[] counted = Surrogate.Normalised([.. run.State.Server.Weight.Zip(before, (now, then) => now - then)]);
        for (int i = 0; i < 5; i++) counted[i].ShouldBe(p[i], 0.015);
    }

    [Fact]
    public void Identical_weights_minimise_what_fast_clients_want()
    {
        // proportional to 1/τ: the optimum that is known by hand
        double[] q = Toy.Equal.Federation(Schemes.Of("Async", "identical", Local), ClientDurations.Spread(5, 80), 100).ExpectedSurrogate();
        Toy.Mean(q).ShouldBe([-1.350365, 1.678832], 1e-6);
        double[] ticks = Toy.Equal.Federation(Schemes.Of("FedFix-0.5", "identical", Local), ClientDurations.Spread(5, 80), 100).ExpectedSurrogate();
        Toy.Mean(ticks).ShouldBe([-0.714286, 1.571429], 1e-6);
    }

    [Fact]
    public void Uniform_samples_have_their_size_and_every_client_its_share()
    {
        FederatedMethod method = FederatedMethod.FedAvg(Local, new(SamplingKind.Uniform, 2));
        using SequentialFederation run = Toy.Run(Toy.Equal.Federation(method, ClientDurations.Spread(5, 0), 1));
        List<int> round = [];
        run.Received = (_, u) => round.Add(u.Client);
        run.Closed = (_, _) =>
        {
            round.Distinct().Count().ShouldBe(2);
            round.Clear();
        };
        run.Advance(20_000);
        // 8000 of 20000 each, standard deviation 69
        foreach (long updates in run.State.Server.Updates) ((double)updates).ShouldBe(8000, 280);
        foreach (double each in Surrogate.Normalised(run.State.Server.Weight)) each.ShouldBe(0.2, 0.007);
    }
}
