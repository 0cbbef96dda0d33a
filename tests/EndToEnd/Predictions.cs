using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Families.Graphs;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class Predictions : IDisposable
{
    private readonly Shell _shell = new();

    public Predictions()
    {
        _shell.Write("points.csv", "a,c1,c2\n1,1,2\n1,-1,0.5\n1,2,-1\n1,0.3,0.7\n1,-2,1\n1,1.5,-0.3\n");
        _shell.Write("e.yaml", "problem: { loss: quadratic, data: points.csv, l: 4 }\ngraph: ring:6\nstop: { error: 1.0e-16, time: 2000 }\n");
        _shell.Write("rows.csv", "a,b,y\n1,2,1\n2,1,-1\n0,1,1\n3,1,-1\n1,1,1\n2,2,-1\n");
    }

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("dadao", 0.03)]
    [InlineData("allreduce-gd", 0.001)]
    [InlineData("extra", 0.03)]
    public void Are_what_is_then_measured(string method, double tolerance)
    {
        JsonNode facts = Predict("--set", $"method={method}");
        double rate = Number(facts, "rate"), time = Number(facts, "time");
        facts["regime"]!.GetValue<string>().ShouldBe("exact");
        facts["near_optimum"]!.GetValue<bool>().ShouldBeFalse();
        time.ShouldBe(Math.Log(1e16) / rate, 1e-6 * time);

        _shell.Inside("run", "e.yaml", "--set", $"method={method}", "--out", "out").Code.ShouldBe(0);
        JsonNode summary = JsonNode.Parse(_shell.Read("out/summary.json"))!;
        Number(summary, "forecast_rate").ShouldBe(rate);
        Number(summary, "convergence_rate").ShouldBe(rate, tolerance * rate);
        summary["slowdown_causes"].ShouldBeNull();
        _shell.Read("out/report.html").ShouldContain("predicted slope");
    }

    [Fact]
    public void Know_the_threshold_below_which_the_run_diverges()
    {
        JsonNode facts = Predict();
        double threshold = Number(facts, "threshold"), planned = Number(facts, "planned_threshold");
        threshold.ShouldBeInRange(0.1, planned);
        planned.ShouldBeLessThan(1);
        // the guard refuses what would diverge, and what the proof does not reach
        double total = JsonNode.Parse(_shell.Inside("graph", "ring:6", "--rates", "uniform", "--json").Out)!["total_rate"]!.GetValue<double>();
        _shell.Inside("run", "e.yaml", "--set", FormattableString.Invariant($"edge-rates.total={planned * total}")).Code.ShouldBe(2);
        Number(facts, "uniform_over_optimal").ShouldBe(1, 1e-5);
        Number(facts, "proven_rate").ShouldBeLessThan(Number(facts, "rate"));
    }

    [Fact]
    public void Read_as_a_few_lines_and_write_nothing()
    {
        string[] before = Directory.GetFiles(_shell.Folder);
        Finished told = _shell.Inside("forecast", "e.yaml");
        told.Code.ShouldBe(0);
        told.Out.ShouldContain("rate ");
        told.Out.ShouldContain("proven");
        told.Out.ShouldContain("diverges");
        Directory.GetFiles(_shell.Folder).ShouldBe(before);
    }

    [Fact]
    public void Say_near_the_optimum_of_other_losses()
    {
        _shell.Write("l.yaml", "problem: { loss: logistic, data: rows.csv, l2: 0.1 }\ngraph: path:3\n");
        JsonNode facts = JsonNode.Parse(_shell.Inside("forecast", "l.yaml", "--json").Out)!;
        facts["near_optimum"]!.GetValue<bool>().ShouldBeTrue();
        Number(facts, "rate").ShouldBeGreaterThan(Number(facts, "proven_rate"));
    }

    /// <summary>Curvatures 2 and 18 in turn: η* = 2·10/164, where exact gradients bear 2/10.</summary>
    [Fact]
    public void Know_which_rates_batches_bear()
    {
        foreach (string node in (string[])["n0.csv", "n1.csv"]) _shell.Write(node, "a,y\n1,1\n3,2\n");
        _shell.Write("b.yaml", "problem: { loss: least-squares, data: n?.csv, batch: 1 }\ngraph: path:2\nmethod: ad-psgd\n");
        JsonNode facts = JsonNode.Parse(_shell.Inside("forecast", "b.yaml", "--json").Out)!;
        Number(facts, "stable_step_size").ShouldBe(20.0 / 164, 1e-12);
        Number(facts, "rate").ShouldBeGreaterThan(0);

        Finished above = _shell.Inside("forecast", "b.yaml", "--json", "--set", "method.step-size=0.15");
        JsonNode.Parse(above.Out)!["rate"].ShouldBeNull();
        above.Error.ShouldContain("method.step-size is above the largest stable one");
    }

    [Fact]
    public void Are_none_where_there_are_many_optima_and_the_run_ends_as_it_should()
    {
        _shell.Write("flat.csv", "a,b,y\n1,1,1\n2,2,1\n3,3,2\n1,1,0\n2,2,3\n3,3,1\n");
        _shell.Write("flat.yaml", "problem: { loss: least-squares, data: flat.csv }\ngraph: path:3\nmethod: ad-psgd\nstop: { time: 20 }\n");
        _shell.Inside("run", "flat.yaml", "--out", "flat").Code.ShouldBe(0);
        JsonNode.Parse(_shell.Read("flat/summary.json"))!["forecast_rate"].ShouldBeNull();
        _shell.Read("flat/report.html").ShouldContain("no rate can be predicted: the mean Hessian is singular");
        JsonNode facts = JsonNode.Parse(_shell.Inside("forecast", "flat.yaml", "--json").Out)!;
        facts["rate"].ShouldBeNull();
        facts["regime"]!.GetValue<string>().ShouldBe("unknown");
    }

    [Theory]
    [InlineData("dadao")]
    [InlineData("continuized")]
    [InlineData("extra")]
    public void Do_not_depend_on_how_large_the_features_are(string method)
    {
        double Rate(string unit, string l2)
        {
            (string X, string Y)[] rows = [("1,2", "1"), ("2,1", "-1"), ("0,1", "1"), ("3,1", "-1"), ("1,1", "1"), ("2,-2", "-1")];
            _shell.Write("s.csv", "a,b,y\n" + string.Concat(rows.Select(row => $"{row.X.Replace(",", unit + ",", StringComparison.Ordinal)}{unit},{row.Y}\n")));
            _shell.Write("s.yaml", $"problem: {{ loss: least-squares, data: s.csv, l2: {l2} }}\ngraph: path:3\nmethod: {method}\nstop: {{ time: 5 }}\n");
            _shell.Inside("run", "s.yaml", "--out", "scaled").Code.ShouldBe(0);
            return Number(JsonNode.Parse(_shell.Read("scaled/summary.json"))!, "forecast_rate");
        }
        double expected = Rate("", "0.1");
        Rate("e6", "1.0e11").ShouldBe(expected, 1e-3 * expected);
    }

    [Fact]
    public void Tell_which_node_held_a_slow_run_back()
    {
        Finished run = _shell.Inside("run", "e.yaml", "--set", "nodes.speed={2: 0.02}", "--out", "out");
        run.Code.ShouldBe(0);
        run.Out.ShouldContain("slower than predicted");
        run.Out.ShouldContain("slowed down by node 2: 2 % of the speed of the fastest");
        JsonNode.Parse(_shell.Read("out/summary.json"))!["slowdown_causes"]!.AsArray().Count.ShouldBe(2);
        _shell.Read("out/report.html").ShouldContain("slowed down by node 2");
    }

    [Fact]
    public void Blame_no_edge_where_the_run_was_too_short_to_tell()
    {
        Finished run = _shell.Inside("run", "e.yaml", "--set", "problem={ loss: least-squares, data: rows.csv, l2: 0.1, l: 1e4 }", "--set", "graph=path:3", "--set", "stop={ time: 100 }", "--out", "out");
        run.Code.ShouldBe(0);
        run.Out.ShouldContain("the run is short for this problem: each digit of the error takes about ");
        run.Out.ShouldContain("problem.standardise: true");
        run.Out.ShouldNotContain("bottleneck");
    }

    [Fact]
    public void Hold_where_features_differ_in_size()
    {
        _shell.Write("rooms.csv", "rooms,size,y\n1,20,41\n2,55,113\n3,70,140\n4,105,216\n5,122,250\n6,151,300\n");
        JsonNode facts = Predict("--set", "problem={ loss: least-squares, data: rooms.csv, l2: 0.001 }", "--set", "graph=path:3");
        // runs of 3e5 units of time fall at 8.9e-5 to 9.5e-5
        Number(facts, "rate").ShouldBe(9.5e-5, 5e-6);
        Number(facts, "rate").ShouldBeGreaterThan(Number(facts, "proven_rate"));
    }

    [Fact]
    public void Are_refused_before_the_optimum_is_looked_for()
    {
        string rows = string.Concat(Enumerable.Range(0, 6).Select(r => string.Join(',', Enumerable.Range(0, 302).Select(c => (r * c) % 7)) + "\n"));
        _shell.Write("wide.csv", rows);
        Experiment experiment = Experiment.Read(_shell["e.yaml"], ["problem={ loss: least-squares, data: wide.csv, l2: 1 }"]);
        List<string> phases = [];
        Should.Throw<InputException>(() => GossipSetup.Of(experiment, new() { OnlyPredicts = true, Told = phases.Add })).Message.ShouldContain("found dimension 301, expected at most 300");
        phases.ShouldNotContain("computing the optimum");
    }

    [Theory]
    [InlineData("'fedavg'", "method.name=fedavg")]
    [InlineData("a time-varying graph", "graph={ schedule: [ring:6, star:6], every: 1 }")]
    public void Are_refused_in_one_line_where_there_can_be_none(string expected, string change)
    {
        if (change.Contains("fedavg", StringComparison.Ordinal)) _shell.Write("e.yaml", "problem: { loss: least-squares, data: rows.csv }\nclients: { count: 3 }\n");
        _shell.ShouldRefuse(expected, _shell.Inside, "forecast", "e.yaml", "--set", change);
    }

    private JsonNode Predict(params string[] arguments)
    {
        Finished finished = _shell.Inside(["forecast", "e.yaml", "--json", .. arguments]);
        finished.Code.ShouldBe(0, finished.Error);
        return JsonNode.Parse(finished.Out)!;
    }

    private static double Number(JsonNode facts, string key) => facts[key]!.GetValue<double>();
}
