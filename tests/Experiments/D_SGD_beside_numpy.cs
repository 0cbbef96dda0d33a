using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Features.Privacy;

namespace Gossip.Experiments.Tests;

/// <summary>D-SGD, the scores of the nodes' models, and the examples of topology papers, each beside <c>dsgd.py</c>.</summary>
public sealed class D_SGD_beside_numpy : IDisposable
{
    private const string Text = """
        problem: { loss: softmax, data: train.csv, test: test.csv, client-column: site, l2: 0.01 }
        graph: ring:8
        method: { name: d-sgd, step-size: 0.3 }
        stop: { time: 7 }
        record: { state: true, optimum: never, measures: [node-accuracy-mean, node-loss-worst] }
        """;

    private readonly TempFolder _temp = new();

    /// <summary>The sites have different numbers of rows and mostly one class each. The test file names no sites.</summary>
    public D_SGD_beside_numpy()
    {
        Draws draws = new CounterStream(1, RandomStreamId.Solver).From();
        string Row(int y) => FormattableString.Invariant($"{draws.Normal() + y},{draws.Normal() + (y == 1 ? 2 : 0)},1,{y}");
        IEnumerable<int> sites = Enumerable.Range(0, 8).SelectMany(site => Enumerable.Repeat(site, 3 + 2 * site));
        File.WriteAllLines(
            _temp["train.csv"],
            ["site,a,b,one,y", .. sites.Select((site, k) => $"s{site},{Row((k % 7 == 0 ? k : site) % 3)}")]
        );
        File.WriteAllLines(_temp["test.csv"], ["a,b,one,y", .. Enumerable.Range(0, 90).Select(k => Row(k % 3))]);
    }

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData("ring:8", "ring", 0, 1, true)]
    [InlineData("{ schedule: [ring:8, star:8], every: 1 }", "ring,star", 0.9, 3, true)]
    [InlineData("one-peer-exponential:8", "one-peer", 0.5, 2, false)]
    public void Has_the_same_iterates_and_scores(string graph, string turns, double momentum, int steps, bool hasTest)
    {
        string[] changes = [$"graph={graph}", $"method.momentum={Key.Text(momentum)}", $"method.local-steps={steps}"];
        Summary summary = Run(hasTest ? changes : [.. changes, "problem.test=null"]);

        Dictionary<string, double> numpy = Numpy("iterates", _temp.Path, turns, Key.Text(momentum), $"{steps}", hasTest ? "test" : "train");

        numpy["difference"].ShouldBeLessThan(1e-12);
        summary.Gradients.ShouldBe(8 * 7 * steps);
        foreach ((string column, double value) in numpy.Where(each => each.Key != "difference"))
            summary.MeasureOf(column)!.Value.ShouldBe(value, 1e-12, column);
        File.ReadAllText(_temp["out/report.html"]).ShouldContain("class=\"band c0\"");
    }

    [Fact]
    public void Scores_the_nodes_models_at_the_end_without_being_asked()
    {
        Summary asked = Run();
        Summary unasked = Run("record.measures=[]");

        unasked.Digest.ShouldBe(asked.Digest);
        unasked.Measures!.Keys.ShouldBe(["node_accuracy_mean", "node_accuracy_median", "node_accuracy_worst"], ignoreOrder: true);
        unasked.Measures.Keys.ShouldAllBe(column => unasked.MeasureOf(column) == asked.MeasureOf(column));
    }

    [Fact]
    public void Has_all_three_statistics_in_the_results_of_a_sweep_that_compares_one()
    {
        Summary alone = Run();
        const string Swept = "experiment: run.yaml\nmeasure: node-accuracy-mean\nseeds: 1";
        Paper.Write(_temp["run.yaml"], Text);

        SweepRunner.Run(Sweep.Parse(Paper.Of(Swept), _temp["sweep.yaml"], ["record.measures=[]"]), new() { Folder = _temp["swept"] });

        string[][] lines = [.. File.ReadLines(_temp["swept/results.csv"]).Select(line => line.Split(','))];
        foreach (string column in (string[])["node_accuracy_mean", "node_accuracy_median", "node_accuracy_worst"])
            double.Parse(lines[1][Array.IndexOf(lines[0], column)], CultureInfo.InvariantCulture).ShouldBe(alone.MeasureOf(column)!.Value);
    }

    [Fact]
    public void Spends_its_privacy_evenly_over_the_local_steps()
    {
        Summary summary = Run("privacy={ epsilon: 2, clip: 1 }", "problem.classes=3", "method.local-steps=4", "record.measures=[]");

        summary.MeasureOf("epsilon")!.Value.ShouldBe(2, 1e-3);
        File.ReadAllText(_temp["out/report.html"]).ShouldNotContain(PrivacyAccount.Overdrawn);
    }

    [Fact]
    public void Reaches_exact_consensus_on_Base_graphs()
    {
        SweepSummary summary = Example("base-graphs");

        Dictionary<string, double> numpy = Numpy("consensus", Repository.PathOf("examples/data"));

        summary.Ranking.Skip(3).Select(rank => rank.Values["graph"]).ShouldBe(numpy.Keys.OrderBy(graph => numpy[graph]));
        File.ReadAllText(_temp["out/convergence.svg"]).ShouldContain(">rounds<");
        foreach (SweepSummary.Combination group in summary.Groups)
        {
            string graph = group.Values["graph"];
            if (numpy.TryGetValue(graph, out double error))
                group.Final.Center.ShouldBe(error, 1e-4 * error, graph);
            else
                group
                    .ToTarget["time"]
                    .Center.ShouldBe(
                        graph switch
                        {
                            "base:25,1" => 9,
                            "base:25,2" => 6,
                            _ => 2,
                        },
                        graph
                    );
        }
    }

    /// <summary>Numpy draws its own test rows, split, graphs and batches, so the figures agree only within their noise.</summary>
    [FullTheory]
    [InlineData("epidemic-learning", "fixed", "epidemic")]
    [LongData("d-cliques", "ring", "d-cliques")]
    public void Gives_the_plot_of_a_paper(string example, string worse, string better)
    {
        int seeds = Effort.IsLong ? 3 : 1;
        SweepSummary summary = Example(example, "record.every=1000", $"seeds={seeds}");

        Dictionary<string, double> numpy = Numpy(example, Repository.PathOf("examples/data"), $"{seeds}");

        Dictionary<string, double> own = summary.Groups.ToDictionary(group => group.Values["topology"], group => group.Final.Center);
        own.ShouldAllBe(each => Math.Abs(each.Value - numpy[each.Key]) < 0.03, string.Join(", ", numpy));
        summary.Notes.ShouldNotContain(note => note.Text.Contains("far from the optimum"));
        own[better].ShouldBeGreaterThan(own[worse] + 0.02);
        File.ReadAllText(_temp["out/node-models.svg"]).ShouldContain("class=\"band c1\"");
    }

    private static Dictionary<string, double> Numpy(params string[] arguments)
    {
        ProcessStartInfo start = new(Python.With("numpy"), [Repository.PathOf("tests/Experiments/dsgd.py"), .. arguments])
        {
            RedirectStandardOutput = true,
            Environment = { ["OMP_NUM_THREADS"] = "1" },
        };
        using Process python = Process.Start(start)!;
        return JsonSerializer.Deserialize<Dictionary<string, double>>(python.StandardOutput.ReadToEnd())!;
    }

    private SweepSummary Example(string name, params string[] changes) =>
        SweepRunner.Run(Sweep.Read(Repository.PathOf($"examples/{name}.yaml"), changes), new() { Folder = _temp["out"] });

    private Summary Run(params string[] changes) =>
        Runner.Run(Experiment.Parse(Paper.Of(Text), _temp["run.yaml"], changes), new() { Folder = _temp["out"], Predicts = false }).Summary;
}
