using Gossip.Core;
using Gossip.Experiments.Worth;
using MathNet.Numerics.Statistics;

namespace Gossip.Experiments.Tests;

public sealed class The_worth_of_nodes : IDisposable
{
    private readonly Bench _bench = new("problem: { data: nodes, loss: logistic, l2: 0.1 }\ngraph: ring:16\nstop: { error: 1e-20, time: 5000 }\nrecord: { every: 100 }");

    [Theory]
    [InlineData("linear", 0.1, 0.85)]
    [InlineData("logistic", 1, 0.9996)]
    public void Meets_the_reference_and_follows_retraining(string loss, double l2, double correlation)
    {
        WorthReport report = OfReference(loss, Key.Text(l2));
        foreach (Dictionary<string, string> row in Reference.Rows("composite", "valuation.csv").Where(row => row["loss"] == loss))
        {
            NodeWorth node = report.Nodes[int.Parse(row["node"])];
            foreach ((double found, string column) in new[] { (node.Worth, "worth"), (node.Retrained!.Value, "retrained"), (node.Own[^1].Worth, "row_worth") }) (found / Reference.Number(row[column])).ShouldBe(1, 1e-7);
            node.Own[^1].Line.ShouldBe(int.Parse(row["row"]) + 1);
        }
        Correlation.Pearson(report.Nodes.Select(node => node.Worth), report.Nodes.Select(node => node.Retrained!.Value)).ShouldBe(correlation, 0.04 * (1 - correlation) + 2e-4);
    }

    [Fact]
    public void Comes_with_the_derivative_by_l2()
    {
        foreach (Dictionary<string, string> row in Reference.Rows("composite", "hypergradient.csv").Some())
        {
            WorthReport report = OfReference(row["loss"].Split('-')[0], row["l2"], "method=extra");
            report.ValidationLoss.ShouldBe(Reference.Number(row["validation"]), 1e-9 * report.ValidationLoss);
            report.Hypergradient.ShouldBe(Reference.Number(row["hypergradient"]), 1e-9 * report.ValidationLoss);
            if (report.L2 >= 1) report.Advice.ShouldStartWith("A smaller");
        }
    }

    /// <summary>Each node in turn has three wrong labels among its fifty rows.</summary>
    [Fact]
    public void Puts_wrong_labels_among_the_worst_tenth_of_their_node()
    {
        int found = Enumerable.Range(0, 8).Sum(spoilt => OfHospitals((node, r) => node == spoilt && r % 17 == 4).Nodes[spoilt].Own.Take(5).Count(row => (row.Line - 1) % 17 == 4));
        TestContext.Current.TestOutputHelper!.WriteLine($"{found} of 24 wrong labels");
        found.ShouldBeGreaterThanOrEqualTo(22);
    }

    [Fact]
    public void Names_a_node_with_noise_for_labels_and_shows_its_rows_to_it_alone()
    {
        OfHospitals((_, _) => false).Harmful.ShouldBeEmpty();
        Directory.Delete(_bench["out"], recursive: true);
        Random coin = new(1);
        OfHospitals((node, _) => node == 5 && coin.Next(2) == 0).Harmful.ShouldBe(["site5"]);
        Directory.GetFiles(_bench["out"], "*", SearchOption.AllDirectories).Where(file => File.ReadAllText(file).Contains("site5.csv")).Select(Path.GetFileName).ShouldBe(["rows-of-site5.csv", "rows-of-site5.html"], ignoreOrder: true);
        _bench.Run("graph=ring:8", "stop.time=1");
        Directory.GetFiles(_bench["out/worth"]).ShouldBeEmpty();
        File.Exists(_bench["out/earlier/worth/rows-of-site5.csv"]).ShouldBeTrue();
    }

    [Fact]
    public void Names_harmful_nodes_also_where_they_are_half_of_all() => OfHospitals((node, r) => node < 4 && r % 2 == 0).Harmful.ShouldBe(["site0", "site1", "site2", "site3"]);

    [Fact]
    public void Needs_a_settled_loss_and_rows_of_its_own_which_it_does_not_quote()
    {
        _bench.Write("rows.csv", "ward,y\n" + string.Concat(Enumerable.Range(0, 40).Select(r => $"{"ab"[r % 2]},{10000 + r % 7}\n")));
        _bench.Write("checked.csv", "ward,y\na,10001\nb,10002\nsecret,1\n");
        string[] all = ["problem={ data: rows.csv, loss: least-squares }", "graph=path:2", "method=extra", "record.every=1"];
        _bench.Run([.. all, "stop.error=1e-7"]);
        Should.Throw<InputException>(() => Valuation.Of(_bench["out"], new(_bench["checked.csv"]))).Message.ShouldContain("a smaller stop.error");
        _bench.Run(all);
        Should.Throw<InputException>(() => Valuation.Of(_bench["out"], new(_bench["rows.csv"]))).Message.ShouldContain("which nodes train on");
        Valuation.Of(_bench["out"], new(_bench["checked.csv"])).PrivateNotes.Single().ShouldContain("secret");
        Directory.GetFiles(_bench["out"], "*", SearchOption.AllDirectories).ShouldAllBe(file => !File.ReadAllText(file).Contains("secret"));
    }

    [Theory]
    [InlineData("at most 1e-6", "stop.time=3")]
    [InlineData("an exact method", "method=dgd", "stop.time=3")]
    [InlineData("a smooth problem", "problem.regulariser.l1=0.1", "stop.time=3")]
    public void Is_refused_where_it_would_be_wrong(string expected, params string[] changes) => Should.Throw<InputException>(() => OfHospitals((_, _) => false, changes)).Message.ShouldContain(expected);

    public void Dispose() => _bench.Dispose();

    private WorthReport OfReference(string loss, string l2, params string[] changes)
    {
        double[][][] nodes = Bench.NodesOf(loss);
        foreach ((int i, double[][] rows) in nodes.Index()) _bench.Write($"nodes/{i:00}.csv", rows[..70]);
        _bench.Write("held.csv", nodes.SelectMany(rows => rows[70..]));
        _bench.Run([$"problem.loss={loss.Replace("linear", "least-squares")}", $"problem.l2={l2}", "problem.test=held.csv", .. changes]);
        return Valuation.Of(_bench["out"], new(Retrains: changes is []));
    }

    private WorthReport OfHospitals(Func<int, int, bool> isWrong, params string[] changes)
    {
        double[][] rows = Bench.Numbers(Repository.PathOf("examples/data/breast_cancer.csv"));
        new Random(1).Shuffle(rows);
        foreach ((int i, double[][] own) in rows[..400].Chunk(50).Index()) _bench.Write($"nodes/site{i}.csv", own.Select((row, r) => isWrong(i, r) ? [.. row[..^1], 1 - row[^1]] : row));
        _bench.Write("checked.csv", rows[400..]);
        _bench.Run(["graph=ring:8", "problem.standardise=true", "problem.bias=true", "stop.error=1e-8", .. changes]);
        return Valuation.Of(_bench["out"], new(_bench["checked.csv"]));
    }
}
