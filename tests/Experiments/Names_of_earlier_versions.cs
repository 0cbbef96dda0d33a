using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;

namespace Gossip.Experiments.Tests;

/// <summary>Keys and words that files had before go on to mean what they meant.</summary>
public sealed class Names_of_earlier_versions : IDisposable
{
    private const string Parabolas = "problem: { loss: quadratic, data: q.csv }\nstop: { time: 30 }\n", Rounds = "stop: { rounds: 40 }\n";
    private readonly TempFolder _temp = new();

    public Names_of_earlier_versions()
    {
        File.WriteAllText(_temp["q.csv"], "1,0,1\n1,2,0\n2,1,3\n");
        File.WriteAllText(_temp["events.csv"], "time,event,i,j\n0.5,gradient,0,\n1,exchange,0,1\n");
    }

    [Theory]
    [InlineData(Parabolas + "graph: ring:3\nrates: { total: 9 }\nmethod: { name: ad-psgd, rate: 0.1 }\nnodes: { away: { share: 0.2, for: 3 } }",
        Parabolas + "graph: ring:3\nedge-rates: { total: 9 }\nmethod: { name: ad-psgd, step-size: 0.1 }\nnodes: { downtime: { fraction: 0.2, mean-duration: 3 } }")]
    [InlineData(Parabolas + "graph: ring:3\nclocks: events.csv", Parabolas + "graph: ring:3\nreplay-events: { file: events.csv }")]
    [InlineData(Parabolas + "graph: ring:3\nmethod: { name: adom-plus, published: true }\nnodes: { times: exponential }", Parabolas + "graph: ring:3\nmethod: { name: adom-plus, as-published: true }\nnodes: { gradient-times: exponential }")]
    [InlineData(Parabolas + "clients: { times: F50, law: exponential, drop-out: 0.1, importance: [0.5, 0.3, 0.2] }\nmethod: { name: fedbuff, buffer: 2, variant: nguyen, weights: identical, server-rate: 0.5, local: { rate: 0.1 } }\nrecord: { mean-from: 0.5 }",
        Parabolas + "clients: { round-times: F50, distribution: exponential, lost-updates: 0.1, weights: [0.5, 0.3, 0.2] }\nmethod: { name: fedbuff, buffer: 2, clients: continue, aggregation-weights: identical, server-step-size: 0.5, local: { step-size: 0.1 } }\nrecord: { average-from: 0.5 }")]
    [InlineData(Parabolas + "method: { name: fedavg, sampling: md, sample: 2 }", Parabolas + "method: { name: fedavg, sampling: multinomial, sample: 2 }")]
    [InlineData(Rounds + "problem: { stream: { kind: shift, par: 4 } }\ngraph: ring:3\nmethod: { name: ogd, pace: poisson, mixing: tracked }",
        Rounds + "problem: { stream: { kind: shift, segments: 4 } }\ngraph: ring:3\nmethod: { name: ogd, schedule: asynchronous, mixing: gradient-tracking }")]
    [InlineData(Rounds + "problem: { stream: { file: q.csv, loss: least-squares, turns: 0.5, label-shift: 1 }, label-column: y }\nmethod: ogd", Rounds + "problem: { stream: { file: q.csv, loss: least-squares, feature-rotation: 0.5, label-shift-periods: 1 }, target: y }\nmethod: ogd")]
    public void Come_to_the_same_bits(string then, string now)
    {
        if (then.Contains("label-column", StringComparison.Ordinal)) File.WriteAllText(_temp["q.csv"], "a,b,y\n1,0,1\n1,2,0\n2,1,3\n");
        (Summary old, Summary today) = (Run(then, "then"), Run(now, "now"));
        old.Digest.ShouldBe(today.Digest);
        File.ReadAllText(_temp["then/experiment.yaml"]).ShouldBe(File.ReadAllText(_temp["now/experiment.yaml"]), "the resolved file has the names of today");
    }

    [Fact]
    public void Change_a_key_that_has_its_new_name_in_the_file() =>
        Read("graph: ring:3\nmethod: { name: extra, step-size: 0.2 }", "method.rate=0.1", "rates.total=5").Settings().ShouldBe(Read("graph: ring:3\nmethod: { name: extra, step-size: 0.1 }\nedge-rates: { total: 5 }").Settings());

    /// <summary>Whichever name a file, a change and a later change have: the last one holds.</summary>
    [Theory]
    [InlineData("par: 4", "segments=2")]
    [InlineData("segments: 4", "par=2")]
    [InlineData("par: 4", "par=2")]
    [InlineData("segments: 4", "par=3", "segments=2")]
    [InlineData("segments: 4", "segments=3", "par=2")]
    [InlineData("segments: null, par: 2")]
    [InlineData("segments: 2, par: null")]
    public void Change_each_other(string keys, params string[] changes) =>
        Experiment.Parse($"problem: {{ stream: {{ kind: shift, {keys} }} }}\nmethod: ogd", _temp["run.yaml"], changes.Select(change => $"problem.stream.{change}")).Settings()["problem.stream.segments"].ShouldBe("2");

