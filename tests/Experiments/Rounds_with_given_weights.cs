using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Families.Graphs;

namespace Gossip.Experiments.Tests;

public sealed class Rounds_with_given_weights : IDisposable
{
    private readonly Bench _bench = new($$"""
        problem: { data: {{Repository.Data("linear_n16_s0")}} }
        graph: one-peer-exponential:16
        method: dgd
        stop: { time: 8 }
        record: { state: true }
        """);

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Multiply_by_one_matrix_after_another_and_count_each_message_once()
    {
        int d = GossipSetup.Of(_bench.Read()).Problem.Dimension;
        _bench.Write("start.csv", Enumerable.Range(0, 16).Select(i => Enumerable.Repeat((double)i * i, d).ToArray()));
        Summary summary = _bench.Run("start=start.csv", "method={ name: dgd, step-size: 1.0e-30 }", "stop.time=2", "nodes.overlap=false");
        _bench.Estimates().Select(x => x[0]).ShouldBe(Enumerable.Range(0, 16).Select(i => Enumerable.Range(i, 4).Average(j => j % 16 * (j % 16))), 1e-12);
        (summary.BytesSent, summary.SimulatedTime).ShouldBe((2 * 16 * 8 * d, 4));
    }

    /// <summary>The product of an exact cycle is the matrix of Metropolis weights on the complete graph.</summary>
    [Theory]
    [InlineData("extra"), InlineData("nids"), InlineData("lead"), InlineData("choco"), InlineData("msda"), InlineData("chebyshev-gossip"), InlineData("adom-plus")]
    public void Give_methods_that_need_one_matrix_the_product_of_a_cycle(string method)
    {
        _bench.Run($"method={method}", "graph=complete:16");
        double[] expected = [.. _bench.Estimates().SelectMany(x => x)];
        Directory.Delete(_bench["out"], recursive: true);
        _bench.Run($"method={method}");
        _bench.Estimates().SelectMany(x => x).ShouldBe(expected, 1e-9);
    }

    [Theory]
    [InlineData("gradient-tracking", "equidyn:16,directed"), InlineData("nids", "equistatic:16,1+3,directed"), InlineData("msda", "matcha:0.5,ring:16"), InlineData("dadao", "de-bruijn:2^4")]
    public void Lead_to_the_optimum(string method, string graph) =>
        _bench.Run($"method={method}", $"graph={graph}", "stop={ error: 1.0e-6, time: 20000 }").StopReason.ShouldBe(StopReason.Error);

    [Fact]
    public void Give_methods_with_clocks_their_union_under_the_proof()
    {
        GossipSetup setup = GossipSetup.Of(_bench.Read("method=dadao", "graph=base:16,3"));
        (setup.Schedule.Chi1 * setup.Schedule.Chi2).ShouldBe(0.5, 1e-9);
        setup.Theory.Rate.ShouldBeGreaterThan(0);
        setup.Warnings.ShouldContain(note => note.Contains("union with mean rates"));
    }

    [Fact]
    public void Have_a_fingerprint_of_their_direction()
    {
        string Of(string shift) => GossipSetup.Of(_bench.Read($"graph=equistatic:16,shifts={shift},directed")).Fingerprint.Graph;
        Of("1+4+8").ShouldNotBe(Of("15+12+8"));
    }

    [Theory]
    [InlineData("does not apply: dgd uses the given weights", "edge-rates=uniform")]
    [InlineData("no bits, or a fixed graph", "method=lead", "exchange.bits=4")]
    [InlineData("one step size for all nodes", "method={ name: nids, largest-step-size: 1 }")]
    [InlineData("weights with which the nodes reach consensus", "graph=turn.csv")]
    public void Refuse_what_would_be_wrong(string expected, params string[] changes)
    {
        _bench.Write("turn.csv", "round,from,to,weight\n" + string.Concat(Enumerable.Range(0, 16).Select(i => $"1,{i},{(i + 1) % 16},1\n")));
        Should.Throw<InputException>(() => GossipSetup.Of(_bench.Read(changes))).Message.ShouldContain(expected);
    }

    [Fact]
    public void Take_turns_for_learners_in_step()
    {
        using Bench online = new($"problem: {{ stream: {{ file: {Path.Combine(Repository.Root, "examples/data/breast_cancer.csv")}, loss: logistic }} }}\ngraph: one-peer-exponential:8\nmethod: {{ name: ogd, domain: {{ ball: 3 }} }}\nstop: {{ rounds: 4 }}");
        // shifts by 1, 2, 4 and 1; the third joins four pairs both ways
        Summary summary = online.Run();
        (summary.Communications, summary.BytesSent).ShouldBe((8 + 8 + 4 + 8, 4 * 8 * 8 * summary.Dimension));
    }
}
