using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Objectives.Streams;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Each note that names a value to set has a row here. Semicolons separate the changes that provoke it.</summary>
public sealed class Advice_in_notes : IDisposable
{
    private const string Plain = "problem: { data: rows.csv, loss: least-squares, l2: 0.1 }\ngraph: ring:4\nstop: { time: 3 }";
    private const string Away = "nodes.downtime.fraction=0.3";
    private const string Server = "graph=null;clients=4;";
    private const string Learner = "graph=null;stop={ rounds: 40 };";
    private const string Lasso = "problem.regulariser={ l1: 0.01 }";
    private const string Private = "method={ name: dgd, step-size: 0.01 };privacy={ epsilon: 3, delta: 0.001, clip: 1, generator: seed }";

    private static readonly Dictionary<string, string> s_files = new()
    {
        ["rows.csv"] = Table("a,b,y", r => $"{A(r)},{B(r)},{Y(r)}"),
        ["sizes.csv"] = Table("a,b,y", r => $"{A(r)},{1000 * B(r)},{Y(r)}"),
        ["shifted.csv"] = Table("a,b,y", r => $"{A(r)},{B(r)},{Y(r) + 50}"),
        ["above.csv"] = Table("a,y", r => $"{A(r) + 9},{(A(r) > 0 ? 1 : 0)}"),
        ["alike.csv"] = Table("a,b,c,d,y", r => $"{A(r)},{9 * A(r) + B(r)},{9 * A(r) + r % 4},{r % 7 + 9},{(Y(r) + r % 11 > 5 ? 1 : 0)}"),
        ["counts.csv"] = Table("a,y", r => $"{A(r)},{(r % 7 == 0 ? 30 : 1)}"),
        ["classes.csv"] = Table("a,y", r => $"{A(r)},{2 * (r % 3)}"),
        ["commas.csv"] = Table("a;y", r => $"{1 + r % 5},125;{Y(r)}"),
        ["points.csv"] = Table("a;y", r => $"{1 + r % 5}.125;{Y(r)}"),
        ["years.csv"] = Table("0,1,2", r => $"{A(r)}.5,{B(r)}.5,{Y(r)}.5"),
        ["texts.csv"] = Table("a,b,y", r => $"{A(r)},kind{r % 3},{Y(r)}"),
        ["truths.csv"] = Table("a,b,y", r => $"{A(r)},{r % 3 == 0},{Y(r)}"),
        ["gaps.csv"] = Table("a,b,y", r => $"{(r == 9 ? "" : A(r))},{(r % 7 == 3 ? "NA" : $"kind{r % 3}")},{Y(r)}"),
        ["none.csv"] = Table("a,b,y", r => $"{A(r)},{(r % 7 == 3 ? "None" : $"kind{r % 3}")},{Y(r)}"),
        ["codes.csv"] = Table("a,b,y", r => $"{A(r)},{"V1 038 38".Split(' ')[r % 3]},{Y(r)}"),
        ["odd.csv"] = Table("a,b,c,y", r => $"7,{r},{2 * Y(r)},{Y(r)}"),
        ["comment.csv"] = Table("# a,b,y", r => $"{A(r)},{B(r)},{Y(r)}"),
        ["label.csv"] = Table("label,a,b", r => $"{Y(r)},{A(r)},{B(r)}"),
        ["sites.csv"] = Table("site,a,y", r => $"site-{8 + r % 4},{A(r)},{Y(r)}"),
        ["wide.svm"] = Table("1 1:1", r => $"{Y(r)} {1 + r % 50}:1 2000:{1 + r % 2}", 600),
        ["fast.edges"] = "0 1 100\n1 2 100",
        ["parallel.edges"] = "0 1\n0 1\n1 2",
        ["named.edges"] = "a b 3\nb c 4",
        ["named.adjlist"] = "a c\nb c\nc",
        ["measured.csv"] = "source,target,rtt\na,b,3 ms\nb,c,\nc,d,4 ms",
        ["thin.csv"] = "source,target,latency_ms,bandwidth_mbps\na,b,3,1",
        ["caps.txt"] = "0 1 9",
        ["usual.dot"] = "graph { edge [latency=2]; a [label=1]; b [label=0]; a -- b }",
    };

    private readonly Bench _bench = new(Plain);

    public Advice_in_notes()
    {
        foreach ((string file, string text) in s_files)
            _bench.Write(file, text);
    }

    public void Dispose() => _bench.Dispose();

