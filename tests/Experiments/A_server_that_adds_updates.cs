using Gossip.Experiments.Running;
using Gossip.Runs.Families.Federated;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>What runs say of steps that their weights make too long or too short, and the keys that cure them.</summary>
public sealed class A_server_that_adds_updates : IDisposable
{
    private const string Sampled = "method={ name: fedavg, sampling: uniform, sample: 1, local: { steps: 20, step-size: 0.05 } }";

    private readonly Bench _bench = new(
        """
        problem: { loss: least-squares, data: rows.csv, client-column: site }
        clients: { weights: samples, round-times: F80 }
        method: async-fedavg
        stop: { time: 300 }
        """
    );

    public A_server_that_adds_updates() => _bench.Write("rows.csv", UnequalSites.Csv);

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("circles")]
    [InlineData("circles", "stop={ rounds: 5000 }", "clients.distribution=exponential")]
    [InlineData("circles", "clients.round-times=[5, 1, 1, 1, 1, 1, 1, 1, 1, 1]", "record.every=5", "stop.time=1000")]
    [InlineData("circles", "record.optimum=never", "method.local.step-size=0.02", "clients.distribution=exponential")]
    [InlineData("stands still", "method.local.correction=scaffold", "stop.time=40")]
    public void Says_why_it_does_not_arrive(string why, params string[] changes)
    {
        string advice = _bench.Run(changes).Advice.ShouldNotBeNull();

        advice.ShouldContain(why);
        advice.ShouldContain("method.combine: latest-models");
        advice.ShouldNotContain("stop.time");
    }

    [Theory]
    [InlineData("method.local.decay=1"), InlineData("method.local={ correction: scaffold, step-size: 0.003 }")]
    public void Gives_no_advice_where_it_arrives(string change) => _bench.Run(change).Advice.ShouldBeNull();

    [Theory]
    [InlineData("method.local.step-size=0.1", "method.combine", "latest-models")]
    [InlineData(Sampled, "method.aggregation-weights", "normalised")]
    public void Warns_of_a_step_that_its_weights_lengthen_and_names_a_key_that_helps(string change, string key, string value)
    {
        Warnings(change).ShouldContain($"{key}: {value}");

        Warnings(change, $"{key}={value}").ShouldNotContain("too long");
        Warnings(change, "method.local.step-size=0.001").ShouldNotContain("too long");
        _bench.Run(change, $"{key}={value}").StopReason.ShouldBe(StopReason.Time);
    }

    [Theory]
    [InlineData("method.local.step-size=0.2")]
    [InlineData("method={ name: dgd, step-size: 0.6 }", "clients={ weights: uniform }", "graph=ring:10")]
    public void Fails_like_any_method_whose_step_leaves_the_loss_far_above_its_start(params string[] changes)
    {
        Summary summary = _bench.Run([.. changes, "stop.time=6"]);

        summary.Loss!.Value.ShouldBeInRange(4, 1e9);
        summary.StopReason.ShouldBe(StopReason.Diverged);
    }

    [Theory]
    [InlineData("nesterov"), InlineData("momentum")]
    public void Keeps_the_plain_step_beside_momentum_unless_the_run_is_noisy(string server)
    {
        string method = $"method={{ name: fedavg, server: {server}, server-step-size: 1 }}";
        double plain = StepSize("method={ name: fedavg }");

        StepSize(method).ShouldBe(plain);
        StepSize(method, "method.local.batch=4").ShouldBeLessThan(plain / 5);
    }

    [Fact]
    public void Advises_more_time_while_its_loss_falls_and_names_the_keys_in_the_way_of_the_cure() =>
        _bench
            .Run("method.local.step-size=1e-5", "method.max-staleness=99", "clients.weights=uniform")
            .Advice!.ShouldMatch("raise stop.time.*latest-models.*remove method.max-staleness");

    private string Warnings(params string[] changes)
    {
        using Setup setup = Setup.Of(_bench.Read(changes));
        return string.Join('\n', setup.Warnings);
    }

    private double StepSize(params string[] changes)
    {
        using FederatedSetup setup = FederatedSetup.Of(_bench.Read(changes));
        return setup.Federation.Method.Local.Rate;
    }
}
