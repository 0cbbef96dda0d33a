using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>The features A of m rows on a device, as the products that linear losses need. A model has C outputs and p features.</summary>
internal abstract class RowBlock
{
    /// <summary>The rows from one on.</summary>
    public abstract RowBlock Range(int first, int count);

    /// <summary>Some rows, which <paramref name="index"/> lists on the device.</summary>
    public abstract RowBlock Take(ReadOnlySpan<int> rows, torch.Tensor index);

    /// <summary>The same with every number squared.</summary>
    public abstract RowBlock Squared();

    /// <summary>A xᵀ [m, C], for x [C, p].</summary>
    public abstract torch.Tensor Predict(torch.Tensor x);

    /// <summary>cᵀA [C, p], for c [m, C].</summary>
    public abstract torch.Tensor Combine(torch.Tensor c);

    /// <summary>A [m, p], with its zeros.</summary>
    public abstract torch.Tensor Dense();

    /// <summary>Frees uploaded rows. Their parts live in dispose scopes.</summary>
    public abstract void Free();
}
