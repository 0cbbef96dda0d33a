using Gossip.Core;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Nodes.Engines.Federated;
using Gossip.Runs.Families.Federated;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

public sealed class Staleness_in_a_summary : IDisposable
{
    private readonly Bench _bench = new("problem: { data: q.csv, loss: quadratic }\nmethod: async-fedavg\nstop: { time: 10 }\n");

    public Staleness_in_a_summary() => _bench.Write("q.csv", "1,0,1\n2,1,0\n1.5,3,1\n1,0,0\n");

    public void Dispose() => _bench.Dispose();

    /// <summary>Four equal clients take turns: their first updates are 0, 1, 2 and 3 rounds old, and all later ones 3.</summary>
    [Fact]
    public void Is_that_of_clients_in_turn()
    {
        StalenessFacts staleness = _bench.Run().Staleness.ShouldNotBeNull();

        (staleness.Mean, staleness.Max, staleness.Dropped).ShouldBe(((6 + 36 * 3) / 40.0, 3, 0));
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("Staleness of the applied updates");
    }

    [Fact]
    public void Leaves_out_a_client_that_is_always_too_late_and_a_note_says_so()
    {
        string[] changes = ["clients.round-times=[1, 1, 1, 5]", "method.max-staleness=4"];
        Summary summary = _bench.Run(changes);

        Summary.FromJson(summary.ToJson()).Staleness!.MeanByClient[3].ShouldBe(double.NaN);
        (summary.Updates, summary.Rounds, summary.Staleness!.Dropped).ShouldBe((32, 30, 2));
        using Setup setup = Setup.Of(_bench.Read(changes));
        setup.Warnings.ShouldContain(note => note.Contains("client 3 has weight 0 instead of 0.25", StringComparison.Ordinal));
    }

    /// <summary>With random times, the slow clients' updates are fresh enough now and then.</summary>
    [Theory]
    [InlineData("unbiased")]
    [InlineData("estimated")]
    public void Names_all_clients_that_are_nearly_shut_out_and_caps_their_weights(string weights)
    {
        string[] changes =
        [
            "clients={ round-times: [1, 1, 40, 60], distribution: exponential }",
            $"method={{ name: async-fedavg, max-staleness: 3, aggregation-weights: {weights}, local: {{ step-size: 0.001 }} }}",
            "stop.time=20000",
            "record.every=1000",
        ];
        using FederatedSetup setup = FederatedSetup.Of(_bench.Read(changes));

        double[] ofClient2 =
        [
            .. FederationSchedule
                .Updates(setup.Federation, 20_000)
                .Where(each => each.Update is { Client: 2, Time: > 10_000 })
                .Select(each => each.Update.Weight),
        ];

        setup.Warnings.ShouldContain(note => note.Contains("three quarters of the updates of clients 2-3", StringComparison.Ordinal));
        setup.UnheardNodes.ShouldBe([2, 3]);
        // Without drops, client 2 would be heard in one of 82 rounds, with the weight 82/4. Making up for all drops would take about 400.
        ofClient2.Max().ShouldBeInRange(20, 4 * 82 / 4);
    }

    [Theory]
    [InlineData("method.concurrency=5", "at most 4")]
    [InlineData("method.max-staleness=-1", "a whole number")]
    [InlineData("method={ name: fedavg, concurrency: 2 }", "belongs to async-fedavg and fedbuff")]
    [InlineData("method={ name: fedbuff, buffer: 3, aggregator: median, staleness-exponent: 1 }", "does not apply with aggregator")]
    public void Has_keys_that_refuse_what_cannot_work(string change, string expected) =>
        Should.Throw<InputException>(() => _bench.Run(change)).Message.ShouldContain(expected);
}
