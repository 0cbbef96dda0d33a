using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Federated.Tests;

/// <summary>A step of 1 takes a client of <see cref="Toy.Equal"/> to its centre, so every model is a mean of centres.</summary>
public sealed class Normalised_weights
{
    private static readonly double[] s_importance = [0.7, 0.15, 0.08, 0.05, 0.02];

    [Theory]
    [InlineData(SamplingKind.Uniform), InlineData(SamplingKind.Poisson)]
    public void Give_the_weighted_mean_of_the_models_of_each_round(SamplingKind kind)
    {
        FederatedMethod method = FederatedMethod.FedAvg(new() { Rate = 1 }, new(kind, 2)) with { Weights = new NormalisedWeights() };
        using SequentialFederation run = Toy.Run(Toy.Equal.Federation(method, ClientDurations.Spread(5, 0), 30, importance: s_importance));
        for (int time = 1; time <= 30; time++)
        {
            double[] drawn = new double[5];
            run.Received = (_, update) => drawn[update.Client] = s_importance[update.Client];
            run.Advance(time);
            run.State.MeanModel().ShouldBe(Toy.Mean(drawn), 1e-12);
        }
    }

    [Fact]
    public void Add_up_to_1_in_a_round_that_ends_without_some_clients()
    {
        FederatedMethod method = FederatedMethod.FedAvg(new() { Rate = 1 }) with { Weights = new NormalisedWeights() };
        using ServerState state = new(5, 2);
        FederatedServer server = new(method, s_importance, s_importance, 1, _ => false, state);
        server.Open();

        server.Receive(1, Core.Padding.Copy(Toy.Centres[1]));
        server.Receive(3, Core.Padding.Copy(Toy.Centres[3]));
        server.Close();

        state.Model[..2].ToArray().ShouldBe([0.75, 0.75], 1e-12);
    }
}
