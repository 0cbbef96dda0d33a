using System.Runtime.InteropServices;
using Gossip.Objectives;
using MathNet.Numerics.LinearAlgebra;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>The built-in architectures that have dense layers alone, as <see cref="ILayered"/> shows them.</summary>
internal static class DenseLayers
{
    /// <summary>Their layers; none for other networks.</summary>
    public static Layer[] Of(Network network) => network.Architecture is not ("softmax" or "mlp") ? []
        : [.. network.Parameters.Index().Where(array => array.Item.Shape.Count == 2)
            .Select(weight => new Layer((int)network.Parameters.Take(weight.Index).Sum(array => array.Size), (int)weight.Item.Shape[0], (int)weight.Item.Shape[1] + 1))];

    /// <summary>What a batch does at each layer.</summary>
    public static LayerView[] See(ThreadModule replica, torch.Tensor rows, bool withGradients)
    {
        using RowNorms heard = replica.Listen();
        using Scalar two = 2;
        torch.Tensor logarithms = replica.Scores(rows).log_softmax(1), losses = -logarithms.detach().div(two).exp() * logarithms;
        IList<torch.Tensor>[] ofClasses = [.. Enumerable.Range(0, withGradients ? (int)losses.shape[1] : 0).Select(c => heard.Slopes(losses.select(1, c)))];
        return [.. heard.Inputs.Select((a, layer) => new LayerView(MatrixOf(torch.nn.functional.pad(a, [0L, 1L], value: 1)), [.. ofClasses.Select(slopes => MatrixOf(slopes[layer]))]))];
    }

    private static Matrix<double> MatrixOf(torch.Tensor tensor) =>
        Matrix<double>.Build.Dense((int)tensor.shape[0], (int)tensor.shape[1], MemoryMarshal.Cast<byte, double>(tensor.detach().t().cpu().to(torch.ScalarType.Float64).contiguous().bytes).ToArray());
}
