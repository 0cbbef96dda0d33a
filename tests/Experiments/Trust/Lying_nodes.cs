using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Trust;
using Gossip.Methods.Trust.Aggregators;
using Gossip.Objectives;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

public sealed class Lying_nodes : IDisposable
{
    private const string OnRing = "problem={ loss: quadratic, data: q.csv };graph=ring:8;nodes.attack={ kind: constant, nodes: [7] };stop.time=400;";
    private readonly Bench _bench = new("problem: { loss: logistic, l2: 0.1, data: mod }\nmethod: { name: fedavg, local: { step-size: 0.5 } }\nstop: { time: 200 }\nrecord: { every: 200 }");

    public Lying_nodes()
    {
        foreach (string split in (string[])["mod", "sorted"])
            foreach ((int node, int part) in ((int[])[0, 1, 2, 3, 4, 5, 6, 7, 0, 7]).Index()) _bench.Write($"{split}/{node}.csv", Cancer.Split(8, split == "sorted")[part]);
        _bench.Write("q.csv", Enumerable.Range(0, 8).Select(i => (double[])[1, -1 + 2 * i / 7.0]));
    }

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Meet_rules_that_fold_as_the_reference_does() => Assert.All(Cancer.Rows("robust_rows"), row =>
    {
        double[] result = new double[8];
        for (int turn = 0; turn < (row["rule"] == "centred-x3" ? 3 : 1); turn++) Rule(row["rule"]).Apply(new(Set(row["set"]), 8), result);
        result[..3].ShouldBe(Cancer.Vector(row, "v"), 1e-12 * (1 + Vectors.Norm(result)));
    });

    [Fact]
    public void Cannot_move_any_rule_by_a_huge_lie() => Assert.All(Catalogue.Of<Aggregator>(), rule =>
    {
        double[] result = new double[8];
        Rule(rule.Name).Apply(new(Set("far").Select(value => Math.Abs(value) > 1e5 ? 1e100 : value).ToArray(), 8), result);
        Vectors.Norm(result).ShouldBeLessThan(4);
    });

    [Fact]
    public void End_whole_runs_where_the_reference_does() => Assert.All(Cancer.Rows("robust_runs").Some(), row => ShouldEnd(row, row["split"], [8, 9]));

    [Fact]
    public void Move_sixteen_nodes_as_far_as_the_reference_says_where_one_of_them_lies()
    {
        for (int node = 0; node < 16; node++) _bench.Write($"sixteen/{node}.csv", Cancer.Split(15, isSorted: true)[node % 15]);
        Assert.All(Cancer.Rows("robust_sixteen"), row => ShouldEnd(row, "sixteen", [15]));
    }

    [Fact]
    public void Leave_rounds_unchanged_that_have_too_few_updates_and_the_summary_counts_these()
    {
        Summary run = _bench.Run("method={ name: fedfix, interval: 0.5, aggregator: { kind: median, liars: 2 } }", "clients.round-times=[0.5, 0.5, 0.5, 1, 1, 1, 1, 1, 1, 1]", "stop.time=10");
        run.SlowdownCauses.ShouldHaveSingleItem().ShouldStartWith("10 of 20 rounds changed nothing");
    }

    [Fact]
    public void Do_not_stop_the_server_by_their_exclusion()
    {
        FederatedMethod method = FederatedMethod.FedAvg(new() { Rate = 1 }) with { Aggregator = new Krum { Liars = 1 } };
        using ServerState state = new(5, 1, []);
        FederatedServer server = new(method, [0.2, 0.2, 0.2, 0.2, 0.2], [0.2, 0.2, 0.2, 0.2, 0.2], 1, _ => false, state);
        server.Open();
        foreach (int excluded in (int[])[0, 1])
        {
            state.Excluded = excluded;
            for (int client = 0; client < 4; client++) server.Receive(client, Padding.Copy([5.0]));
            server.Close();
            (state.Model[0], state.SkippedRounds).ShouldBe((4.0 * excluded, 1));
        }
    }

    [Fact]
    public void Are_clipped_in_rounds_as_in_the_reference()
    {
        Assert.All(Cancer.Rows("robust_gossip"), row => Clipped(row, Reference.Number(row["round"]))[row["node"][0] - '0'][..6].ShouldBe(Cancer.Vector(row, "x"), 1e-12));
        double[] best = new Problem(Cancer.Objectives(9, isSorted: true)).Optimum.Point;
        Assert.All(Cancer.Rows("robust_gossip_ends"), row => (Math.Sqrt(Vectors.SquaredDistance(Mean(Clipped(row, 300)), best)) / Reference.Number(row["distance"])).ShouldBe(1, 1e-8));
    }

    /// <summary>One random run against another: the reference ends 16, 0.15 and 0.015 from the optimum.</summary>
    [Theory]
    [InlineData("1e9", 13, 20)]
    [InlineData("0.1", 0.1, 0.22)]
    [InlineData("0.01", 0, 0.03)]
    public void Pull_pairwise_gossip_in_proportion_to_the_clip(string τ, double least, double most) =>
        Math.Sqrt(2 * _bench.Run([.. OnRing.Split(';')[..^1], "method={ name: ad-psgd, step-size: 0.1 }", $"exchange.clip={τ}"]).Suboptimality).ShouldBeInRange(least, most);

