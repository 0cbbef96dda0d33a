using System.Globalization;
using Gossip.Data.Formats;
using Gossip.Experiments.Running;
using Gossip.Peers;
using Gossip.Runs.Building;
using TorchSharp;

namespace Gossip.Torch.Tests;

public sealed class Peers_from_a_file : NeedsLibtorch, IDisposable
{
    internal static readonly string Normed = $$"""
        problem: { loss: torch, module: "{{Repository.PathOf(
            "tests/Torch/data/normed.pt"
        )}}", data: rows.csv, split: { kind: dirichlet, alpha: 0.5 } }
        graph: complete:4
        method: { name: peers, step-size: 0.01 }
        stop: { time: 60 }
        """;

    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public void Take_the_steps_of_the_AdamW_of_libtorch()
    {
        using DisposeScope scope = torch.NewDisposeScope();
        TorchSharp.Modules.Parameter theirs = new(torch.linspace(-1, 1, 9));
        (torch.Tensor ours, torch.Tensor gradient) = (theirs.detach().clone(), torch.zeros(9));
        using FlatAdamW flat = new(ours, gradient);
        using torch.optim.Optimizer reference = torch.optim.AdamW([theirs], lr: 0.05, weight_decay: 0.1);
        for (int step = 0; step < 20; step++)
        {
            reference.zero_grad();
            theirs.sin().sum().backward();
            reference.step();
            gradient.copy_(ours.cos());
            flat.Step(0.05, 0.1);
        }
        ours.data<float>().ToArray().ShouldBe(theirs.data<float>().ToArray(), 1e-5);
    }

    [Fact]
    public void Train_BatchNorm_and_save_the_model_that_they_have_scored()
    {
        Summary summary = _lab.Run(Normed, "out", "problem.split=iid");

        summary.Accuracy!.Value.ShouldBeGreaterThan(0.95);
        // Pixels lie between 0 and 1, so the first layer's outputs vary far less than the initial variance of 1.
        Read("norm.running_var", 40).ShouldAllBe(variance => variance > 0 && variance < 0.9);
        double[][] rows = [.. File.ReadLines(_lab["rows.csv"]).Select(line => line.Split(',').Select(Number).ToArray())];
        rows.Average(row => CrossEntropy(Scores(row), (int)row[^1])).ShouldBe(summary.Loss!.Value, 1e-5);
        IReadOnlyList<double[]> predicted = TrainedModels
            .Read(_lab["out"])
            .Predict(new("a row", [.. Enumerable.Range(1, 64).Select(k => $"x{k}")], rows[0][..64], [0]));
        predicted[0].ShouldBe(Scores(rows[0]), 1e-4);
    }

    [FullFact]
    public void Go_on_from_a_saved_model_with_its_statistics()
    {
        double loss = _lab.Run(Normed).Loss!.Value;
        _lab.Run(Normed, "again", "start.from=out/model.safetensors", "stop.time=2");
        Number(File.ReadLines(_lab["again/metrics.csv"]).ElementAt(1).Split(',')[4]).ShouldBe(loss, 1e-6);
    }

    [FullFact]
    public void Stay_closer_together_on_a_complete_graph_than_on_a_path_at_equal_bytes()
    {
        string[] constant = ["method.decay=0", "problem.split={ kind: dirichlet, alpha: 0.1 }", "edge-rates.local-steps=8", "stop.time=80"];
        Summary complete = _lab.Run(Normed, "complete", [.. constant, "graph=complete:10"]);
        Summary path = _lab.Run(Normed, "path", [.. constant, "graph=path:10"]);
        ((double)path.BytesSent / complete.BytesSent).ShouldBe(1, 0.2);
        path.ConsensusDistance.ShouldBeGreaterThan(1.5 * complete.ConsensusDistance);
    }

    [FullFact]
    public void End_as_diverged_where_the_step_is_far_too_long() =>
        _lab.Run(Normed, "out", "method.step-size=1e30").StopReason.ShouldBe(StopReason.Diverged);

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static double CrossEntropy(double[] scores, int label) => Math.Log(scores.Sum(Math.Exp)) - scores[label];

    /// <summary>The saved module in evaluation mode, written out.</summary>
    private double[] Scores(double[] row)
    {
        double[] first = Linear("first", row[..64], 40);
        (double[] mean, double[] variance) = (Read("norm.running_mean", 40), Read("norm.running_var", 40));
        (double[] scale, double[] shift) = (Read("norm.weight", 40), Read("norm.bias", 40));
        return Linear(
            "second",
            [.. first.Select((z, i) => Math.Max(0, (z - mean[i]) / Math.Sqrt(variance[i] + 1e-5) * scale[i] + shift[i]))],
            3
        );
    }

    private double[] Linear(string layer, double[] inputs, int outputs)
    {
        IEnumerable<double[]> weights = Read($"{layer}.weight", outputs, inputs.Length).Chunk(inputs.Length);
        return [.. weights.Zip(Read($"{layer}.bias", outputs), (unit, bias) => bias + unit.Zip(inputs, (w, a) => w * a).Sum())];
    }

    private double[] Read(string name, params long[] shape) => Safetensors.Read(_lab["out/model.safetensors"], [new(name, shape)]);
}

/// <summary>Dropout draws from the one generator of the process, as does any other test that makes a layer.</summary>
[Collection(nameof(OnTheStandIn.Alone))]
public sealed class Peers_with_dropout : NeedsLibtorch
{
    [Fact]
    public void Repeat_by_their_seed_on_any_number_of_threads()
    {
        using Lab lab = new();
        string normed = Peers_from_a_file.Normed;
        string digest = lab.Run(normed, "one", "runtime=sequential").Digest;
        lab.Run(normed, "three", "runtime={ kind: actors, threads: 3 }", "record.every=7").Digest.ShouldBe(digest);
        lab.Run(normed, "other", "seed=2").Digest.ShouldNotBe(digest);
    }
}