    /// <summary>The value stands behind its key, unless a pattern finds it. <paramref name="besides"/> is what the note asks for in words.</summary>
    [Theory]
    [InlineData("outside the safe region", "edge-rates.total", Away)]
    [InlineData("outside the safe region", "edge-rates.total", Away + ";graph=ring:16")]
    [InlineData("outside the safe region", "edge-rates.total", Away + ";edge-rates.total=4")]
    [InlineData("outside the safe region", "edge-rates.total", Away + ";edge-rates=optimal")]
    [InlineData("outside the safe region", "edge-rates.total", Away + ";method.chi1=2")]
    [InlineData("outside the safe region", "edge-rates.total", Away + ";graph={ schedule: [ring:4, star:4], every: 1 }")]
    [InlineData("outside the safe region", "edge-rates.total", Away + ";graph={ spec: complete:6, link-failure: 0.4, draws: 4, every: 1 }")]
    [InlineData("outside the safe region", "edge-rates.total", "nodes.downtime.fraction=0.9")]
    [InlineData("outside the safe region", "edge-rates.total", "nodes.downtime.fraction=0.05;method.constants=tuned")]
    [InlineData("outside the safe region", "edge-rates.total", Away + ";edge-rates.local-steps=0.5", null, "edge-rates.local-steps=null")]
    [InlineData("certified constants may diverge where", "method.constants", Away + ";method.constants=certified")]
    [InlineData("predicted, not proven", "method.constants", "method.constants=tuned")]
    [InlineData("predicted, not proven", "method.constants", "method={ name: dadao, constants: tuned, falling-mu: true }")]
    [InlineData("so large a method.chi1", "method.chi1", "method.constants=tuned;method.chi1=50", @"they take (\S+)")]
    [InlineData("times as high as needed", "edge-rates", "graph=fast.edges")]
    [InlineData("weakens the gossip", "method.largest-step-size", "method={ name: nids, largest-step-size: 100 }", @"(\S+) is faster")]
    [InlineData("nodes differ in speed", "nodes.speed-correction", "method=ad-psgd;nodes.speed={ 0: 0.5 }")]
    [InlineData("nodes differ in speed", "nodes.speed-correction", "method=a2cid2;nodes.speed={ 0: 0.5 }")]
    [InlineData("ends beside the optimum", "method.memory", "method=ad-psgd;" + Lasso)]
    [InlineData("ends beside the optimum", "method", "method=dgd;" + Lasso, @"; (\w+),")]
    [InlineData("ends beside the optimum", "method.local.correction", Server + "method=fedavg;method.local.steps=3;" + Lasso)]
    [InlineData("ends beside the optimum", "method.local.correction", Server + "method=async-fedavg;" + Lasso)]
    [InlineData(
        "ends beside the optimum",
        "method.local.correction",
        Server + "method={ name: async-fedavg, combine: latest-models };" + Lasso
    )]
    [InlineData(
        "ends beside the optimum",
        "method.aggregation-weights",
        Server + "method={ name: async-fedavg, aggregation-weights: [0.1, 0.2, 0.3, 0.4] };" + Lasso,
        null,
        "method.local.correction=scaffold"
    )]
    [InlineData(
        "'hint' is ignored",
        "method.optimism",
        Learner + "method=sea-omd;problem={ stream: { input: stdin, loss: least-squares, features: 1 } }",
        null,
        "method.step-size=0.1"
    )]
    [InlineData("zeros may be wrong; raise", "problem.standardise", "problem.data=sizes.csv;method=extra;stop.time=400;" + Lasso)]
    [InlineData("the run is short", "problem.standardise", "problem.data=sizes.csv;stop.time=400")]
    [InlineData("the model is far", "method", "problem.data=sizes.csv")]
    [InlineData(
        "the model is far",
        "method",
        Server + "problem.data=sizes.csv;method=fedavg;clients.weights=samples",
        null,
        "clients=null;graph=star:4"
    )]
    [InlineData(
        "restarts in every local round",
        "method.local.state",
        Server + "method={ name: fedavg, local: { optimizer: adam, step-size: 0.01 } }"
    )]
    [InlineData(
        "may be too long",
        "method.aggregation-weights",
        Server
            + "clients.weights=[0.85, 0.05, 0.05, 0.05];method={ name: fedavg, sampling: uniform, sample: 1, local: { steps: 9, step-size: 0.1 } }"
    )]
    [InlineData(
        "may be too long",
        "method.combine",
        Server + "clients.round-times=[1, 1, 1, 9];method={ name: async-fedavg, local: { steps: 9, step-size: 0.1 } }"
    )]
    [InlineData(
        "settles at FedAvg's model",
        "method.combine",
        Server + "clients.round-times=[1, 1, 2, 3];method=async-fedavg;stop.time=300"
    )]
    [InlineData("the penalty shrinks", "problem.l2", "method=newton;method.standard-errors=classical")]
    [InlineData("overdispersion", "method.standard-errors", "method=newton;stop=null;problem={ data: counts.csv, loss: poisson }")]
    [InlineData("raise stop.time", "method", "method=lbfgs;stop.time=9;problem={ data: alike.csv, loss: logistic, l2: 0.001 }")]
    [InlineData("privacy is simulated", "privacy.generator", Private)]
    [InlineData(
        "on the edge of the default domain",
        "method.domain",
        Learner + "method=ogd;problem={ stream: { file: rows.csv, loss: least-squares } }"
    )]
    [InlineData("an intercept would help", "problem.bias", "problem.data=shifted.csv")]
    [InlineData("an intercept would help", "problem.bias", "problem.data=above.csv;problem.loss=logistic")]
    [InlineData("times as large as others", "problem.standardise", "problem.data=sizes.csv")]
    [InlineData("gates divide", "problem.standardise", "problem.features.gates=2")]
    [InlineData("numbers such as", "problem.decimal", "problem.data=commas.csv")]
    [InlineData("numbers such as", "problem.decimal", "problem.data=points.csv")]
    [InlineData("is read as column names", "problem.header", "problem.data=years.csv")]
    [InlineData("text columns are not used", "problem.categories", "problem.data=texts.csv;problem.categories=none")]
    [InlineData("classes are the labels", "problem.classes", "problem.data=classes.csv;problem.loss=softmax")]
    [InlineData("missing values are filled", "problem.missing", "problem.data=gaps.csv;problem.missing=mean")]
    [InlineData("gaps are a level", "problem.missing", "method=newton;problem.data=gaps.csv;problem.missing=mean")]
    [InlineData("is read as a missing value", "problem.not-missing", "problem.data=gaps.csv;problem.missing=mean")]
    [InlineData("is read as a category", "problem.not-missing", "problem.data=none.csv;problem.missing=mean")]
    [InlineData("constant features", "problem.drop", "problem.data=odd.csv", @": (\w+);")]
    [InlineData("row numbers among", "problem.drop", "problem.data=odd.csv", @": (\w+);")]
    [InlineData("determine the target", "problem.drop", "problem.data=odd.csv", @": (\w+);")]
    [InlineData("simulated time does not use", "links.latencies", "graph=measured.csv")]
    [InlineData(
        "instead of caps",
        "edge-rates.total",
        Away + ";edge-rates={ kind: optimal, caps: caps.txt }",
        null,
        "edge-rates.caps=null"
    )]
    [InlineData("parallel links count", "graph.parallel", "graph=parallel.edges;method=ad-psgd")]
    [InlineData("numbers at the links are ignored", "graph.weight", "graph=named.edges", @"'weight' to (\w+)")]
    [InlineData("third column is read", "graph.weight", "graph=fast.edges", @"read as (\w+)s;")]
    [InlineData("repeats the same graph", "graph.spec", "graph={ spec: ring:16, draws: 2, every: 1 }", @"such as (\S+)")]
    public void Ends_its_note(string words, string key, string changes, string? pattern = null, string besides = "")
    {
        string value = Advised(Notes(changes), words, key, pattern);
        Notes($"{changes};{key}={value};{besides}").ShouldNotContain(note => note.Contains(words));
    }

