using System.Xml.Linq;
using Gossip.Experiments.Sweeps;

namespace Gossip.Experiments.Tests.Sweeps;

public sealed class Rankings : IDisposable
{
    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    /// <summary>DADAO's exchanges go with √(χ₁χ₂) at unit total rate, which grows from the complete graph to the barbell.</summary>
    [Fact]
    public void Of_graphs_go_by_exchanges()
    {
        SweepSummary summary = Run("graph: [barbell:16, ring:16, complete:16]");

        summary.RankedBy.ShouldBe("exchanges to the target");
        summary.Ranking.Select(rank => rank.Values["graph"]).ShouldBe(["complete:16", "ring:16", "barbell:16"]);
        summary.Best!.Values["graph"].ShouldBe("complete:16");
    }

    [Fact]
    public void Without_a_target_say_that_graphs_took_unequal_exchanges()
    {
        string sweep = $"experiment: {SomeSweep.Experiment}\nsweep: {{ graph: [barbell:16, complete:16] }}\ntarget: 1.0e-200\n";

        SweepSummary summary = SomeSweep.Run(SomeSweep.Of(sweep), _temp["out"]);

        summary.Notes.ShouldContain(note => note.Text.StartsWith("the last values come after unequal exchanges"));
        summary.Best!.Why.ShouldContain("but runs took unequal exchanges");
    }

    /// <summary>Rounds wait for absent nodes, so both runs end with the same model.</summary>
    [Fact]
    public void Put_the_same_value_after_a_longer_time_second_and_say_so()
    {
        string keys = "method: [d-sgd], stop: [{ time: 50 }], nodes.downtime.fraction: [0.8, 0]";

        SweepSummary summary = Run(keys, seeds: 2);

        summary.Best!.Values["nodes.downtime.fraction"].ShouldBe("0");
        summary.Best.Why.ShouldContain("but runs took unequal simulated time, from 50 to");
    }

    /// <summary>Both reach the exact mean of 16 nodes in four rounds, in which each node sends one message.</summary>
    [Fact]
    public void Count_a_directed_message_as_half_an_exchange()
    {
        SweepSummary summary = Run("method: [{ name: d-sgd, step-size: 0 }], graph: [one-peer-exponential:16, 'base:16,1']");

        summary.RankedBy.ShouldBe("bytes to the target");
        summary.Ranking.Select(rank => rank.Estimate.Center).Distinct().ShouldHaveSingleItem().ShouldBePositive();
    }

    /// <summary>With two seeds, a combination far behind may have so wide an interval that it holds zero.</summary>
    [Fact]
    public void Never_give_the_first_rank_after_a_later_one()
    {
        const string Rates = "edge-rates.total: [20, 25, 30, 40, 50, 60, 80, 100, 150, 200, 300, 400]";

        bool[] leads = [.. Run(Rates, seeds: 2).Ranking.Select(rank => rank.Leads)];

        leads.ShouldBe(leads.OrderDescending());
    }

    /// <summary>On a ring, uniform rates are the optimal ones.</summary>
    [Fact]
    public void Name_no_winner_within_the_noise_of_the_seeds()
    {
        SweepSummary summary = Run("graph: [ring:16, path:16], edge-rates: [uniform, optimal]");

        summary.Best.ShouldBeNull();
        summary.Ranking.Where(rank => rank.Leads).Select(rank => rank.Values["graph"]).ShouldBe(["ring:16", "ring:16"]);
        File.ReadAllText(_temp["out/report.html"]).ShouldContain("the seeds cannot tell");
    }

    /// <summary>A larger penalty is an easier problem, and the complete graph needs fewer exchanges than a barbell on each.</summary>
    [Theory]
    [InlineData("sweep: { problem.l2: [0.1, 10], GRAPHS }", "problem.l2")]
    [InlineData("sweep: { problem.l2: [0.1, 10], GRAPHS }\nmeasure: error", "problem.l2")]
    [InlineData("sweep: { problem.regulariser.l1: [0.001, 0.01], GRAPHS }\nwarm-start: false", "problem.regulariser.l1")]
    [InlineData("sweep: { GRAPHS }\nvariants: { case: { hard: { problem.l2: 0.1, stop.time: 9000 }, easy: { problem.l2: 10 } } }", "case")]
    public void Begin_anew_for_each_problem(string keys, string axis)
    {
        string sweep = $"experiment: {SomeSweep.Experiment}\n{keys.Replace("GRAPHS", "graph: [barbell:16, complete:16]")}\n";

        SweepSummary summary = SomeSweep.Run(SomeSweep.Of(sweep), _temp["out"]);

        summary.Ranking.Select(rank => rank.Values["graph"]).ShouldBe(["complete:16", "barbell:16", "complete:16", "barbell:16"]);
        summary.Best.ShouldBeNull();
        summary.Verdict().ShouldBe($"graph complete:16, for all values of {axis}");
    }

