using Gossip.Objectives;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>The loss that a module itself returns for rows and their targets: one number a row, or one for all rows that it is given.</summary>
internal sealed class TorchLoss(Network network, Table data, double l2, torch.Device device) : TorchRows(network, data, network.Targets(data), l2, device)
{
    /// <summary>A loss of all rows together, such as a partial likelihood, is not the mean of those of its parts.</summary>
    internal override int RowsOfPass => Network.LosesByRow ? base.RowsOfPass : int.MaxValue;

    /// <inheritdoc/>
    private protected override torch.Tensor Outputs(ThreadModule replica, torch.Tensor rows, torch.Tensor targets) => replica.Losses(rows, targets);

    /// <inheritdoc/>
    internal override torch.Tensor Sum(torch.Tensor losses, torch.Tensor targets)
    {
        using Scalar count = targets.shape[0];
        return Network.LosesByRow ? losses.sum() : losses.sum().mul(count);
    }
}