    /// <summary>The advised name takes the place of the star in the mended file.</summary>
    [Theory]
    [InlineData("has no header", "graph=path:2;links={ timing: cluster, gradient-ms: 5, latencies: net.csv }", "0,1,9", "*\n0,1,9")]
    [InlineData("have no unit", "graph=net.csv;links.latencies=graph", "from,to,rtt,capacity\n0,1,9,5", "from,to,rtt,*\n0,1,9,5")]
    [InlineData("takes no rates", "graph=net.csv;method=dgd", "0,1,0.5", "*\n0,0,0,0.5\n0,0,1,0.5\n0,1,0,0.5\n0,1,1,0.5")]
    public void Mends_a_file(string words, string changes, string before, string after)
    {
        _bench.Write("net.csv", before);
        _bench.Write("net.csv", after.Replace("*", Advised(Notes(changes), words, "", @"(?:such as|the header) (\S+)")));
        Notes(changes).ShouldNotContain(note => note.Contains(words));
    }

    [Fact]
    public void Makes_momentum_stable()
    {
        const string Step = "method.server-step-size";
        const string Changes = Server + "method={ name: fedavg, server: momentum, local: { step-size: 0.1 } };" + Step;
        double largest = Reference.Number(Advised(Notes($"{Changes}=200"), "may diverge", Step, @"of (\S+); try half"));
        Notes($"{Changes}={Key.Text(largest / 2)}").ShouldNotContain(note => note.Contains("may diverge"));
    }

