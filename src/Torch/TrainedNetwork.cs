using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Torch.Networks;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>A network with its parameters, for rows as they are in files.</summary>
/// <param name="network">The network.</param>
/// <param name="features">What training did to the columns.</param>
/// <param name="x">The parameters.</param>
internal sealed class TrainedNetwork(Network network, FeatureMap features, double[] x) : IPredictor
{
    /// <summary>Cross-entropy, which all networks are trained for.</summary>
    public RowsLoss Loss { get; } = new SoftmaxLoss();

    /// <inheritdoc/>
    public FeatureMap Features => features;

    /// <inheritdoc/>
    public IReadOnlyList<string> Outputs => features.Classes;

    /// <inheritdoc/>
    public RowOutputs Predict(Table rows)
    {
        double[][] scores = new TorchObjective(network, features.Prepare(rows), 0, torch.CPU).Scores(x);
        RowOutputs found = new(scores.Length, scores.FirstOrDefault()?.Length ?? 0);
        for (int r = 0; r < scores.Length; r++) scores[r].CopyTo(found.Row(r));
        return found;
    }

    /// <inheritdoc/>
    public string AddTo(OnnxGraph graph)
    {
        if (network.Architecture is not { } architecture) throw InputException.At("--onnx", "a model that PyTorch has made", "a built-in one; torch.onnx.export writes others");
        (int width, double[] shifts, double[] factors) = (features.Columns.Count, [.. features.Shifts], [.. features.Factors]);
        string wide = graph.Add("Cast", [OnnxGraph.Features], ("to", OnnxGraph.Double));
        string centred = graph.Add("Sub", [wide, graph.Constant(shifts, width)]), prepared = graph.Add("Cast", [graph.Add("Mul", [centred, graph.Constant(factors, width)])], ("to", OnnxGraph.Single));
        if (features.HasBias) prepared = graph.Add("Pad", [prepared, graph.Constant(0, 0, 0, 1), graph.Constant([1f])]);
        return new OnnxLayers(graph, network.Parameters, x).Add(architecture, graph.Add("Reshape", [prepared, graph.Constant([-1, .. network.Shape])]));
    }
}