    [Fact]
    public void List_problems_without_a_winner_unless_the_sweep_names_a_measure_for_penalties()
    {
        string sweep = $"experiment: {SomeSweep.Experiment}\nsweep: {{ problem.l2: [10, 0.1] }}\n";

        SweepSummary apart = SomeSweep.Run(SomeSweep.Of(sweep), _temp["apart"]);
        SweepSummary measured = SomeSweep.Run(SomeSweep.Of(sweep + "measure: r2"), _temp["measured"]);

        apart.Ranking.Select(rank => rank.Values["problem.l2"]).ShouldBe(["10", "0.1"]);
        apart.Verdict().ShouldBe("none, since each value of problem.l2 is another problem");
        measured.Best!.Values["problem.l2"].ShouldBe("0.1");
    }

    [Theory]
    [InlineData("test-accuracy", "problem.loss: [logistic, squared-hinge]", true)]
    [InlineData("test-accuracy", "problem.split: [iid, sorted]", true)]
    [InlineData("test-accuracy", "problem.l2: [0.1, 1]", true)]
    [InlineData("test-accuracy", "problem.test: [0.2, 0.5]", false)]
    [InlineData("test-accuracy", "problem.data: [a.csv, b.csv]", false)]
    [InlineData("test-accuracy", "problem.data: [a.csv, b.csv], problem.test: [c.csv]", true)]
    [InlineData("test-accuracy", "problem: [{ data: a.csv, loss: logistic, test: 0.2 }, { data: a.csv, loss: softmax, test: 0.2 }]", true)]
    [InlineData(
        "test-accuracy",
        "problem: [{ data: a.csv, loss: logistic, test: 0.2 }, { data: b.csv, loss: logistic, test: 0.2 }]",
        false
    )]
    [InlineData("test-loss", "problem.loss: [logistic, squared-hinge]", false)]
    [InlineData("test-loss", "problem.split: [iid, sorted]", true)]
    [InlineData("node-accuracy-worst", "problem.split: [iid, sorted]", true)]
    [InlineData("accuracy-least", "problem.split: [iid, sorted]", false)]
    [InlineData("accuracy", "problem.loss: [logistic, squared-hinge]", true)]
    [InlineData("loss", "problem.l2: [0.1, 1]", false)]
    [InlineData("test-loss", "problem.delta: [0.1, 1], problem.loss: [huber]", false)]
    [InlineData("r2", "problem.delta: [0.1, 1], problem.loss: [huber]", true)]
    [InlineData("test-accuracy", "problem.formula: ['y ~ a', 'z ~ a']", false)]
    [InlineData("test-accuracy", "problem.formula: ['y ~ a', 'y ~ a + b']", true)]
    [InlineData("loss", "problem.test: [0.2, 0.5]", false)]
    [InlineData("accuracy", "problem.test: [0.2, 0.5]", false)]
    [InlineData("accuracy", "problem.test: [b.csv, c.csv]", true)]
    [InlineData("accuracy", "problem.missing: [drop, mean]", false)]
    [InlineData("accuracy", "problem.standardise: [true, false]", true)]
    [InlineData("auto", "problem.batch: [1, 8]", true)]
    [InlineData("auto", "problem.loss: [logistic, squared-hinge]", false)]
    [InlineData("auto", "method.step-size: [0, 0.1]", false)]
    [InlineData("consensus", "method.step-size: [0, 0.1]", true)]
    public void Are_one_where_the_measure_has_the_same_rows_and_meaning(string measure, string keys, bool isOne)
    {
        const string Run = "{ problem: { data: a.csv, loss: logistic, test: 0.2 }, graph: ring:4, method: d-sgd }";
        Sweep sweep = SomeSweep.Of($"experiment: {Run}\nsweep: {{ {keys} }}\nmeasure: {measure}");

        Comparability.AxesOfProblem(sweep).ShouldBe(isOne ? [] : [0]);
    }

    [Theory]
    [InlineData("problem.l2: [0.1, 1]", true), InlineData("problem.split: [iid, sorted]", true)]
    [InlineData("problem.loss: [logistic, squared-hinge]", false)]
    public void Are_one_by_the_loss_of_the_nodes_models_on_all_rows(string keys, bool isOne)
    {
        const string Run = "{ problem: { data: a.csv, loss: logistic }, graph: ring:4, method: d-sgd }";
        Sweep sweep = SomeSweep.Of($"experiment: {Run}\nsweep: {{ {keys} }}\nmeasure: node-loss-mean");

        Comparability.AxesOfProblem(sweep).ShouldBe(isOne ? [] : [0]);
    }

