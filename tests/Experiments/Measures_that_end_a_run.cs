using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;

namespace Gossip.Experiments.Tests;

/// <summary>What <c>stop</c> and <c>record.measures</c> name, on three nodes with points on a line, each node with a threshold of its own.</summary>
public sealed class Measures_that_end_a_run : IDisposable
{
    private static readonly (double X, int Label)[][] s_nodes =
    [
        [(-2, -1), (-1, -1), (-0.5, 1), (1, 1), (2, 1)],
        [(-3, -1), (-1, -1), (0.5, -1), (1, 1)],
        [(-1, -1), (0.2, -1), (0.4, 1), (3, 1)],
    ];

    private readonly TempFolder _temp = new();

    public Measures_that_end_a_run()
    {
        Directory.CreateDirectory(_temp["rows"]);
        foreach ((int i, (double X, int Label)[] rows) in s_nodes.Index())
            File.WriteAllLines(_temp[$"rows/node{i}.csv"], rows.Select(row => FormattableString.Invariant($"{row.X},{row.Label}")).Prepend("x,y"));
    }

    [Fact]
    public void End_it_at_the_first_measurement_that_is_good_enough()
    {
        RunResult run = Run("method: dgd\nstart: away.csv\nstop: { accuracy-least: 0.7 }\nrecord: { state: true }");
        run.Summary.StopReason.ShouldBe(StopReason.Goal);
        run.Points.SkipLast(1).Select(point => point["accuracy_least"]).ShouldAllBe(least => least < 0.7);

        // each node's own model on its own rows, from the file that the run leaves
        double[] models = [.. File.ReadLines(_temp["out/state.csv"]).Select(line => line.Split(',')).Where(cells => cells[2] == "x").Select(cells => double.Parse(cells[3], CultureInfo.InvariantCulture))];
        double worst = s_nodes.Zip(models).Min(node => node.First.Average(row => row.X * node.Second * row.Label > 0 ? 1.0 : 0));
        run.Points[^1]["accuracy_least"].ShouldBe(worst);
        worst.ShouldBeGreaterThanOrEqualTo(0.7);
    }

    /// <summary>Any positive slope gets 4 of 5, 3 of 4 and 3 of 4 rows right: 10 of 13 together, and 0.76667 in the mean.</summary>
    [Theory]
    [InlineData("0.7", "reached node-weighted accuracy 0.76667")]
    [InlineData("1", "node-weighted accuracy is 0.76667")]
    public void Leave_the_name_accuracy_to_the_pooled_rows_in_a_report(string goal, string headline)
    {
        Run($"method: dgd\nstart: away.csv\nstop: {{ accuracy: {goal}, time: 100 }}");
        string report = File.ReadAllText(_temp["out/report.html"]);
        report.ShouldContain(headline);
        report.ShouldContain("<dt>training accuracy</dt><dd>0.769</dd>");
        report.ShouldContain(">node-weighted training accuracy</th>");
        report.ShouldNotContain(">accuracy</text>");
        report.ShouldNotContain(">training accuracy</text>");
    }

    [Fact]
    public void Do_not_end_it_before_anything_has_happened()
    {
        // all nodes begin at the same point, so that they agree at first
        Run("stop: { consensus: 1e-9 }").Summary.Gradients.ShouldBeGreaterThan(0);
    }

    [Fact]
    public void Are_told_where_they_were_not_reached() =>
        Run("stop: { accuracy: 1, time: 5 }").Summary.Outcome.ShouldContain("accuracy is 0.", Case.Sensitive);

    [Fact]
    public void Let_a_count_take_the_time_it_needs_and_anything_else_that_of_any_run()
    {
        Run("stop: { gradients: 7000 }").Summary.Time.ShouldBeGreaterThan(2000);
        Run("stop: { accuracy: 1, error: 1e-300 }").Summary.Time.ShouldBe(2000);
    }

