using Gossip.Core;
using Gossip.Runs.Families.Federated;

namespace Gossip.Papers.Tests;

public sealed class Sampling_temperature : IDisposable
{
    private static readonly int[] s_sizes = [400, 100, 50, 19];
    private static readonly double[] s_curvatures = [1, 0.5, 2, 1], s_centres = [0, 1, 2, 4];

    private readonly Bench _bench = new("""
        problem: { loss: least-squares, data: rows.csv, client-column: client, target: y }
        clients: { weights: samples, reweighting: temperature }
        method: { name: fedavg, local: { step-size: 0.2 } }
        stop: { time: 150 }
        record: { state: true }
        """);

    /// <summary>Equal rows make client i a parabola with its curvature and its centre.</summary>
    public Sampling_temperature() => _bench.Write("rows.csv", "client,a,y\n" + string.Concat(s_sizes.SelectMany((n, i) =>
        Enumerable.Repeat(FormattableString.Invariant($"{i},{Math.Sqrt(s_curvatures[i] / 2)},{Math.Sqrt(s_curvatures[i] / 2) * s_centres[i]}\n"), n))));

    [Fact]
    public void Has_the_weights_and_the_optimum_of_the_reference()
    {
        foreach (Dictionary<string, string> row in Reference.Rows("papers", "temperature.csv").DistinctBy(row => row["tau"]))
        {
            _bench.Run($"clients.reweighting.tau={row["tau"].Replace("inf", "1e300", StringComparison.Ordinal)}").EffectiveClientWeights!.ToArray().ShouldBe([.. "1234".Select(i => Reference.Number(row[$"p{i}"]))], 1e-13);
            _bench.Estimates()[0][0].ShouldBe(Reference.Number(row["optimum"]), 1e-12);
        }
    }

    [Theory]
    [InlineData("all", 1e-13)]
    [InlineData("multinomial, sample: 400", 0.01)]
    public void Cools_down_after_its_rounds(string sampling, double tolerance)
    {
        double[] hot = [.. s_sizes.Select(n => Math.Pow(n, 0.2) / s_sizes.Sum(m => Math.Pow(m, 0.2)))];
        _bench.Run("clients.reweighting={ kind: temperature, tau: 1, first-tau: 5, cooldown: 50 }", $"method={{ name: fedavg, sampling: {sampling} }}")
            .EffectiveClientWeights!.ToArray().ShouldBe([.. s_sizes.Select((n, i) => hot[i] / 3 + 2.0 / 3 * n / 569)], tolerance);
    }

    [Fact]
    public void Has_a_bias_only_until_the_cooldown()
    {
        const string Cooled = "clients.reweighting={ kind: temperature, tau: 1, cooldown: 50 }";
        _bench.Run(Cooled, "stop.time=40").SurrogateOptimumDistance!.Value.ShouldBeGreaterThan(0.1);
        _bench.Run(Cooled).SurrogateOptimumDistance.ShouldBeNull();
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("by fedavg, with temperature");
    }

    [Theory]
    [InlineData("clients.weights", "clients.weights=uniform")]
    [InlineData("weights that stay", "clients.reweighting.cooldown=3", "privacy={ noise: 1, protects: clients }")]
    public void Is_refused_where_it_cannot_work(string told, params string[] changes) =>
        Should.Throw<InputException>(() => FederatedSetup.Of(_bench.Read(changes))).Message.ShouldContain(told);

    public void Dispose() => _bench.Dispose();
}