    [Theory]
    [InlineData(OnRing + "method=ad-psgd", "exchange.clip=0.1")]
    [InlineData(OnRing + "method=dgd;graph=complete:8;nodes.attack.kind=equivocating;nodes.attack.value=100", "exchange.adaptive-clip=true")]
    [InlineData(OnRing + "method={ name: fedfix, interval: 0.5 };clients.round-times=F50", "exchange.clip=0.1")]
    [InlineData("method={ name: fedbuff, buffer: 7 };clients.round-times=F50;nodes.attack={ kind: sign, factor: 20, nodes: [0] }", "method.aggregator={ kind: centred, liars: 1, clip: 0.05 }")]
    public void Do_little_against_a_defence_and_the_same_on_actors_after_a_checkpoint(string attack, string defence)
    {
        Summary defended = _bench.Run([.. attack.Split(';'), defence]);
        defended.Suboptimality.ShouldBeLessThan(0.01 * _bench.Run(attack.Split(';')).Suboptimality);
        using Setup setup = Setup.Of(_bench.Read([.. attack.Split(';'), defence, "runtime=actors", "actors.nodes-per-actor=1"]));
        using Runnable first = setup.Begin(), second = setup.Begin();
        using MemoryStream bytes = new();
        first.Advance(defended.Time - 1.3);
        first.Save(new(bytes));
        bytes.Position = 0;
        second.Load(new(bytes));
        second.Advance(defended.Time);
        second.Digest.ShouldBe(defended.Digest);
    }

    [Theory]
    [InlineData("dgd")]
    [InlineData("ad-psgd")]
    public void Are_not_needed_for_a_wide_clip_to_change_no_bit(string method) =>
        _bench.Run($"method={method}", "graph=ring:10", "exchange.clip=1e9").Digest.ShouldBe(_bench.Run($"method={method}", "graph=ring:10").Digest);

    [Theory]
    [InlineData(OnRing + "method=dadao;exchange.clip=1", "add up")]
    [InlineData(OnRing + "method=gradient-tracking;exchange.clip=1", "add up")]
    [InlineData("method.aggregator={ kind: trimmed, liars: 1073741824 }", "≤ 1000000")]
    [InlineData("method.aggregator={ kind: krum, liars: 4 }", "needs 11 updates")]
    [InlineData("method={ name: async-fedavg, aggregator: { kind: median, liars: 1 } }", "side by side")]
    [InlineData("nodes.attack={ kind: silent, nodes: [10] }", "0 to 9")]
    public void Are_refused_with_the_reason(string changes, string reason) => Should.Throw<InputException>(() => _bench.Run(changes.Split(';'))).Message.ShouldContain(reason);

    private void ShouldEnd(Dictionary<string, string> row, string data, int[] liars)
    {
        string attack = row["attack"] switch
        {
            "none" => "slow, factor: 1.0001", "label" => "label-flip", "sign" => "sign, factor: 1", "sign-5" => "sign", "inner" => "inner-product", "little" => "little-is-enough", _ => "constant",
        };
        double expected = Reference.Number(row["distance"]);
        Summary run = _bench.Run($"problem.data={data}", "stop.time=200.5", $"nodes.attack={{ kind: {attack}, nodes: [{string.Join(", ", liars)}] }}", row["rule"] == "mean" ? "seed=1" : Change(row["rule"], 0.1, liars.Length));
        Math.Sqrt(run.MeanSquaredDistance).ShouldBe(expected, 1e-10 + 1e-9 * expected);
    }

    private static double[] Set(string name) => [.. Cancer.Rows("robust_vectors").Where(row => row["set"] == name).SelectMany(row => Padding.Copy(Cancer.Vector(row, "v")))];

    private static string Change(string rule, double τ, int f = 2) => "method.aggregator=" + (rule == "mean" ? "{ kind: trimmed, liars: 0 }"
        : rule[0] == 'c' ? $"{{ kind: centred, liars: {f}, clip: {Key.Text(τ)} }}" : $"{{ kind: {rule.Split('+')[^1]}, liars: {f}, nearest-neighbour-mixing: {Key.Text(rule[0] == 'n')} }}");

    private static double[] Mean(double[][] x) => [.. Enumerable.Range(0, 8).Select(k => x.Average(own => own[k]))];

    /// <summary>Ten nodes in a circle step and then gossip; the last one lies.</summary>
    private static double[][] Clipped(Dictionary<string, string> row, double rounds)
    {
        Logistic[] f = Cancer.Objectives(9, isSorted: true);
        ClippedGossip gossip = new(new(null, row["rule"] switch { "plain" => double.PositiveInfinity, "second" => double.NaN, _ => 0.05 }), 6);
        double[][] x = [.. f.Select(_ => new double[8])];
        for (int t = 0; t < rounds && x.All(own => own.Max(Math.Abs) <= 1e9); t++)
        {
            for (int i = 0; i < 9; i++) Vectors.Add(-0.2, Cancer.Gradient(f[i], x[i]), x[i]);
            double[][] told = [.. x.Select(own => own.ToArray()), Padding.Copy([.. Mean(x)[..6].Select((mean, k) => row["attack"] switch { "none" => mean, "far" => mean + 10, _ => 16 * x[0][k] - 5 * (x[1][k] + x[2][k] + x[8][k]) })])];
            for (int i = 0; i < 9; i++)
            {
                foreach (int j in (int[])[i + 1, i + 2, i + 8, i + 9]) gossip.Hear(j % 10, 0.2, told[j % 10], told[i]);
                gossip.AddTo(i, x[i]);
            }
        }
        return x;
    }

    private Aggregator Rule(string name) => ((ServerOptions)_bench.Read(Change(name, 1.5)).Method).Aggregator!;
}