    /// <summary>With the large step, the coefficients grow without bound, but mostly keep the signs that classify the rows.</summary>
    [Fact]
    public void Put_a_run_that_diverged_last_whatever_its_accuracy()
    {
        string data = Repository.PathOf("examples/data/breast_cancer.csv");
        string problem = $"{{ data: {data}, loss: logistic, l2: 0.01, standardise: true, bias: true, test: 0.3 }}";
        Sweep sweep = SomeSweep.Of(
            $"experiment: {{ problem: {problem}, graph: ring:8, method: d-sgd, stop: {{ time: 30 }} }}\n"
                + "variants: { run: { wild: { method.step-size: 1000 }, raw: { problem.standardise: false }, "
                + "still: { method.step-size: 0 } } }\nmeasure: node-accuracy-mean"
        );

        SweepSummary summary = SomeSweep.Run(sweep, _temp["out"]);

        summary.Ranking[^1].Values["run"].ShouldBe("wild");
        summary.Ranking[^1].Estimate.Center.ShouldBeGreaterThan(summary.Ranking[^2].Estimate.Center);
        summary.Notes.ShouldContain(note => note.Text.StartsWith("the run diverged") && note.Concerns == "run wild");
        summary.Notes.ShouldContain(note => note.Text.Contains("only averages") && note.Concerns == "run still");
    }

    /// <summary>Some node is always away for 19 of 20 units. Rounds wait for it, so the same limit gives them a longer race.</summary>
    [Theory, InlineData("time", 0.8), InlineData("gradients", 0.8), InlineData("time", 1.2)]
    public void Name_no_best_while_a_rival_was_stopped_below_the_cost_of_the_first(string limit, double share)
    {
        File.WriteAllLines(
            _temp["away.csv"],
            ["node,start,end", .. Enumerable.Range(0, 400).Select(k => $"{k % 16},{20 * k},{20 * k + 19}")]
        );
        SweepSummary Race(string stop, string folder) =>
            SomeSweep.Run(
                SomeSweep.Of(
                    $$"""
                    experiment:
                      problem: { data: {{Repository.Data("linear_n16_s0")}} }
                      graph: complete:16
                      nodes: { downtime: { file: {{_temp["away.csv"]}} } }
                      stop: { error: 1.0e-8, {{stop}} }
                    variants:
                      method:
                        dadao: { method: { name: dadao, constants: tuned }, edge-rates.total: 16 }
                        nesterov: { method: allreduce-nesterov }
                    seeds: 1
                    """
                ),
                _temp[folder]
            );
        SweepSummary whole = Race("time: 2000", "whole");
        double needed = whole.Groups[0].ToTarget[limit].Center;

        SweepSummary cut = Race($"{limit}: {(int)(share * needed)}", "cut");

        whole.Best!.Values["method"].ShouldBe("dadao");
        cut.Groups[1].Reached.ShouldBe(1);
        (cut.Best?.Values["method"]).ShouldBe(share < 1 ? null : "dadao");
        cut.Verdict()!.Equals($"none, since method dadao was stopped below the cost of the first; raise stop.{limit}").ShouldBe(share < 1);
        cut.Notes.Any(note => note.Text.Contains($"raise stop.{limit} to see") && note.Concerns == "method dadao").ShouldBe(share < 1);
    }

    [Fact]
    public void Name_the_best_beside_a_rival_that_has_spent_more_in_vain()
    {
        SweepSummary summary = Run("method: [dadao, ad-psgd]", seeds: 1);

        summary.Groups[1].Reached.ShouldBe(0);
        summary.Best!.Values["method"].ShouldBe("dadao");
    }

    [Fact]
    public void Have_all_their_bars_sorted_and_the_best_curves()
    {
        string[] totals = [.. Enumerable.Range(0, 18).Select(k => $"{400 - 20 * k}")];
        SweepSummary summary = Run($"edge-rates.total: [{string.Join(", ", totals)}]", seeds: 1);

        string[] ranked = [.. summary.Ranking.Select(rank => rank.Values["edge-rates.total"])];
        ranked[0].ShouldBe(totals[^1]);
        Labels("comparison.svg").Take(18).ShouldBe(ranked.Select(total => $"total {total}"));
        Labels("convergence.svg").ShouldBe(ranked.Take(8), ignoreOrder: true);
    }

    private IEnumerable<string> Labels(string picture) =>
        XDocument
            .Load(_temp[$"out/{picture}"])
            .Descendants()
            .Where(element => element.Attribute("class")?.Value == "label")
            .Select(element => element.Value);

    private SweepSummary Run(string keys, int seeds = 3) =>
        SomeSweep.Run(SomeSweep.Of($"experiment: {SomeSweep.Experiment}\nsweep: {{ {keys} }}\nseeds: {seeds}\n"), _temp["out"]);
}
