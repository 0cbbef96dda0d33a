using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace Gossip.Torch.Tests;

/// <summary>Networks take the columns of files as they are, here and in other programs.</summary>
public sealed class Trained_networks : NeedsLibtorch, IDisposable
{
    private readonly Lab _lab = new(60);

    public void Dispose() => _lab.Dispose();

    [Theory]
    [InlineData("softmax", true)]
    [InlineData("mlp", true)]
    [InlineData("cnn", false)]
    [InlineData("transformer", false)]
    [LongData("resnet18", false)]
    public void Give_the_same_probabilities_in_ONNX_Runtime(string architecture, bool hasBias)
    {
        const int Width = 64;
        Table raw = Made.Table(7, Width, 3);
        double[] shifts = [.. Enumerable.Range(0, Width).Select(k => 0.1 * k)], factors = [.. Enumerable.Range(0, Width).Select(k => 1 + 0.01 * k)];
        FeatureMap features = new(raw.Columns, ["y"], shifts, factors, hasBias, ["5", "7", "9"]);
        Network network = new(new() { Model = architecture, Hidden = [6, 5] }, features.Width, 3);
        TrainedNetwork model = new(network, features, Made.Point(network.Dimension, 0.2));
        ModelScore score = ModelScore.Of(model, new(raw, false, []));

        using InferenceSession session = new(OnnxFile.ToBytes(model));
        DenseTensor<float> rows = new(raw.Features.Select(number => (float)number).ToArray(), [raw.Rows, Width]);
        using IDisposableReadOnlyCollection<DisposableNamedOnnxValue> told = session.Run([NamedOnnxValue.CreateFromTensor("features", rows)]);
        float[] probabilities = [.. told.Single(output => output.Name == "probabilities").AsTensor<float>()];
        for (int k = 0; k < probabilities.Length; k++) ((double)probabilities[k]).ShouldBe(score.Scores[k / 3][k % 3], 2e-4);
        told.Single(output => output.Name == "prediction").AsTensor<long>().ShouldBe(score.Predictions.Select(row => 5 + 2 * (long)row[0]));
    }

    [Fact]
    public void Are_scored_from_the_folder_of_their_run()
    {
        Summary run = _lab.Run("""
            problem: { loss: torch, model: mlp, hidden: [8], data: rows.csv, standardise: true, batch: 10 }
            graph: ring:4
            method: { name: ad-psgd, step-size: 0.05 }
            stop: { time: 60 }
            """);
        IPredictor model = TrainedModels.Read(_lab["out"]);
        ModelScore score = ModelScore.Of(model, ModelRows.Read(_lab["rows.csv"], model));
        // 60 rows on 4 nodes are 15 each
        score.Loss.ShouldBe(run.Loss!.Value, 1e-5);
        score.Accuracy.ShouldBe(run.Accuracy!.Value, 1e-12);
        score.Confusion!.SelectMany(row => row).ShouldBe(run.ConfusionMatrix!.SelectMany(row => row));
    }

    [Fact]
    public void That_PyTorch_has_made_are_written_by_PyTorch()
    {
        Network network = new(new() { Module = () => TorchSharp.torch.nn.Linear(3, 2) }, 3, 2);
        TrainedNetwork model = new(network, new(["a", "b", "c"], [], new double[3], [1, 1, 1], false, ["0", "1"]), new double[8]);
        Should.Throw<InputException>(() => OnnxFile.ToBytes(model)).Message.ShouldContain("torch.onnx.export");
    }
}
