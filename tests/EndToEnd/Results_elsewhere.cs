using System.Globalization;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Gossip.Runs.Drawing;

namespace Gossip.EndToEnd.Tests;

/// <summary>What comes out of runs is used by other commands and other programs.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Results_elsewhere : IDisposable
{
    private readonly Shell _shell = new();

    public Results_elsewhere()
    {
        File.Copy(Repository.Data("models", "signs.csv"), _shell["signs.csv"]);
        File.Copy(Repository.Data("models", "classes.csv"), _shell["classes.csv"]);
    }

    public void Dispose() => _shell.Dispose();

    /// <summary>48 rows on three nodes are 16 each, so that the run minimises what SciPy did.</summary>
    [Theory]
    [InlineData("graph: ring:3\nstop: { error: 1e-16, time: 20000 }", 1e-4)]
    [InlineData("method: { name: fedavg, local: { steps: 1 } }\nclients: { count: 3 }\nstop: { time: 3000 }", 1e-3)]
    public void A_model_of_any_run_is_that_of_another_program(string how, double tolerance)
    {
        _shell.Write("run.yaml", $"problem: {{ loss: logistic, data: signs.csv, standardise: true, bias: true, l2: 0.05, split: iid }}\n{how}\n");
        _shell.Inside("run", "run.yaml", "--out", "out").Code.ShouldBe(0);
        JsonNode expected = JsonNode.Parse(File.ReadAllText(Repository.Data("models", "models.json")))!["models"]!.AsArray().Single(model => (string)model!["loss"]! == "logistic")!;
        JsonNode model = JsonNode.Parse(_shell.Read("out/model.json"))!["outputs"]![0]!;
        double slope = (double)expected["coefficients"]![0]![1]!;
        ((double)model["coefficients"]!["slope"]!).ShouldBe(slope, tolerance * Math.Abs(slope));

        JsonNode score = JsonNode.Parse(_shell.Inside("score", "out", "signs.csv", "--json", "--out", "said.csv").Out)!;
        ((double)score["loss"]!).ShouldBe((double)expected["value"]!, 1e-3);
        score["confusion_matrix"]!.ToJsonString().ShouldBe(expected["confusion"]!.ToJsonString());
        JsonNode.Parse(_shell.Read("out/summary.json"))!["confusion_matrix"]!.ToJsonString().ShouldBe(expected["confusion"]!.ToJsonString());
        string[] said = _shell.Read("said.csv").TrimEnd().Split('\n');
        said[0].ShouldBe("prediction,score,target");
        said.Skip(1).Count(line => line.Split(',') is [var prediction, _, var target] && prediction == target).ShouldBe((int)Math.Round(48 * (double)score["accuracy"]!));
    }

    /// <summary>The nodes hold (1, 2) and (3, 6): a coefficient and an intercept each, whose mean is (2, 4).</summary>
    [Fact]
    public void An_average_of_vectors_is_a_model_too()
    {
        _shell.Write("rows.csv", "a,y\n1,5\n-1,-1\n1,5\n-1,-1\n");
        _shell.Write("start.csv", "1,2\n3,6\n");
        _shell.Write("run.yaml", "problem: { loss: least-squares, data: rows.csv, bias: true }\ngraph: path:2\nmethod: gossip\nstart: start.csv\nstop: { error: 1e-20, time: 200 }\n");
        _shell.Inside("run", "run.yaml", "--out", "out").Code.ShouldBe(0);
        JsonNode model = JsonNode.Parse(_shell.Read("out/model.json"))!["outputs"]![0]!;
        ((double)model["coefficients"]!["a"]!).ShouldBe(2, 1e-9);
        ((double)model["intercept"]!).ShouldBe(4, 1e-9);
        // (2a + 4 − 2 − 3a)² = (2 − a)² is 1 and 9
        ((double)JsonNode.Parse(_shell.Inside("score", "out", "rows.csv", "--json").Out)!["loss"]!).ShouldBe(5, 1e-9);
    }

    [Fact]
    public void An_online_learner_leaves_its_model_too()
    {
        _shell.Write("online.yaml", "problem: { stream: { file: classes.csv, loss: softmax, passes: 20 }, standardise: true, bias: true }\nmethod: { name: sea-omd, curvature: convex, domain: { ball: 5 } }\n");
        _shell.Inside("run", "online.yaml", "--out", "out").Code.ShouldBe(0);
        _shell.Inside("score", "out/model.json", "classes.csv").Out.ShouldContain("predicted");
        JsonNode facts = JsonNode.Parse(_shell.Inside("score", "out", "classes.csv", "--json").Out)!;
        ((double)facts["accuracy"]!).ShouldBeGreaterThan(0.6);
    }

    /// <summary>The lines are y = 2 + 3a: standardised as they come, the model has these numbers in the units of the lines.</summary>
    [Fact]
    public void So_does_one_of_live_lines()
    {
        _shell.Write("live.yaml", "problem: { stream: { input: stdin, loss: least-squares, features: [a] }, standardise: true, bias: true, scale: 4 }\nmethod: { name: ader, domain: { ball: 60 }, gradient-bound: 1000 }\n");
        double[] values = [.. Enumerable.Range(0, 3000).Select(t => 10 + 5 * Math.Sin(t))];
        _shell.Write("lines.jsonl", string.Join('\n', values.Select(a => string.Create(CultureInfo.InvariantCulture, $$"""{"x": {"a": {{a:R}}}, "y": {{2 + 3 * a:R}}}"""))));
        using System.Diagnostics.Process process = _shell.StartIn("\"$@\" < lines.jsonl", "run", "live.yaml", "--out", "out");
        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(0, finished.Error);
        JsonNode model = JsonNode.Parse(_shell.Read("out/model.json"))!;
        ((double)model["preparation"]!["subtracted"]!["a"]!).ShouldBe(values.Average(), 1e-9);
        JsonNode line = model["outputs"]![0]!;
        ((double)line["coefficients"]!["a"]! * 10 + (double)line["intercept"]!).ShouldBe(32, 3);
    }

    [FullFact]
    public void Runs_are_drawn_together_on_paper()
    {
        _shell.Write("run.yaml", "problem: { loss: logistic, data: signs.csv, standardise: true, l2: 0.05 }\ngraph: ring:6\nstop: { error: 1e-4, time: 4000 }\n");
        _shell.Inside("run", "run.yaml", "--out", "a").Code.ShouldBe(0);
        _shell.Inside("run", "run.yaml", "--set", "graph=complete:6", "--out", "b").Code.ShouldBe(0);
        _shell.Inside("run", "run.yaml", "--set", "method={name: dgd, step-size: 0.001}", "--set", "stop.time=20000", "--out", "endless").Code.ShouldBe(0);
        Finished plot = _shell.Inside("plot", "a", "b", "endless", "--x", "gradients", "--width", "single", "--labels", "ring,complete,DGD");
        plot.Code.ShouldBe(0, plot.Error);
        plot.Error.ShouldContain("DGD never reaches its target");
        XElement svg = XElement.Parse(_shell.Read("figure.svg"));
        svg.Attribute("width")!.Value.ShouldBe("88mm");
        string[] words = [.. svg.Descendants().Where(e => e.Name.LocalName == "text").Select(e => e.Value)];
        foreach (string word in (string[])["ring", "complete", "DGD", "gradients"]) words.ShouldContain(word);
        _shell.Inside("plot", "a", "b", "--labels", "both,both", "--y", "suboptimality,consensus-distance", "--out", "both.svg").Code.ShouldBe(0);
        XElement both = XElement.Parse(_shell.Read("both.svg"));
        both.Elements().Count(e => e.Name.LocalName == "g").ShouldBe(2);
        both.Descendants().Count(e => ((string?)e.Attribute("class"))?.StartsWith("band ", StringComparison.Ordinal) == true).ShouldBeGreaterThanOrEqualTo(2);
        foreach (string file in (string[])["figure.pdf", "figure.png"])
        {
            _shell.Inside("plot", "a", "b", "--out", file, "--y", "consensus-distance", "--linear").Code.ShouldBe(0);
            File.ReadAllBytes(_shell[file])[..4].ShouldBe(file.EndsWith("pdf", StringComparison.Ordinal) ? "%PDF"u8.ToArray() : [0x89, 0x50, 0x4e, 0x47]);
        }
        _shell.ShouldRefuse("--y: found 'los', expected one of ", _shell.Inside, "plot", "a", "--y", "los", "--out", "x.svg");
        _shell.ShouldRefuse("--x: found 'round', which a does not have", _shell.Inside, "plot", "a", "--x", "round", "--out", "x.svg");
        _shell.ShouldRefuse("--out: found 'x.gif', expected a name that ends in .svg, .pdf or .png", _shell.Inside, "plot", "a", "--out", "x.gif");
    }

    [Fact]
    public void A_sweep_is_drawn_with_a_panel_for_each_graph_and_names_the_best()
    {
        _shell.Write("sweep.yaml", "experiment: { problem: { loss: logistic, data: signs.csv, standardise: true, l2: 0.05 }, stop: { error: 1e-3, time: 2000 } }\nsweep: { graph: [ring:6, complete:6], method: [dadao, extra] }\nseeds: 2\n");
        Finished sweep = _shell.Inside("sweep", "sweep.yaml", "--out", "s");
        JsonNode best = JsonNode.Parse(_shell.Read("s/summary.json"))!["best"]!;
        sweep.Out.TrimEnd().Split('\n')[^1].ShouldBe($"best: graph {best["values"]!["graph"]}, method {best["values"]!["method"]}: {best["why"]}");
        // nobody needs fewer gradients
        double[] needed = [.. JsonNode.Parse(_shell.Read("s/summary.json"))!["groups"]!.AsArray().Select(group => (double?)group!["to_target"]!["gradients"]!["center"] ?? double.PositiveInfinity)];
        ((string)best["why"]!).ShouldStartWith($"{Display.Number(needed.Min())} gradients to ");
        foreach (string file in (string[])["convergence.svg", "comparison.svg", "map.svg"]) XElement.Parse(_shell.Read($"s/{file}")).Name.LocalName.ShouldBe("svg");
        Finished plot = _shell.Inside("plot", "s", "--grid", "graph", "--x", "messages", "--width", "double");
        plot.Code.ShouldBe(0, plot.Error);
        XElement.Parse(_shell.Read("figure.svg")).Elements().Count(e => e.Name.LocalName == "g").ShouldBe(2);
    }

    /// <summary>A gradient of MSDA is an exact solve, so that gradients are not compared.</summary>
    [Fact]
    public void The_best_of_methods_with_other_gradients_has_the_fewest_exchanges()
    {
        File.Copy(Repository.Data("models", "numbers.csv"), _shell["numbers.csv"]);
        _shell.Write("sweep.yaml", "experiment: { problem: { loss: least-squares, data: numbers.csv, standardise: true, l2: 0.1 }, graph: ring:6, stop: { error: 1e-3, time: 2000 } }\nsweep: { method: [msda, extra] }\n");
        _shell.Inside("sweep", "sweep.yaml", "--out", "s").Code.ShouldBe(0);
        JsonNode summary = JsonNode.Parse(_shell.Read("s/summary.json"))!;
        double[] needed = [.. summary["groups"]!.AsArray().Select(group => (double)group!["to_target"]!["exchanges"]!["center"]!)];
        ((string)summary["best"]!["why"]!).ShouldStartWith($"{Display.Number(needed.Min())} exchanges to ");
    }

    [FullTheory]
    [InlineData("python3", "-c", "import pandas", "python", "print(metrics['gradients'].iloc[-1])")]
    [InlineData("Rscript", "-e", "library(jsonlite)", "r", "cat(tail(metrics$gradients, 1))")]
    [InlineData("julia", "-e", "using DelimitedFiles", "julia", "println(Int(metrics[end, 2]))")]
    public void Other_programs_read_the_tables_as_the_page_says(string program, string option, string needs, string language, string last)
    {
        if (language == "python") program = Python.With("pandas");
        Assert.SkipWhen(_shell.Other(program, option, needs) is null, $"'{program} {option} \"{needs}\"' does not run here");
        _shell.Write("examples/quick.yaml", "problem: { loss: logistic, data: ../signs.csv, standardise: true, l2: 0.05 }\ngraph: ring:6\nstop: { error: 1e-3, time: 400 }\n");
        _shell.Inside("run", "examples/quick.yaml", "--out", "runs/quickstart").Code.ShouldBe(0);
        _shell.Write("sweep.yaml", "experiment: examples/quick.yaml\nsweep: { graph: [ring:6, complete:6] }\nseeds: 2\n");
        _shell.Inside("sweep", "sweep.yaml", "--out", "runs/sweep").Code.ShouldBe(0);
        string page = File.ReadAllText(Repository.PathOf("docs/how-to/use-the-results.md"));
        _shell.Write("lines", $"{page.Split($"```{language}\n")[1].Split("```")[0]}\n{last}\n");
        long gradients = JsonNode.Parse(_shell.Read("runs/quickstart/summary.json"))!["gradients"]!.GetValue<long>();
        _shell.Other(program, "lines").ShouldNotBeNull().Split('\n')[^1].ShouldBe(gradients.ToString(CultureInfo.InvariantCulture));
    }
}