    /// <summary>Secure sums run only on a cluster, so this only reads the experiment.</summary>
    [Fact]
    public void Suits_secure_sums()
    {
        string[] changes = $"{Server}method=fedavg;method.local.steps=3;exchange.secure=true;{Lasso}".Split(';');
        string steps = Advised([.. Terms.Notes(_bench.Read(changes))], "beside the optimum", "method.local.steps");
        Terms.Notes(_bench.Read([.. changes, $"method.local.steps={steps}"])).ShouldBeEmpty();
    }

    /// <summary>On a ring of 16, the least total is 16 √(2 χ₁χ₂)/0.7² = 81.02, with χ₁ = 1/(2 − 2 cos(π/8)) and χ₂ = 15/32.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("edge-rates.total=81")]
    public void Names_the_least_total_with_which_absent_nodes_converge(string given)
    {
        string changes = $"{Away};graph=ring:16;problem.split=sorted";
        string total = Advised(Notes($"{changes};{given}"), "safe region", "edge-rates.total");
        total.ShouldBe("81.1");
        _bench
            .Run([.. changes.Split(';'), $"edge-rates.total={total}", "stop={ error: 1e-8, time: 10000 }"])
            .StopReason.ShouldBe(StopReason.Error);
    }

    [Fact]
    public void Lets_a_sweep_draw_all_its_runs()
    {
        _bench.Write("sweep.yaml", $"experiment: {{ {Plain.Replace("\n", ", ")} }}\nsweep: {{ record.optimum: [always, never] }}");
        string measure = Advised([Outcome("first")], "are not drawn", "measure");
        Outcome("second", $"measure={measure}").ShouldNotContain("are not drawn");

        string Outcome(string folder, params string[] changes) =>
            SweepRunner.Run(Sweep.Read(_bench["sweep.yaml"], changes), new() { Folder = _bench[folder] }).Outcome;
    }

    [FullFact]
    public void Measures_the_regret_of_a_program()
    {
        const string Program = """
            import numpy, gossip
            class Parabola:
                def __init__(self, node): pass
                def start(self): return numpy.zeros(1)
                def loss(self, x, draw): return (x[0] - 0.5) ** 2
                def gradient(self, x, draw): return 2 * (x - 0.5)
            gossip.serve(Parabola)
            """;
        _bench.Write("model.py", Program);
        string problem = $"problem={{ stream: {{ command: [{Python.With("numpy")}, model.py] }} }}";
        Ends_its_note("regret is not measured", "record.comparators", $"{Learner}{problem};method={{ name: ogd, step-size: 0.05 }}");
    }

    /// <summary>These notes come only where the work takes seconds.</summary>
    [FullTheory]
    [InlineData("the error is not measured", "record.optimum", "problem={ data: many.svm, loss: softmax, l2: 0.01 };stop.time=1")]
    [InlineData(
        "regret is not measured",
        "record.comparators",
        Learner + "stop=null;method=adagrad;problem={ stream: { file: wide.svm, loss: least-squares } }"
    )]
    public void Brings_back_costly_work(string words, string key, string changes)
    {
        _bench.Write("many.svm", Table("0 1:1", r => $"{r % 200} {r % 200 + 1}:1 1000:0.1", 4000));
        Ends_its_note(words, key, changes);
    }

    private static string Advised(List<string> notes, string words, string key, string? pattern = null)
    {
        string note = notes.Find(each => each.Contains(words)).ShouldNotBeNull(string.Join('\n', notes));
        Match advice = Regex.Match(note, pattern ?? (note.Contains(key) ? key : key.Split('.')[^1]) + @"(?:: | ?= ?)(\{.*?\}|[^\s,;']+)");
        advice.Success.ShouldBeTrue(note);
        return advice.Groups[1].Value;
    }

    private static int A(int row) => row % 5 - 2;

    private static int B(int row) => row % 3 - 1;

    private static int Y(int row) => 3 * A(row) + B(row) + row % 7 - 3;

    private static string Table(string first, Func<int, FormattableString> row, int rows = 128) =>
        string.Join('\n', Enumerable.Range(0, rows).Select(row).Select(FormattableString.Invariant).Prepend(first));

    /// <summary>All that a run tells, while it runs and in its report.</summary>
    private List<string> Notes(string changes)
    {
        List<string> notes = [];
        using TextLines lines = new("lines", new StringReader("""{"x": [2], "y": 3, "hint": [0.5]}"""));
        RunOptions options = new()
        {
            Folder = _bench["out"],
            // Forecasts take long, and only the notes on longer runs need them.
            Predicts = changes.Contains("stop.time"),
            Lines = lines,
            Notice = notes.Add,
            Ended = (setup, _, run, summary) => notes.AddRange(Summaries.Warnings(setup, run, summary)),
        };
        Summary ended = Runner.Run(_bench.Read(changes.Split(';', StringSplitOptions.RemoveEmptyEntries)), options).Summary;
        return [.. notes, ended.Advice ?? "", ended.Outcome];
    }
}
