using TorchSharp;

namespace Gossip.Torch;

/// <summary>
/// TorchSharp's a + b passes the factor 1 as a scalar that nothing holds, so the collector may free it during the call. Other numbers need a
/// <c>using Scalar</c> for the same reason.
/// </summary>
internal static class Sums
{
    public static readonly Scalar Zero = 0, One = 1;

    /// <summary>a + b.</summary>
    public static torch.Tensor Plus(this torch.Tensor a, torch.Tensor b) => a.add(b, One);
}
