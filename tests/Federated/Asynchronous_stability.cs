using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;
using Gossip.Objectives;

namespace Gossip.Federated.Tests;

/// <summary>M equal clients in turn, curvature 1, one step: stable if and only if η_g d η is below 2 sin(π/(2(2M − 1))).</summary>
public sealed class Asynchronous_stability
{
    public static TheoryData<string, string> Thresholds => [.. Reference.Rows("federated", "async_stability.csv").Select(r => (r["M"], r["g_star"]))];

    [Theory]
    [MemberData(nameof(Thresholds))]
    public void Ends_at_the_threshold(string clients, string threshold)
    {
        int m = int.Parse(clients);
        double exact = 2 * Math.Sin(Math.PI / (2 * (2 * m - 1)));
        exact.ShouldBe(Reference.Number(threshold), 1e-6);
        Distance(m, 0.97 * exact).ShouldBeLessThan(1e-4);
        Distance(m, 1.03 * exact).ShouldBeGreaterThan(1e4);
    }

    private static double Distance(int clients, double rate)
    {
        Quadratic[] objectives = [.. Enumerable.Range(0, clients).Select(_ => new Quadratic(1, [1.0]))];
        FederatedMethod method = FederatedMethod.AsyncFedAvg(new() { Rate = 1 }) with { Weights = new IdenticalWeights(), ServerRate = rate };
        Federation federation = Federation.ForHorizon(method, objectives, ClientDurations.Spread(clients, 0), 1);
        using SequentialFederation run = new(federation, FederationState.Start(federation));
        run.Advance(Math.Max(500, 60 * clients));
        return Math.Abs(run.State.Server.Model[0] - 1);
    }
}
