using Gossip.Experiments.Running;

namespace Gossip.Experiments.Tests;

/// <summary>On the linear reference problem: step by step against NumPy, and to the end.</summary>
public sealed class Proximal_methods : IDisposable
{
    private const string Memory = "method={ name: ad-psgd, memory: true }";

    private static readonly Dictionary<string, string> s_terms = new()
    {
        ["none"] = "problem.domain=all", ["l1"] = "problem.regulariser.l1=200", ["box"] = "problem.domain.box=[0, 125]", ["simplex"] = "problem.domain.simplex=300", ["ball"] = "problem.domain.ball=250",
        ["local"] = "local.domain={ 0: { equality: 0.csv }, 1: { equality: 1.csv }, 2: { equality: 2.csv } }",
    };

    private readonly Bench _bench = new($"problem: {{ data: '{Repository.Data("linear_n16_s0")}' }}\ngraph: ring:16\nrecord: {{ state: true, every: 500 }}");

    public Proximal_methods()
    {
        for (int i = 0; i < 3; i++) _bench.Write($"{i}.csv", [[.. Enumerable.Range(0, 10).Select(k => k == i ? 1.0 : 0), 50 + 10 * i]]);
    }

    public static TheoryData<string, string> Asynchronous => [.. s_terms.Keys.Skip(1).SelectMany(term => new[] { ("method=dadao", term), (Memory, term) })];

    [Theory]
    [InlineData("composite.csv")]
    [InlineData("composite_dadao.csv")]
    [InlineData("local_constraints.csv")]
    public void Meet_the_reference(string file)
    {
        foreach (Dictionary<string, string> row in Reference.Rows("composite", file).Few())
        {
            (string method, string steps) = (row.GetValueOrDefault("method", "dadao").Replace("pg-", ""), row.GetValueOrDefault("round") ?? row["events"]);
            File.WriteAllLines(_bench["events.csv"], File.ReadLines(Repository.Data("trace_linear_n16_s0_cycle", "events.csv")).Take(1 + int.Parse(steps)));
            Summary run = _bench.Run(s_terms[row.GetValueOrDefault("r", "local")], $"method={method}", $"graph={row.GetValueOrDefault("graph", "ring")}:16".Replace("grid:16", "grid:4x4"),
                method == "dadao" ? "replay-events=events.csv" : $"stop.time={steps}");
            Math.Sqrt(run.MeanSquaredDistance).ShouldBe(Math.Sqrt(Reference.Number(row["distance"])), 1e-8, string.Join(',', row.Values));
            foreach (int node in (int[])[0, 15])
                if (row.GetValueOrDefault($"x{node}_1") is not (null or "nan") and var x) _bench.Estimates()[node][0].ShouldBe(Reference.Number(x), 1e-8);
        }
    }

    [Theory]
    [MemberData(nameof(Asynchronous))]
    public void Without_rounds_reach_the_optimum_and_claim_no_proof(string method, string term)
    {
        Summary run = _bench.Run(method, s_terms[term], "stop={ error: 1e-20, time: 20000 }");
        run.StopReason.ShouldBe(StopReason.Error);
        run.ProvenRate.ShouldBeNull();
    }

    [Theory]
    [InlineData("l1", 2)]
    [InlineData("simplex", 1)]
    public void Report_exact_zeros_long_before_the_nodes_have_them(string term, int zeros)
    {
        _bench.Run(s_terms[term], "stop.error=1e-6", "record.every=20").Sparsity!.Nonzero.Count.ShouldBe(10 - zeros);
        Enumerable.Range(0, 10).ShouldAllBe(k => _bench.Estimates().Any(x => x[k] != 0));
        if (term == "simplex") _bench.Column("coefficients.csv", "coefficient").Sum().ShouldBe(300, 1e-12);
    }

    [Theory]
    [InlineData("method=dadao", "exchange.bits=4")]
    [InlineData("method={ name: nids, largest-step-size: 0.3 }")]
    public void Give_the_same_bits_on_actors(params string[] changes) =>
        _bench.Run([s_terms["local"], "stop.time=9", .. changes, "runtime=actors", "actors.nodes-per-actor=3"])
            .Digest.ShouldBe(_bench.Run([s_terms["local"], "stop.time=9", .. changes]).Digest);

    /// <summary>One node is a hundred times as curved along the first axis, which makes a common step crawl along the second.</summary>
    [Fact]
    public void With_steps_of_their_own_are_not_held_back_by_one_stiff_node()
    {
        for (int i = 0; i < 16; i++) _bench.Write($"stiff/{i:00}.csv", [[i == 0 ? 10 : 1, 0, i], [0, 0.2, i]]);
        string[] all = ["problem={ data: stiff, loss: least-squares, regulariser: { l1: 0.1 } }", "graph=hypercube:4", "method=nids", "stop={ error: 1e-10, time: 1e5 }"];
        (_bench.Run(all).Time / _bench.Run([.. all, "method.largest-step-size=1"]).Time).ShouldBeGreaterThan(3);
    }

    public void Dispose() => _bench.Dispose();
}
