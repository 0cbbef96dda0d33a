using Gossip.Core;

namespace Gossip.Experiments.Tests;

/// <summary>
/// <c>nodes.speed-correction</c> in virtual time. Node 3 is five times slower, and alone has its optimum at 4: the pooled one is at 1.
/// </summary>
public sealed class Slow_nodes_keep_their_weight : IDisposable
{
    private const string Corrected = "nodes.speed-correction=true";

    private static readonly string[] s_learners =
    [
        "problem={ stream: { file: rows, loss: least-squares } }",
        "method={ name: sea-omd, schedule: asynchronous, domain: { ball: 10 }, step-size: 0.005 }",
        "stop={ rounds: 2000 }",
    ];

    private readonly Bench _bench = new(
        """
        problem: { loss: least-squares, data: rows }
        graph: complete:4
        nodes: { speed: { 3: 0.2 } }
        method: { name: ad-psgd, step-size: 0.001 }
        stop: { time: 20000 }
        record: { state: true }
        """
    );

    public Slow_nodes_keep_their_weight()
    {
        for (int node = 0; node < 4; node++)
            _bench.Write($"rows/node-{node}.csv", $"a,y\n1,{(node == 3 ? 4.5 : 0.5)}\n1,{(node == 3 ? 3.5 : -0.5)}\n");
    }

    public void Dispose() => _bench.Dispose();

    /// <summary>Without the correction, a node counts by its gradients: 0.2 against 3, or 0.25 against 2.9 where they take time.</summary>
    [Theory]
    [InlineData("ad-psgd", false, 0.25)]
    [InlineData("a2cid2", false, 0.25)]
    [InlineData("ad-psgd", true, 0.32)]
    public void With_plain_steps(string method, bool isTimed, double biased)
    {
        string[] keys = [$"method.name={method}", $"nodes.timed-gradients={isTimed}".ToLowerInvariant()];
        MeanOf(keys).ShouldBe(biased, 0.1);
        MeanOf([.. keys, Corrected]).ShouldBe(1, 0.1);
    }

    /// <summary>The pooled optimum of (x − y)² + |x|/2 is at 3/4.</summary>
    [Fact]
    public void With_a_penalty() => MeanOf(Corrected, "problem.regulariser={ l1: 0.5 }").ShouldBe(0.75, 0.1);

    [Fact]
    public void As_learners_who_would_else_end_alone()
    {
        MeanOf(s_learners).ShouldBeGreaterThan(3.5);
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("nodes.speed-correction: true avoids this");
        MeanOf([.. s_learners, Corrected]).ShouldBe(1, 0.25);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void With_the_same_bits_on_actors(bool learns)
    {
        string[] keys = [.. learns ? s_learners : ["stop.time=500"], Corrected];
        _bench.Run([.. keys, "runtime={ kind: actors, threads: 2 }"]).Digest.ShouldBe(_bench.Run(keys).Digest);
    }

    [Fact]
    public void But_learners_in_step_have_no_speeds() =>
        Should
            .Throw<InputException>(() => _bench.Run([.. s_learners, "method.schedule=synchronous"]))
            .Message.ShouldContain("synchronous learners wait for each other");

    private double MeanOf(params string[] changes)
    {
        _bench.Run(changes);
        IEnumerable<string[]> rows = File.ReadLines(_bench["out/state.csv"]).Select(line => line.Split(','));
        return rows.Where(cells => cells[2] is "x" or "hidden").Average(cells => Reference.Number(cells[3]));
    }
}