    [Theory]
    [InlineData("stop: { accuracy: 95 }", "found '95', expected a number ≤ 1")]
    [InlineData("stop: { accuracy: 1, time: -5 }", "stop.time: found '-5'")]
    [InlineData("stop: { gradient-norm: -1 }", "found '-1', expected a number > 0")]
    [InlineData("stop: { test-accuracy: 0.9 }", "expected test rows: problem.test")]
    [InlineData("stop: { rounds: 9 }", "has no rounds; use stop.time")]
    [InlineData("stop: { r2: 0.9 }", "or another that suits the problem")]
    [InlineData("record: { measures: [r2] }", "record.measures: found 'r2', expected measures of this problem")]
    [InlineData("record: { optimum: never }\nstop: { error: 0.1 }", "stop.time: found nothing, expected a time")]
    [InlineData("method: gossip\nstop: { gradients: 5 }", "gradients does not apply")]
    public void Are_refused_where_they_cannot_be(string keys, string expected) =>
        Should.Throw<InputException>(() => Run(keys)).Message.ShouldContain(expected);

    /// <summary>Where nodes only average vectors, these are scored by the loss of the file, on the rows of all nodes.</summary>
    [Theory]
    [InlineData("gossip")]
    [InlineData("chebyshev-gossip")]
    public void Are_of_the_data_where_vectors_are_averaged(string method)
    {
        RunResult run = Run($"method: {method}\nstart: away.csv\nstop: {{ time: 3 }}\nrecord: {{ measures: [loss, gradient-norm, accuracy] }}");
        const double X = -3;
        double Mean(Func<double, double> ofMargin) => s_nodes.Average(rows => rows.Average(row => ofMargin(row.X * row.Label)));
        Row last = run.Points[^1];
        last["loss"].ShouldBe(Mean(m => Math.Log(1 + Math.Exp(-m * X))) + 0.05 * X * X, 1e-12);
        last["gradient_norm"].ShouldBe(Math.Abs(Mean(m => -m / (1 + Math.Exp(m * X))) + 0.1 * X), 1e-12);
        last["accuracy"].ShouldBe(Mean(m => m * X > 0 ? 1 : 0), 1e-12);
        run.Summary.Loss.ShouldBe(last["loss"]);
    }

    [Fact]
    public void Are_what_a_sweep_counts_towards()
    {
        Sweep sweep = Sweep.Parse(Paper.Of("experiment: run.yaml\nsweep: { method: [dgd, dadao] }\nmeasure: accuracy-least"),
            Written("stop: { accuracy-least: 0.7 }"));
        SweepRunner.Run(sweep, new() { Folder = _temp["sweep"] });
        string[][] table = [.. File.ReadLines(_temp["sweep/results.csv"]).Select(line => line.Split(','))];
        int target = Array.IndexOf(table[0], "target"), time = Array.IndexOf(table[0], "time_to_target");
        foreach (string[] row in table.Skip(1)) (row[target], row[time]).ShouldBe(("0.7", row[Array.IndexOf(table[0], "time")]));
    }

    [Fact]
    public void May_stand_beside_another_that_a_sweep_compares_by()
    {
        Sweep sweep = Sweep.Parse(Paper.Of("experiment: run.yaml\nsweep: { method: [dgd, dadao] }\nmeasure: consensus"),
            Written("stop: { time: 5 }\nrecord: { measures: [loss] }"));
        SweepRunner.Run(sweep, new() { Folder = _temp["sweep"] });
        string[][] table = [.. File.ReadLines(_temp["sweep/results.csv"]).Select(line => line.Split(','))];
        int status = Array.IndexOf(table[0], "status");
        table.Skip(1).Select(row => row[status]).ShouldBe(["done", "done"]);
    }

    public void Dispose() => _temp.Dispose();

    private RunResult Run(string keys) =>
        Runner.Run(Experiment.Parse(Paper.Of(Text(keys)), _temp["run.yaml"]), new() { Predicts = false, Folder = _temp["out"] });

    private string Written(string keys)
    {
        Paper.Write(_temp["run.yaml"], Text(keys));
        return _temp["sweep.yaml"];
    }

    private string Text(string keys)
    {
        File.WriteAllLines(_temp["away.csv"], ["c1", "-3", "-3", "-3"]);
        return $"problem: {{ loss: logistic, l2: 0.1, data: rows }}\ngraph: ring:3\n{keys}";
    }
}