    [Fact]
    public void Wait_for_the_choice_that_they_belong_to() =>
        Experiment.Parse("problem: { stream: { kind: alternating } }\nmethod: ogd", _temp["run.yaml"], ["problem.stream.par=2", "problem.stream.kind=shift"]).Settings()["problem.stream.segments"].ShouldBe("2");

    [Theory]
    [InlineData("sweep: { method.rate: [0.1, 0.2], method.step-size: [0.3] }", "sweep.method.step-size: found 'method.step-size', which method.rate changes too by another name, expected each key in one place")]
    [InlineData("sweep: { method.rate: [0.1, 0.2] }\nvariants: { how: { a: { method.step-size: 0.3 } } }", "variants.how.a: method.step-size: found 'method.step-size', which method.rate changes too by another name")]
    [InlineData("variants: { how: { a: { method.rate: 0.1, method.step-size: 0.3 } } }", "found 'method.step-size' with method.rate, expected one of them: they mean the same")]
    [InlineData("sweep: { problem.stream.par: [2, 3], problem.stream.segments: [4] }", "found 'problem.stream.segments', which problem.stream.par changes too by another name")]
    public void Are_one_key_of_a_sweep(string keys, string expected) =>
        Should.Throw<InputException>(() => Sweep.Parse($"experiment: {{ problem: {{ loss: quadratic, data: q.csv }}, graph: ring:3, method: extra }}\n{keys}", _temp["sweep.yaml"])).Message.ShouldContain(expected);

    [Theory]
    [InlineData("method.rate", "method.step-size")]
    [InlineData("method.step-size", "method.rate")]
    public void Are_compared_with_by_either(string swept, string compared)
    {
        string text = $"experiment: {{ problem: {{ loss: quadratic, data: q.csv }}, graph: ring:3, method: extra }}\nsweep: {{ {swept}: [0.1, 0.2] }}\npair: {{ {compared}: 0.2 }}";
        Sweep.Parse(text, _temp["sweep.yaml"]).Pair.ShouldBe((0, 1));
        Should.Throw<InputException>(() => Sweep.Parse(text, _temp["sweep.yaml"], [$"{compared}=1"])).Message.ShouldContain("a key that is swept");
    }

    [Fact]
    public void May_be_swept()
    {
        Sweep sweep = Sweep.Parse($"experiment: {{ problem: {{ loss: quadratic, data: q.csv }}, graph: ring:3 }}\nsweep: {{ method.rate: [0.1, 0.2] }}\nvariants: {{ how: {{ a: {{ method: {{ name: extra, rate: 0.3 }} }} }} }}", _temp["sweep.yaml"]);
        sweep.Experiments.Select(experiment => experiment!.Settings()["method.step-size"]).ShouldBe(["0.1", "0.2"]);
    }

    [Fact]
    public void Are_refused_beside_the_new_ones() =>
        Should.Throw<InputException>(() => Read("graph: ring:3\nmethod: { name: extra, rate: 0.1, step-size: 0.2 }")).Message.ShouldEndWith("method.step-size: found '0.1', expected either step-size or rate: they mean the same");

    /// <summary>tests/data/earlier has what version 0.1.0 left when it was interrupted.</summary>
    [FullFact]
    public void Stand_in_folders_of_runs_that_go_on()
    {
        string folder = Repository.Data("earlier", "");
        Directory.CreateDirectory(_temp["run"]);
        foreach (string file in Directory.GetFiles(folder, "*", SearchOption.AllDirectories)) File.Copy(file, _temp[Path.GetRelativePath(folder, file)]);
        Experiment read = Experiment.Read(_temp["run/experiment.yaml"]);
        Summary whole = Runner.Run(read, new() { Predicts = false, Folder = _temp["whole"] }).Summary;
        Runner.Run(read, new() { Predicts = false, Folder = _temp["run"], Resume = true }).Summary.Digest.ShouldBe(whole.Digest);
    }

    public void Dispose() => _temp.Dispose();

    private Experiment Read(string yaml, params string[] changes) => Experiment.Parse($"problem: {{ loss: quadratic, data: q.csv }}\n{yaml}", _temp["run.yaml"], changes);

    private Summary Run(string yaml, string name) => Runner.Run(Experiment.Parse(yaml, _temp["run.yaml"]), new() { Folder = _temp[name], Predicts = false }).Summary;
}
