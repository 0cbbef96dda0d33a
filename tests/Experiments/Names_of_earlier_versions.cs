using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;

namespace Gossip.Experiments.Tests;

/// <summary>Keys and words that files had before keep their meaning in stored files. Users are told the names of today.</summary>
public sealed class Names_of_earlier_versions : IDisposable
{
    private const string Parabolas = "problem: { loss: quadratic, data: q.csv }\nstop: { time: 30 }\n", Rounds = "stop: { rounds: 40 }\n";
    private const string Stored = "folder: .\nreading: 9\ncluster: { float32: false }\n";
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
    public void Come_to_the_same_bits_in_a_stored_file(string then, string now)
    {
        if (then.Contains("label-column", StringComparison.Ordinal)) File.WriteAllText(_temp["q.csv"], "a,b,y\n1,0,1\n1,2,0\n2,1,3\n");
        (Summary old, Summary today) = (Run(Stored + then, "then"), Run(now, "now"));
        old.Digest.ShouldBe(today.Digest);
        File.ReadAllText(_temp["then/experiment.yaml"]).ShouldBe(File.ReadAllText(_temp["now/experiment.yaml"]), "the resolved file has the names of today");
    }

    [Theory]
    [InlineData("graph: ring:3\nrates: optimal", "run.yaml:3: rates: unknown key 'rates'; it is now edge-rates")]
    [InlineData("graph: ring:3\nmethod: { name: extra, rate: 0.1 }", "method.rate: unknown key 'rate'; it is now step-size")]
    [InlineData("graph: ring:3\ncluster: { float32: true }", "unknown key 'float32'; it is now messages: float32, for true")]
    [InlineData("method: fedavg\nexchange: { secure: true, range: 100 }", "it is now needless, since masks take numbers of any size")]
    [InlineData("method: { name: fedavg, sampling: md, sample: 2 }", "found 'md', expected multinomial, as it is now called")]
    public void Get_one_line_with_the_name_of_today(string keys, string expected) =>
        Should.Throw<InputException>(() => Read(keys)).Message.ShouldEndWith(expected);

    [Fact]
    public void Stay_in_their_order_in_a_stored_sweep()
    {
        const string Text = """
            experiment: { problem: { loss: quadratic, data: q.csv }, graph: ring:3, folder: . }
            sweep: { method.rate: [0.1, 0.2], stop.time: [1] }
            variants: { how: { a: { method: d-sgd, nodes: { times: fixed } } } }
            pair: { method.rate: 0.2 }
            seeds: [1]
            measure: auto
            band: quantiles
            confidence: 0.95
            """;

        Sweep sweep = Sweep.Parse(Paper.Of(Text), _temp["sweep.yaml"]);

        sweep.Axes.Select(axis => axis.Name).ShouldBe(["method.step-size", "stop.time", "how"]);
        sweep.Experiments.Select(experiment => experiment!.Settings()["method.step-size"]).ShouldBe(["0.1", "0.2"]);
        sweep.Experiments[0]!.Method.Name.ShouldBe("dgd");
        sweep.Pair.ShouldBe((0, 1));
    }

    [Theory]
    [InlineData("runtime: cluster", true), InlineData("runtime: actors", false)]
    public void Ask_for_float32_messages_only_where_they_did(string runtime, bool isSingle) =>
        (Read($"graph: ring:3\n{runtime}\nfolder: .\ncluster: {{ float32: true }}").Messages is not null).ShouldBe(isSingle);

    [Fact]
    public void Lose_the_range_of_secure_sums_in_a_stored_file() =>
        Read(Stored + "method: fedavg\nruntime: cluster\nexchange: { secure: true, range: 100 }").Exchange.Secure.ShouldBe(true);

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

    private Summary Run(string yaml, string name) =>
        Runner.Run(Experiment.Parse(Paper.Of(yaml), _temp["run.yaml"]), new() { Folder = _temp[name], Predicts = false }).Summary;
}
