using Gossip.Torch.Rows;
using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>Gradients for a node whose rows live on the same device.</summary>
internal sealed partial class LinearRows : ITensorLoss
{
    void ITensorLoss.AddGradients(torch.Tensor x, int[] rows, double scale, torch.Tensor sum)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        sum.Add(scale, SumOfGradients(x, rows));
    }
}
