using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Core.Randomness;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Experiments.Trust;
using Gossip.Methods.Linear;
using Gossip.Methods.Predictions;
using Gossip.Objectives.Privacy;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Running;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Experiments.Tests;

public sealed class Private_runs : IDisposable
{
    private const string Server = "graph=null;clients=8;", Clients = Server + "privacy.protects=clients;";
    private const string Online = "problem={ stream: { file: rows.csv, loss: logistic, passes: 2 } };stop=null;";
    private const string Seeded = "privacy.generator=seed";
    private readonly Bench _bench =
        new("problem: { loss: logistic, l2: 0.1, data: rows.csv }\ngraph: ring:8\nprivacy: { epsilon: 2 }\nstop: { time: 20 }");

    public Private_runs() => _bench.Write("rows.csv", Cancer.Split(1)[0]);

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData("start=gradient")]
    [InlineData("method=a2cid2;problem.batch=20")]
    [InlineData("method=dgd")]
    [InlineData("method=gradient-tracking")]
    [InlineData(Server + "method={ name: fedbuff, buffer: 3, local: { correction: fedspeed, mix: 0.5, steps: 2 } };clients.round-times=F80")]
    [InlineData(Server + "method={ name: fedavg, local: { epochs: 1, batch: 30 } };problem.split=dirichlet")]
    [InlineData(Clients + "method={ name: fedavg, sampling: poisson, sample: 1 }")]
    [InlineData(Clients + "method={ name: fedfix, interval: 0.5 };clients.round-times=F80;graph=ring:8")]
    [InlineData(Online + "method={ name: ogd, schedule: asynchronous }")]
    public void Spend_most_of_their_epsilon_and_no_more_with_the_same_bits_on_actors(string changes)
    {
        changes += $";{Seeded}";
        Summary run = _bench.Run(changes.Split(';'));
        run.Privacy!.Epsilon.ShouldBeInRange(1.5, 2);
        _bench.Column("metrics.csv", "epsilon")[^1].ShouldBe(run.Privacy.Epsilon);
        File.ReadAllText(_bench["out/report.html"]).ShouldNotContain("ran out");
        _bench.Run([.. changes.Split(';'), "runtime=actors", "actors.nodes-per-actor=1"]).Digest.ShouldBe(run.Digest);
        _bench.Run([.. changes.Split(';'), "privacy.epsilon=3"]).Digest.ShouldNotBe(run.Digest);
    }

    [Fact]
    public void Count_the_gradients_that_have_happened_at_the_worst_node()
    {
        PrivacyFacts facts = _bench.Run("privacy={ noise: 5 }", "record.events=true", "start=gradient").Privacy!;
        Dictionary<string, int> gradients = File.ReadLines(_bench["out/events.csv"]).Select(line => line.Split(',')).Where(cells => cells[1] == "gradient").CountBy(cells => cells[2]).ToDictionary();
        gradients[facts.Worst.Name].ShouldBe(gradients.Values.Max());
        facts.Epsilon.ShouldBe(new Accountant(1, 5, 1e-5).Epsilon(gradients.Values.Max() + 1));
    }

    /// <summary>A client in every second round counts twice as much: in N rounds it costs N/2, and one in every round N/4.</summary>
    [Fact]
    public void Cost_the_slowest_client_most()
    {
        PrivacyFacts facts = _bench.Run("graph=null", "clients={ count: 2, round-times: [0.5, 1] }", "method={ name: fedfix, interval: 0.5 }", "privacy={ noise: 4, protects: clients }").Privacy!;
        (facts.Worst.Name, facts.Worst.Releases).ShouldBe(("1", 20));
        facts.Nodes[0].Epsilon.ShouldBe(3.34140946924, 1e-9);
    }

    [Theory]
    [InlineData("method=dgd")]
    [InlineData("method=ad-psgd")]
    [InlineData(Clients + "method=fedavg")]
    public void End_within_a_limit(string changes)
    {
        Summary run = _bench.Run(["privacy={ noise: 4 }", "stop={ epsilon: 3.4 }", "record.every=100", .. changes.Split(';')]);
        run.StopReason.ShouldBe(StopReason.Budget);
        run.Time.ShouldBeLessThanOrEqualTo(10);
        run.Privacy!.Epsilon.ShouldBe(3.34140946924, 1e-9);
    }

    [Fact]
    public void Differ_each_time_and_are_not_replayed()
    {
        _bench.Run().Digest.ShouldNotBe(_bench.Run().Digest);
        Should.Throw<InputException>(() => Replay.Of(_bench["out"])).Message.ShouldContain("secret noise");
    }

    [Theory]
    [InlineData(Seeded, "privacy.generator")]
    [InlineData("privacy.levels-from-rows=true", "privacy.levels-from-rows")]
    public void Claim_an_epsilon_in_their_model_unless_a_key_lets_rows_pass_the_noise(string change, string key)
    {
        _bench.Run().Privacy!.Epsilon.ShouldBe((double)Stamp()["epsilon"]!);
        _bench.Run(change);
        Stamp().ToJsonString().ShouldBe($$"""{"not_covered":["{{key}}"]}""");
        File.ReadAllText(_bench["out/report.html"]).ShouldMatch("claims (no|an) epsilon");
    }

    [Fact]
    public void Have_the_noise_of_their_seed_in_a_sweep_unless_it_asks_for_secret_noise()
    {
        const string Swept = "experiment: { problem: { loss: logistic, l2: 0.1, data: rows.csv }, graph: ring:4, stop: { time: 5 } }\n"
            + "sweep: { privacy.epsilon: [1] }\nmeasure: loss";
        Losses("one").ShouldBe(Losses("two"));
        Losses("three", "privacy.generator=system").ShouldNotBe(Losses("four", "privacy.generator=system"));
        Should.Throw<InputException>(() => Losses("five", "problem.loss=least-squares")).Message.ShouldContain("privacy.clip");

        string Losses(string folder, params string[] changes)
        {
            SweepRunner.Run(Sweep.Parse(Paper.Of(Swept), _bench["sweep.yaml"], changes), new() { Folder = _bench[folder] });
            return File.ReadAllText(_bench[$"{folder}/curves.csv"]);
        }
    }

    [Fact]
    public void Stay_secret_and_within_their_epsilon_when_they_are_resumed()
    {
        string[] changes = ["method=dgd", "record.every=1"];
        using CancellationTokenSource stop = new();
        RunOptions options = new() { Folder = _bench["out"], Predicts = false };
        Runner.Run(_bench.Read(changes), options with { Stop = stop.Token, SecretNoise = _ => new Interrupting(stop) });
        double before = (double)Stamp()["epsilon"]!;
        Directory.CreateDirectory(_bench["copy"]);
        foreach (string file in Directory.GetFiles(_bench["out"])) File.Copy(file, _bench[$"copy/{Path.GetFileName(file)}"]);

        Summary resumed = Runner.Run(_bench.Read(changes), options with { Resume = true }).Summary;
        Summary again = Runner.Run(_bench.Read(changes), options with { Resume = true, Folder = _bench["copy"] }).Summary;

        before.ShouldBeInRange(0.1, 1.9);
        ((double)Stamp()["epsilon"]!).ShouldBe(2, 1e-3);
        resumed.Privacy!.Worst.Releases.ShouldBe(20);
        resumed.Digest.ShouldNotBe(again.Digest);
    }

    /// <summary>The noise is ten thousand times what all rows can add, so only what passes it by can tell two tables apart.</summary>
    [Theory]
    [InlineData("method=dadao;problem.l=1000;problem.domain={ box: [-1e-4, 1e-4] }")]
    [InlineData("method={ name: nids, step-size: 0.1 };problem.regulariser={ l1: 0.01 }")]
    [InlineData("method={ name: ad-psgd, step-size: 0.1 };problem.means={ x1: 1 };exchange.clip=1")]
    [InlineData(Server + "method={ name: fedavg, local: { step-size: 0.1, correction: scaffold } }")]
    [InlineData(Clients + "method={ name: fedavg, server: adam, local: { step-size: 0.1 } }")]
    [InlineData(Online + "graph=null;method={ name: ogd, step-size: 0.1 }")]
    [InlineData("method=ad-psgd")]
    public void Leave_a_model_that_knows_the_rows_only_through_the_noise(string changes)
    {
        double[] one = Model(), other;
        _bench.Write("rows.csv", Cancer.Split(1)[0].Select(row => (double[])[.. row[..6].Select(value => 3 * value + 1), -row[6]]));
        other = Model();
        one.Zip(other, (a, b) => Math.Abs(a - b)).Max().ShouldBeLessThan(2e-3 * one.Max(Math.Abs));
        Stamp()["not_covered"]!.AsArray().ShouldBeEmpty();

        double[] Model()
        {
            Experiment experiment = _bench.Read(["privacy={ noise: 1e6, clip: 1e-5 }", "stop.time=5", .. changes.Split(';')]);
            Runner.Run(experiment, new() { Folder = _bench["out"], Predicts = false, SecretNoise = node => new SeededNoise(1, node) });
            JsonNode model = JsonNode.Parse(File.ReadAllText(_bench["out/model.json"]))!;
            return [.. model["outputs"]![0]!["coefficients"]!.AsObject().Select(pair => pair.Value!.GetValue<double>())];
        }
    }

    [Fact]
    public void Pay_their_price_against_the_same_run_without_privacy_and_name_the_site_that_spends_most()
    {
        _bench.Write("sites.csv", "a,site,y\n" + string.Join('\n', Enumerable.Range(0, 40).Select(r => $"{r % 7 - 3},{(r % 4 == 0 ? "Bern" : "Basel")},{r % 3 / 2}")));
        string[] changes = ["problem.data=sites.csv", "problem.client-column=site", "problem.batch=5", "graph=path:2", "method=dgd", "privacy={ noise: 2 }"];
        Summary run = Runner.Run(_bench.Read(changes), new() { Folder = _bench["out"], Compares = true }).Summary, plain = _bench.Run([.. changes, "privacy=null"]);
        run.Privacy!.Price.ShouldBe($"accuracy {NumberFormat.Number(run.Accuracy!.Value)} instead of {NumberFormat.Number(plain.Accuracy!.Value)}");
        (run.Privacy.Worst.Name, run.Privacy.Worst.SamplingRate).ShouldBe(("Bern", 0.5));
    }

    [Fact]
    public void Are_told_where_the_clip_leaves_little_of_the_gradients()
    {
        _bench.Run("problem.loss=least-squares", "privacy.clip=1");
        File.ReadAllText(_bench["out/report.html"]).ShouldNotContain("privacy.clip is far below");
        _bench.Write("rows.csv", Cancer.Split(1)[0].Select(row => (double[])[.. row[..6], 1e5 + row[6]]));
        _bench.Run("problem.loss=least-squares", "privacy.clip=1");
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("privacy.clip is far below");
    }

    [Fact]
    public void Scale_features_by_public_numbers_as_if_the_file_had_them_so()
    {
        Summary given = _bench.Run("problem.means={ x2: 0.5 }", "problem.deviations=[1, 4, 1, 1, 1, 0.5]", Seeded);
        _bench.Write("rows.csv", Cancer.Split(1)[0].Select(row => (double[])[row[0], (row[1] - 0.5) / 4, .. row[2..5], 2 * row[5], row[6]]));
        given.Digest.ShouldBe(_bench.Run(Seeded).Digest);
        Should.Throw<InputException>(() => _bench.Run("problem.means={ age: 1 }")).Message.ShouldContain("'age'");
    }

    [Fact]
    public void Do_not_get_a_new_budget_by_crashing()
    {
        int admitted = 0;
        for (int life = 0; life < 9; life++) admitted += Enumerable.Repeat(0L, 20).Count(new Ledger(_bench[""]).Counting(3, 130));
        admitted.ShouldBeInRange(120, 130);
        new Ledger(_bench[""]).Once(4)(500).ShouldBeTrue();
        new Ledger(_bench[""]).Once(4)(500).ShouldBeFalse();
    }

    [Fact]
    public void Level_off_at_the_reference_floors() => Assert.All(Cancer.Rows("dp_floor"), row =>
    {
        (int n, double μ, double rate) = (row["graph"][^1] - '0', Reference.Number(row["mu"]), Reference.Number(row["rate"]));
        LinearMethod method = row["method"] == "dadao" ? Dadao.Create(μ, 1, 1 / (rate * (2 - 2 * Math.Cos(2 * Math.PI / n)))) : GossipSgd.Create(row["method"] == "ad-psgd" ? 0.5 : 0.05);
        RatedGraph ring = RatedGraph.Uniform(new(n, Enumerable.Range(0, n).Select(i => Edge.Between(i, (i + 1) % n)), "ring"), n * rate);
        NoiseFloor floor = NoiseFloor.Of(method, ring, new(Enumerable.Range(0, n).Select(i => Matrix<double>.Build.Dense(1, 1, i % 2 == 0 ? 1 : μ))), [.. Enumerable.Repeat(1.0, n)]);
        floor.OfMean.ShouldBe(Reference.Number(row["mean_model"]), 1e-9);
        floor.OfNode.ShouldBe(Reference.Number(row["node"]), 1e-9);
    });

    [Fact]
    public void Level_off_where_the_forecast_says()
    {
        string[] changes = ["privacy={ noise: 0.5, clip: 20 }", "stop.time=2500", "record.every=5", Seeded];
        _bench.Run(changes);
        using Setup setup = Setup.Of(_bench.Read(changes));
        (_bench.Column("metrics.csv", "mean_squared_distance")[50..].Average() / Forecasts.Floor(setup).Floor!.Value.OfNode).ShouldBe(1, 0.2);
    }

    [Theory]
    [InlineData("method=dadao", AuditFault.ClipOfMean)]
    [InlineData("problem.batch=20", AuditFault.SeededNoise)]
    [LongData("problem.batch=1;stop.time=50", AuditFault.SeededNoise)]
    [InlineData(Clients + "method={ name: fedavg, sampling: poisson, sample: 4 }", AuditFault.SeededNoise)]
    [InlineData(Online + "graph=null;method=sea-omd", AuditFault.ClipOfMean)]
    public void Pass_their_audit_unless_they_have_a_fault(string changes, AuditFault fault)
    {
        AuditResult Audit(AuditFault planted) => Runner.Run(new AuditOptions(Fault: planted).Of(_bench.Read(changes.Split(';'))), new() { Folder = _bench["out"] }).Summary.Privacy!.Audit!;
        Audit(AuditFault.None).Holds.ShouldBeTrue();
        Stamp()["epsilon"].ShouldBeNull();
        Audit(fault).LowerBound.ShouldBeGreaterThan(2.5);
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("BROKEN");
        File.Exists(_bench["out/model.json"]).ShouldBeFalse();
    }

    /// <summary>Without δ, r right guesses have the probability (1 + e^−ε)^−r.</summary>
    [Fact]
    public void Are_audited_by_a_binomial_test() => AuditResult.Bound(100, 100, 100, 0, 0.05).ShouldBe(-Math.Log(Math.Pow(0.05, -0.01) - 1), 1e-3);

    [FullTheory]
    [InlineData("numpy")]
    [InlineData("torch")]
    public void Of_a_program_are_those_of_the_same_loss_built_in(string library)
    {
        _bench.Write("model.py", """
            import sys, numpy as np, gossip
            data = np.loadtxt("rows.csv", delimiter=",")
            a = data[:, :-1] * data[:, -1:]
            class Model:
                rows, batch, l2 = len(a), 50, 0.1
                def __init__(self, node): pass
                def start(self): return np.zeros(6)
                def row_gradients(self, x, rows): return -a[rows] / (1 + np.exp(a[rows] @ x))[:, None]
                def gradient(self, x, draw): return np.zeros(6)
                def measure(self, x): return np.logaddexp(0, -a @ x).mean() + 0.05 * x @ x
            if sys.argv[1] == "torch":
                import torch
                module = torch.nn.Linear(6, 1, bias=False).double()
                torch.nn.init.zeros_(module.weight)
                loader = torch.utils.data.DataLoader(torch.utils.data.TensorDataset(torch.tensor(a), torch.ones(len(a), 1)), 50)
                Model = gossip.from_torch(module, lambda t, b: torch.log1p(torch.exp(-b * t)).mean(), [loader] * 2)
                Model.l2 = 0.1
            gossip.serve(Model)
            """);
        foreach (int node in (int[])[0, 1]) _bench.Write($"shards/{node}.csv", Cancer.Split(1)[0]);
        string[] both = ["graph=path:2", "method={ name: ad-psgd, step-size: 0.1 }", Seeded];
        _bench.Run([.. both, $"problem={{ loss: process, command: [{Python.With(library)}, model.py, {library}] }}"]).ConsensusDistance.ShouldBe(_bench.Run([.. both, "problem.data=shards", "problem.batch=50"]).ConsensusDistance, 1e-12);
    }

    [Theory]
    [InlineData("method=msda", "without noise")]
    [InlineData("privacy.delta=0.02", "could publish one")]
    [InlineData("privacy.protects=clients", "only a server")]
    [InlineData("stop={ error: 0.1 }", "length of the run")]
    [InlineData("stop.loss=0.3", "measured on the rows")]
    [InlineData("stop.error=0.3", "measured on the rows")]
    [InlineData("problem={ loss: least-squares, data: rows.csv };privacy.clip=1", "with clipped rows")]
    [InlineData("problem.loss=least-squares", "in the unit of the target")]
    [InlineData("problem.loss=huber;" + Seeded, "in the unit of the target")]
    [InlineData("exchange.secure=true", "knows the other")]
    [InlineData(Server + "method=fedavg;exchange.secure=true", "gossip cluster")]
    [InlineData(Server + "method=async-fedavg;exchange.secure=true", "cohort")]
    [InlineData(Clients + "method={ name: fedavg, sampling: multinomial, sample: 2 }", "twice")]
    [InlineData(Clients + "method=fedavg;privacy.adaptive-clip=true", "drown")]
    public void Are_refused_with_the_reason(string changes, string reason) => Should.Throw<InputException>(() => _bench.Run(changes.Split(';'))).Message.ShouldContain(reason);

    [Theory]
    [InlineData("problem.standardise=true", "exact means")]
    [InlineData("privacy.generator=seed", "subtract the noise")]
    public void Are_refused_by_a_process_whatever_their_runtime_says(string change, string reason) =>
        Should.Throw<InputException>(() => NodeSetup.Of(_bench.Read(change), "0", "--nodes", new() { Ledger = new(_bench[""]) })).Message.ShouldContain(reason);

    private JsonNode Stamp() => JsonNode.Parse(File.ReadAllText(_bench["out/model.json"]))!["privacy"]!;

    /// <summary>Noise of zeros, which interrupts its run at the fifth draw.</summary>
    private sealed class Interrupting(CancellationTokenSource stop) : Noise
    {
        public override void Add(long draw, double deviation, Span<double> to)
        {
            if (draw == 4) stop.Cancel();
        }

        protected override void Fill(long stream, int first, Span<ulong> bits) => throw new NotSupportedException();
    }
}
