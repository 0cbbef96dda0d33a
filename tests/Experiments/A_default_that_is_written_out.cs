using Gossip.Experiments.Running;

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

        IdentityOf([.. plain, usual]).ChangesFrom(IdentityOf(plain)).ShouldBeEmpty();
        IdentityOf([.. plain, other]).ChangesFrom(IdentityOf(plain)).ShouldNotBeEmpty();
        _bench.Run([.. plain, usual]).Digest.ShouldBe(_bench.Run(plain).Digest);
    }

    /// <summary>That release did not mark these values as defaults, and hashed them with the other settings.</summary>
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
        IEnumerable<string> shared = lines.Where(line => KeyOf(line) != "edge-rates");
        IEnumerable<string> hashed = IdentityParts.Text(now, Core.KeyScope.Shared).TrimEnd().Split('\n').Concat(shared);

        IdentityOf(plain).ChangesFrom(stored).Count().ShouldBe(lines.Length);
        IdentityOf(plain).ChangesFrom(ImpliedDefaults.Mark(now, stored)).ShouldBeEmpty();
        IdentityParts
            .TextsAsWritten(now)
            .ShouldContain(string.Concat(hashed.OrderBy(KeyOf, StringComparer.Ordinal).Select(line => $"{line}\n")));

        static string KeyOf(string line) => line.Split('=')[0];
    }

    private RunIdentity IdentityOf(string[] keys) => new([.. IdentityParts.OfInputs(_bench.Read(keys), new())]);
}
