using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Federated.Tests;

/// <summary>
/// On its limit cycle any periodic schedule has Σ ω s x_base / Σ ω s = Σ q s c / Σ q s over a period, exactly, though the mean of
/// the models themselves is another point.
/// </summary>
public sealed class The_base_models_balance
{
    /// <summary>All schedules below repeat within it: 12 units bring 137 updates of clients that never wait, and 48 units four times as many.</summary>
    private const double Period = 240;

    [Theory]
    [InlineData("FL", "weight")]
    [InlineData("Async", "weight")]
    [InlineData("Async", "identical")]
    [InlineData("FedFix-0.5", "weight")]
    [InlineData("FedFix-0.2", "identical")]
    [InlineData("FedFix-0.8", "weight")]
    [InlineData("FedBuffA-2", "identical")]
    [InlineData("FedBuffA-2", "weight")]
    [InlineData("FedBuffN-2", "identical")]
    [InlineData("FedBuffN-4", "weight")]
    public void On_the_limit_cycle(string scheme, string weights)
    {
        Toy toy = Toy.Different;
        LocalUpdate local = new() { Steps = 3, Rate = 0.02 };
        double[] s = toy.Reach(local);
        double from = 5 * Period, until = 6 * Period;
        using SequentialFederation run = Toy.Run(toy.Federation(Schemes.Of(scheme, weights, local), ClientDurations.Spread(5, 80), until));
        List<double[]> models = [[0, 0]];
        double[] balance = new double[2], q = new double[5];
        double total = 0;
        run.Closed = (_, _) => models.Add(run.State.Server.Model[..2].ToArray());
        run.Received = (_, u) =>
        {
            if (u.Time <= from + 1e-6) return;
            double[] started = models[(int)u.Base];
            for (int k = 0; k < 2; k++) balance[k] += u.Weight * s[u.Client] * started[k];
            total += u.Weight * s[u.Client];
            q[u.Client] += u.Weight;
        };
        run.Advance(from);
        double[] before = run.State.Server.Model[..2].ToArray();
        run.Advance(until);
        run.State.Server.Model[..2].ToArray().Zip(before, (a, b) => Math.Abs(a - b)).Max().ShouldBeLessThan(1e-11, "it is no cycle");
        double[] point = Toy.Mean(q.Zip(s, (w, reach) => w * reach));
        for (int k = 0; k < 2; k++) (balance[k] / total).ShouldBe(point[k], 1e-11);
    }
}
