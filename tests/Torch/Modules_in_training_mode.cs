using System.Globalization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Peers;
using Gossip.Runs.Building;
using Gossip.Runs.Running;
using TorchSharp;

namespace Gossip.Torch.Tests;

/// <summary>Dropout draws from the one generator of the process, as does any other test that makes a layer.</summary>
[Collection(nameof(OnTheStandIn.Alone))]
public sealed class Modules_in_training_mode : NeedsLibtorch, IDisposable
{
    private const string OnGraph = "graph: ring:4\nmethod: { name: ad-psgd, step-size: 0.1 }";
    private const string WithServer = "clients: 4\nmethod: { name: fedavg, local: { step-size: 0.1 } }";

    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Theory, InlineData(OnGraph), InlineData(WithServer)]
    public void Save_the_statistics_of_all_rows_and_predict_as_they_were_scored(string method)
    {
        Summary summary = _lab.Run(Normed(method), "out");

        summary.Accuracy!.Value.ShouldBeGreaterThan(0.95);
        double[][] rows = [.. File.ReadLines(_lab["rows.csv"]).Select(line => line.Split(',').Select(Number).ToArray())];
        foreach ((int unit, double[] weights) in Read("first.weight", 40, 64).Chunk(64).Index())
        {
            double bias = Read("first.bias", 40)[unit];
            double[] outputs = [.. rows.Select(row => bias + weights.Zip(row, (w, a) => w * a).Sum())];
            double mean = outputs.Average();
            double variance = outputs.Sum(z => (z - mean) * (z - mean)) / (rows.Length - 1);
            Read("norm.running_mean", 40)[unit].ShouldBe(mean, 1e-4);
            Read("norm.running_var", 40)[unit].ShouldBe(variance, 1e-3 * variance);
        }
        Table table = new(
            "rows",
            [.. Enumerable.Range(1, 64).Select(k => $"x{k}")],
            [.. rows.SelectMany(row => row[..64])],
            new double[rows.Length]
        );
        IEnumerable<double> losses = TrainedModels
            .Read(_lab["out"])
            .Predict(table)
            .Zip(rows, (t, row) => Math.Log(t.Sum(Math.Exp)) - t[(int)row[^1]]);
        losses.Average().ShouldBe(summary.Loss!.Value, 1e-5);
    }

    [Fact]
    public void Repeat_on_any_number_of_threads_however_often_they_are_scored()
    {
        string digest = _lab.Run(Normed(OnGraph), "one", "runtime=sequential").Digest;

        _lab.Run(Normed(OnGraph), "three", "runtime={ kind: actors, threads: 3 }", "record.every=7").Digest.ShouldBe(digest);
    }

    [Theory, InlineData("purpose=paper"), InlineData("problem.batch=1")]
    public void Keep_their_statistics_where_they_cannot_train(string change)
    {
        _lab.Run(Normed(OnGraph), "out", change);

        Read("norm.running_var", 40).ShouldAllBe(variance => variance == 1);
    }

    [Fact]
    public void Learn_from_nodes_that_have_one_class_each()
    {
        Directory.CreateDirectory(_lab["classes"]);
        foreach (IGrouping<char, string> lines in File.ReadLines(_lab["rows.csv"]).GroupBy(line => line[^1]))
            File.WriteAllLines(_lab[$"classes/{lines.Key}.csv"], lines);

        Summary summary = _lab.Run(Normed(WithServer), "out", "problem.data=classes", "clients=3", "stop.time=300");

        summary.Accuracy!.Value.ShouldBeGreaterThan(0.95);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void Drop_units_also_where_BatchNorm_is_fixed(bool areAlike)
    {
        Table row = new(
            "rows",
            [.. Enumerable.Range(0, 64).Select(k => $"x{k}")],
            [.. Enumerable.Range(0, 128).Select(k => Math.Sin(k))],
            [0, 1]
        );
        Network network = new(new() { Script = Repository.PathOf("tests/Torch/data/normed.pt"), Trains = true }, 64, 3);
        IFiniteSum evaluated = network.Objective(row, 0, 0);
        ((IModel)network).Meet([row], areAlike);

        double[] trained = GradientOf(network.Objective(row, 0, 0));

        trained.ShouldNotBe(GradientOf(evaluated));
        trained.ShouldBe(GradientOf(network.Objective(row, 0, 0)));

        double[] GradientOf(IFiniteSum f)
        {
            double[] gradient = new double[Core.Padding.Of(f.Dimension)];
            f.Gradient(Core.Padding.Copy(network.Start), 0, gradient);
            return gradient;
        }
    }

    [Theory, InlineData(0.1), InlineData(0.01), InlineData(1.0)]
    public void Find_their_statistics_whatever_the_momentum(double momentum)
    {
        double[] features = [.. Enumerable.Range(0, 200).Select(k => 1000 * Math.Sin(k) + 300)];
        Table table = new("rows", ["a"], features, [.. features.Select(a => a > 300 ? 1.0 : 0)]);
        Network network = new(
            new() { Module = () => torch.nn.Sequential(torch.nn.BatchNorm1d(1, momentum: momentum), torch.nn.Linear(1, 2)), Trains = true },
            1,
            2
        );
        ((IModel)network).Meet([table], areAlike: true);

        IReadOnlyList<NamedValues> buffers = ((INamedParameters)network.Objective(table, 0, 0)).ConstantsAt(network.Start);

        double mean = features.Average();
        buffers[0].Values[0].ShouldBe(mean, 0.1);
        buffers[1].Values[0].ShouldBe(features.Sum(a => (a - mean) * (a - mean)) / 199, 100);
    }

    [Fact]
    public void Count_each_row_of_unequal_files_once()
    {
        string[] lines = File.ReadAllLines(_lab["rows.csv"]);
        Directory.CreateDirectory(_lab["sites"]);
        File.WriteAllLines(_lab["sites/0.csv"], lines[..12]);
        File.WriteAllLines(_lab["sites/1.csv"], lines[12..]);

        GradientOf("sites", "complete:2").ShouldBe(GradientOf("rows.csv", "complete:2"), 1e-6);

        double[] GradientOf(string data, string graph)
        {
            string text =
                $"problem: {{ loss: torch, model: mlp, data: {data}, batch: null, scale: 1 }}\ngraph: {graph}\nstop: {{ time: 1 }}";
            using Setup setup = Setup.Of(Experiment.Parse($"{text}\nmethod: {{ name: ad-psgd, step-size: 0.1 }}", _lab["e.yaml"]));
            double[] x = Core.Padding.Copy(setup.Data!.Start![0]);
            double[] gradient = new double[x.Length];
            setup.Data.Gradient(x, gradient);
            return gradient;
        }
    }

    [Theory, InlineData(true), InlineData(false)]
    public void Keep_their_integer_buffers_in_a_snapshot(bool hadThem)
    {
        using torch.Tensor before = torch.tensor([1L << 40, 3]);
        using torch.Tensor after = torch.tensor([0L, 0]);
        Moments moments = new();
        Blob saved = new LoopState(hadThem ? [before] : [], new Moments { Steps = 7 }).Save();

        new LoopState([after], moments).TryLoad(saved).ShouldBeTrue();

        after.data<long>().ToArray().ShouldBe(hadThem ? [1L << 40, 3] : [0, 0]);
        moments.Steps.ShouldBe(7);
    }

    private static string Normed(string method) =>
        $$"""
            purpose: predictions
            problem: { loss: torch, module: "{{Repository.PathOf("tests/Torch/data/normed.pt")}}", data: rows.csv }
            {{method}}
            stop: { time: 60 }
            """;

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private double[] Read(string name, params long[] shape) => Safetensors.Read(_lab["out/model.safetensors"], [new(name, shape)]);

    private sealed class Moments : IOptimizerState
    {
        public long Steps { get; set; }

        public void Save(BinaryWriter to) => to.Write(Steps);

        public bool TryLoad(BinaryReader from)
        {
            Steps = from.ReadInt64();
            return true;
        }
    }
}
