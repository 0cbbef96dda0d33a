using Gossip.Runs.Running;
using Gossip.Runs.Stored;

namespace Gossip.Experiments.Tests;

/// <summary>A value counts as a default only if the run has the same bits with it and without it.</summary>
public sealed class A_default_that_is_written_out : IDisposable
{
    private const string OnGraph = "graph=ring:4";
    private const string WithServer = "method=fedavg clients.count=4";

    private readonly Bench _bench = new("problem: { data: two.csv, loss: least-squares }\nstop: { time: 5 }");

    public A_default_that_is_written_out() => File.Copy(Repository.Data("releases", "ca0e37a", "data", "two.csv"), _bench["two.csv"]);

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData(OnGraph, "edge-rates=uniform", "edge-rates=optimal")]
    [InlineData(OnGraph, "nodes.overlap=true", "nodes.overlap=false")]
    [InlineData($"{OnGraph} method=ad-psgd nodes.speed=[1,1,1,0.5]", "nodes.speed-correction=false", "nodes.speed-correction=true")]
    [InlineData(OnGraph, "problem.l2=0", "problem.l2=1")]
    [InlineData($"{OnGraph} problem.l2=1", "method.constants=paper", "method.constants=tuned")]
    [InlineData($"{OnGraph} problem.bias=true", "problem.free-intercept=false", "problem.free-intercept=true")]
    [InlineData(OnGraph, "problem.whiten=false", "problem.whiten=true")]
    [InlineData(WithServer, "method.sampling=all", "method={name:\tfedavg,sampling:\tuniform,sample:\t2}")]
    [InlineData("method=async-fedavg clients.count=4", "method.combine=differences", "method.combine=latest-models")]
    [InlineData("method=async-fedavg clients.count=4", "method.staleness-exponent=0", "method.staleness-exponent=1")]
    [InlineData("method=async-fedavg clients.count=4 method.combine=latest-models", "method.momentum=0.9", "method.momentum=0.5")]
    [InlineData("method=fedbuff clients.count=4 method.buffer=2", "method.clients=wait", "method.clients=continue")]
    [InlineData($"{WithServer} method.local.optimizer=momentum", "method.local.state=restart", "method.local.state=keep")]
    [InlineData(OnGraph, "record.formats=[csv]", "record.formats=[csv,parquet]")]
    [InlineData(OnGraph, "record.pictures=[svg]", "record.pictures=[png]")]
    [InlineData(WithServer, "clients.distribution=fixed", "clients.distribution=exponential")]
    [InlineData(WithServer, "clients.lost-updates=0", "clients.lost-updates=0.1")]
    [InlineData(
        $"{WithServer} method.local.steps=2 method.local.correction=fedprox",
        "method.local.proximal=0.1",
        "method.local.proximal=1"
    )]
    [InlineData(
        $"{OnGraph} method=ad-psgd problem.loss=torch problem.model=mlp method.step-size=0.1",
        "problem.hidden=[128]",
        "problem.hidden=[8]"
    )]
    [InlineData("method=ogd problem=null problem.stream.kind=iid stop={rounds:\t20}", "problem.stream.batch=1", "problem.stream.batch=2")]
    public void Is_no_change_and_another_value_is_one(string keys, string usual, string other)
    {
        string[] plain = keys.Split(' ');

        IdentityOf([.. plain, usual]).ChangesFrom(StoredIdentity.For(_bench.Read([.. plain, usual]), IdentityOf(plain))).ShouldBeEmpty();
        IdentityOf([.. plain, other]).ChangesFrom(IdentityOf(plain)).ShouldNotBeEmpty();
        _bench.Run([.. plain, usual]).Digest.ShouldBe(_bench.Run(plain).Digest);
    }

    /// <summary>That release did not mark these values as defaults.</summary>
    [Theory]
    [InlineData(OnGraph, "edge-rates=uniform")]
    [InlineData(OnGraph, "edge-rates=uniform nodes.overlap=true problem.l2=0")]
    [InlineData(WithServer, "clients.lost-updates=0")]
    public void May_be_removed_from_a_run_of_the_sixth_release(string keys, string written)
    {
        (string[] plain, string[] lines) = (keys.Split(' '), written.Split(' '));
        Experiment now = _bench.Read(plain);
        IEnumerable<IdentityPart> parts = IdentityOf([.. plain, .. lines]).Parts;
        RunIdentity stored = new([
            .. parts.Select(part => lines.Contains($"{part.Key}={part.Value}") ? part with { IsDefault = false } : part),
        ]);

        IdentityOf(plain).ChangesFrom(StoredIdentity.For(now, stored)).ShouldBeEmpty();
    }

    private RunIdentity IdentityOf(string[] keys) => new([.. IdentityParts.OfInputs(_bench.Read(keys), new())]);
}
