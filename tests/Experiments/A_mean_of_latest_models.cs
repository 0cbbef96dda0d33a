using System.Diagnostics;
using Gossip.Experiments.Running;
using Gossip.Nodes.Engines.Federated;
using Gossip.Runs.Families.Federated;
using Gossip.Runs.Running;
using Gossip.Runs.Support;

namespace Gossip.Experiments.Tests;

public sealed class A_mean_of_latest_models : IDisposable
{
    private readonly Bench _bench = new(
        """
        problem: { loss: least-squares, data: rows.csv, client-column: site }
        clients: { weights: samples, round-times: F80 }
        method: { name: async-fedavg, combine: latest-models }
        stop: { time: 300 }
        """
    );

    public A_mean_of_latest_models() => _bench.Write("rows.csv", UnequalSites.Csv);

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("none"), InlineData("scaffold")]
    public void Has_the_iterates_of_numpy(string correction)
    {
        string[] changes =
        [
            $"method.local={{ steps: 3, step-size: 0.05, correction: {correction} }}",
            .. "method.server-step-size=0.8 clients.distribution=exponential record.events=true stop.time=35".Split(' '),
        ];
        _bench.Run(changes);
        string[] words = [Repository.Data("federated", "latest_models.py"), _bench["rows.csv"], _bench["out/events.csv"], correction];
        using Process numpy = Process.Start(new ProcessStartInfo(Python.With("numpy"), words) { RedirectStandardOutput = true })!;
        using FederatedSetup setup = FederatedSetup.Of(_bench.Read(changes));
        using SequentialFederation run = new(setup.Federation, FederationState.Start(setup.Federation));

        run.Closed = (_, _) => run.State.MeanModel().ShouldBe(Reference.Numbers(numpy.StandardOutput.ReadLine()!), 1e-11);
        run.Advance(35);

        run.Rounds.ShouldBeGreaterThan(640, "the sums are added up anew by then");
    }

    [Theory]
    [InlineData("seed=1", 1e-9)]
    [InlineData("method.momentum=0", 1e-9)]
    [InlineData("method.concurrency=6", 1e-6)]
    [InlineData("method.server-step-size=4", 1e-9)]
    [InlineData("clients.lost-updates=0.3", 1e-9)]
    [InlineData("clients.distribution=log-normal", 1e-9)]
    [InlineData("links.latency=2", 1e-9)]
    [InlineData("exchange.bits=2", 1e-9)]
    [InlineData("messages=float32", 1e-6)]
    [InlineData("method.local={ steps: 10, correction: scaffold }", 1e-9)]
    [InlineData("method.local={ batch: 4, decay: 1 }", 0.03)]
    [InlineData("method.local={ steps: 3, optimizer: adam, decay: 1 }", 0.4)]
    [InlineData("privacy={ noise: 0.01, clip: 20, generator: seed }", 0.03)]
    public void Reaches_the_pooled_fit_with(string change, double tolerance) => Model(change).ShouldBe(UnequalSites.Fit, tolerance);

    [Theory]
    [InlineData("method.local={ steps: 10 }")]
    [InlineData("method.local={ epochs: 2 }")]
    [InlineData("method.local={ steps: 5, correction: fedprox }")]
    [InlineData("method.local={ steps: 5, step-size: 0.01, optimizer: momentum }")]
    [InlineData("method.local={ clip: 1 }")]
    [InlineData("problem.regulariser={ l1: 0.8 }")]
    [InlineData("problem.domain=nonnegative")]
    [InlineData("clients.reweighting=temperature")]
    [InlineData("clients.weights=[0, 0, 0, 0, 0, 0.2, 0.2, 0.2, 0.2, 0.2]")]
    [InlineData("nodes.attack={ kind: sign, nodes: [9] }")]
    public void Settles_at_the_model_of_fedavg_with(string change) =>
        Model(change).ShouldBe(Model("method={ name: fedavg }", change), 1e-6);

    [Fact]
    public void Takes_a_kept_optimizer_without_its_own_momentum() =>
        Model("method.momentum=0", "method.local={ optimizer: momentum, state: keep }").ShouldBe(UnequalSites.Fit, 1e-3);

    [Fact]
    public void Names_a_client_that_never_answers() =>
        _bench
            .Run("clients.round-times=[1, 1, 1, 900, 1, 1, 1, 1, 1, 1]")
            .Advice.ShouldBe("client 3 is silent, so the model cannot learn from its data until it answers");

    [Theory, InlineData(1), InlineData(2), InlineData(3)]
    public void Calls_nobody_slow_by_chance(int seed)
    {
        string[] keys = ["clients.round-times=F80", "clients.distribution=exponential", "method.local.step-size=1e-4", $"seed={seed}"];
        (_bench.Run(keys).Advice ?? "").ShouldNotContain("times slower");
    }

    [Fact]
    public void Settles_at_the_model_of_the_others_while_a_client_never_answers() =>
        Model("clients.weights=[0.2, 0.2, 0.1, 0.5, 0, 0, 0, 0, 0, 0]", "clients.round-times=[1, 1, 1, 900, 1, 1, 1, 1, 1, 1]")
            .ShouldBe(Model("clients.weights=[0.4, 0.4, 0.2, 0, 0, 0, 0, 0, 0, 0]", "method={ name: fedavg }"), 1e-9);

    [Fact]
    public void Names_a_slow_client() =>
        _bench
            .Run("clients.round-times=[1, 1, 1, 100, 1, 1, 1, 1, 1, 1]", "method.local.step-size=1e-4")
            .Advice.ShouldStartWith("client 3 is 90 times slower than the mean");

    /// <summary>The site with half of the rows is also the slowest, so both its weight and its speed must be made up for.</summary>
    [Theory]
    [InlineData(2, 0.01), InlineData(5, 0.025)]
    public void Moves_about_the_pooled_fit_with_a_small_sample_and_calls_nobody_silent(int atWork, double tolerance)
    {
        const string Late = "record={ every: 5000, average-from: 0.25 }";
        Summary run = _bench.Run($"method.concurrency={atWork}", "method.local.step-size=0.001", "stop.time=20000", Late);

        run.AveragedModel!.ShouldBe(UnequalSites.Fit, tolerance);
        (run.Advice ?? "").ShouldNotContain("silent");
    }

    /// <summary>Between 300 and 400 updates pass in the first round of the last client, of which 40 are made up for.</summary>
    [Theory, InlineData("1", "^"), InlineData("1e9", "^client 8 is silent, .*; ")]
    public void Names_a_sampled_client_that_is_too_slow_to_keep_its_weight(string timeOfAnother, string before) =>
        _bench
            .Run("method.concurrency=5", $"clients.round-times=[1, 1, 1, 1, 1, 1, 1, 1, {timeOfAnother}, 100]", "stop.time=150")
            .Advice.ShouldNotBeNull()
            .ShouldMatch($"{before}client 9 is .* slower than the mean, and has only (9|1[0-3]) % of its weight");

    [Fact]
    public void Keeps_the_data_of_a_sampled_client_that_is_always_slow()
    {
        string[] keys = ["method.concurrency=5", "method.local.step-size=0.02", "clients.round-times=[30, 1, 1, 1, 1, 1, 1, 1, 1, 30]"];

        Summary run = _bench.Run([.. keys, "stop.time=15000", "record={ every: 5000, average-from: 0.5 }"]);

        run.AveragedModel!.Zip(UnequalSites.Fit, (found, fit) => Math.Abs(found - fit)).Max().ShouldBeLessThan(0.05);
    }

    /// <summary>One of ten clients has over half of the weight, and so almost always one of the three places.</summary>
    [Fact]
    public void Draws_a_heavy_client_more_often()
    {
        string weights = string.Join(", ", Enumerable.Repeat("0.05", 9).Prepend("0.55"));
        string[] keys = ["method.concurrency=3", $"clients={{ count: 10, weights: [{weights}] }}", "stop.time=300"];

        _bench.Run([.. keys, "record.events=true"]);

        _bench.Column("events.csv", "client").Average(client => client == 0 ? 1.0 : 0).ShouldBeInRange(0.2, 1.0 / 3);
    }

    [Fact]
    public void Names_scaffold_where_a_client_lacks_weight() =>
        _bench
            .Run("method.concurrency=5", "clients.round-times=[1, 1, 1, 1, 1, 1, 1, 1, 1, 100]", "stop.time=150")
            .Advice.ShouldNotBeNull()
            .ShouldContain("correction: scaffold");

    [Fact]
    public void Names_scaffold_before_and_after_a_small_sample_swings()
    {
        string[] keys = ["method.concurrency=3", "method.local.step-size=0.3"];
        using Setup setup = Setup.Of(_bench.Read(keys));

        setup.Warnings.ShouldContain(note => note.Contains("correction: scaffold"));
        _bench.Run(keys).Advice.ShouldNotBeNull().ShouldMatch("far from the optimum.*correction: scaffold");
        _bench.Run([.. keys, "method.local.correction=scaffold"]).Advice.ShouldBeNull();
    }

    [Theory, InlineData("0", "halve method.local.step-size"), InlineData("0.5", "or lower method.momentum")]
    public void Advises_less_momentum_only_where_it_has_some(string momentum, string end) =>
        _bench.Run("method.local={ steps: 20, step-size: 0.3 }", $"method.momentum={momentum}").Advice.ShouldEndWith(end);

    [Theory]
    [InlineData("method.local.correction=scaffold")]
    public void Reaches_the_pooled_fit_with_a_small_sample_and(string change) =>
        Model("method.concurrency=2", "stop.time=3000", change).ShouldBe(UnequalSites.Fit, 1e-6);

    [Fact]
    public void Is_not_recommended_to_a_run_that_samples_its_clients() =>
        StaleUpdates.Cure(_bench.Read("method={ name: fedbuff, buffer: 2, concurrency: 2 }")).ShouldBeNull();

    [Fact]
    public void Measures_its_times_on_a_cluster_also_when_its_stored_file_is_read()
    {
        Experiment first = _bench.Read("runtime=cluster", "clients={ weights: samples }");

        Experiment.Parse(first.ResolvedFor(_bench["out"]), _bench["out/again.yaml"]).Clients.IsMeasured.ShouldBeTrue();
    }

    [Fact]
    public void Is_what_a_first_experiment_takes() =>
        new Inspection.FirstExperiment("rows.csv", "y", $"server:4", 10) { Method = "async-fedavg" }
            .Text(_bench["new.yaml"], new())
            .ShouldMatch("(?s)weights: samples.*combine: latest-models");

    [Fact]
    public void Names_a_client_that_a_count_of_rounds_leaves_too_few_updates() =>
        _bench
            .Run("clients.round-times=[1, 1, 1, 40, 1, 1, 1, 1, 1, 1]", "stop={ rounds: 400 }")
            .Advice.ShouldStartWith("client 3 sent only 1");

    [Fact]
    public void Does_not_amplify_the_noise_of_privacy_by_default() =>
        Model("privacy={ noise: 2, clip: 1, generator: seed }")
            .ShouldBe(Model("privacy={ noise: 2, clip: 1, generator: seed }", "method.momentum=0"));

    [Fact]
    public void Advises_a_shorter_step_once_its_loss_no_longer_falls() =>
        _bench.Run("method.local={ batch: 1, step-size: 0.1 }").Advice!.ShouldContain("halve method.local.step-size");

    private double[] Model(params string[] changes)
    {
        using Setup setup = Setup.Of(_bench.Read(changes));
        using Runnable run = setup.Begin();
        run.Advance(run.End);
        return run.Model;
    }
}
