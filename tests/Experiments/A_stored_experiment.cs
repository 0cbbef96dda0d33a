using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>A run stores its experiment with all defaults, and processes of a cluster read that file.</summary>
public sealed class A_stored_experiment : IDisposable
{
    private readonly Bench _bench = new(
        """
        problem: { data: rows.csv, loss: least-squares, l2: 1, split: { kind: quantity, shares: [0.7, 0.3] } }
        graph: complete:2
        stop: { time: 5 }
        """
    );

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Runs_again_although_one_of_its_defaults_excludes_a_given_key()
    {
        _bench.Write("rows.csv", Enumerable.Range(0, 20).Select(row => (double[])[Math.Sin(row), Math.Cos(row)]));
        Summary first = _bench.Run();

        Experiment stored = Experiment.Read(_bench["out/experiment.yaml"]);

        Runner.Run(stored, new() { Folder = _bench["again"], Predicts = false }).Summary.Digest.ShouldBe(first.Digest);
        Should.Throw<InputException>(() => _bench.Read("problem.split.alpha=2")).Message.ShouldContain("does not apply with alpha");
    }

    [Theory]
    [InlineData("problem.l", "method=dadao")]
    [InlineData("method.step-size", "method=extra")]
    [InlineData("method.step-size", "method={ name: ad-psgd, outer: { kind: nesterov, step-size: 0.5 } }")]
    [InlineData("method.step-size", "method=gradient-tracking;graph=base:2,1")]
    [InlineData("method.local.step-size", "graph=null;clients=2;method={ name: fedavg, server: nesterov }")]
    [InlineData("method.gradient-bound", "graph=null;stop=null;method=ogd;problem={ stream: { file: rows.csv, loss: least-squares } }")]
    public void Has_the_values_that_were_computed_from_the_data_and_stays_the_same_run(string key, string keys)
    {
        _bench.Write("rows.csv", Enumerable.Range(0, 20).Select(row => (double[])[Math.Sin(row), Math.Cos(row)]));
        string[] changes = keys.Split(';');
        Summary first = _bench.Run(changes);
        string[] derived =
        [
            .. File.ReadLines(_bench["out/experiment.yaml"])
                .SkipWhile(line => line != "derived:")
                .Skip(1)
                .Select(line => line.Trim().Replace(": ", "=")),
        ];
        using Setup given = Setup.Of(_bench.Read(changes));
        using Setup stored = Setup.Of(Experiment.Read(_bench["out/experiment.yaml"]));

        stored.Identity.ChangesFrom(given.Identity).ShouldBeEmpty();
        derived.ShouldContain(change => change.StartsWith($"{key}=", StringComparison.Ordinal));
        _bench.Run([.. changes, .. derived]).Digest.ShouldBe(first.Digest);
    }

    [Fact]
    public void Has_the_rounds_of_a_learner()
    {
        _bench.Write("rows.csv", "a,y\n-2,10\n0,11\n2,12\n");
        const string Problem = "problem={ stream: { file: rows.csv, loss: least-squares, passes: 4 }, bias: true, free-intercept: true }";

        Summary first = _bench.Run("graph=null", "stop=null", "method=sea-omd", Problem);

        File.ReadAllText(_bench["out/experiment.yaml"]).ShouldEndWith("  stop.rounds: 12\n");
        Runner
            .Run(Experiment.Read(_bench["out/experiment.yaml"]), new() { Folder = _bench["again"] })
            .Summary.Digest.ShouldBe(first.Digest);
    }
}
