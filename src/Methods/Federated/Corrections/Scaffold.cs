using Gossip.Core;

namespace Gossip.Methods.Federated.Corrections;

/// <summary>
/// SCAFFOLD (Karimireddy et al., ICML 2020): a client goes along ∇fᵢ + c − cᵢ, where cᵢ is its mean gradient of its last local round and
/// c = Σ pᵢcᵢ came with the model. With exact gradients it ends at the optimum, also where clients are late or sampled.
/// </summary>
[Choice("scaffold", "control variates, which remove the drift for twice the bytes (Karimireddy et al., 2020)")]
internal sealed record Scaffold : Correction
{
    /// <inheritdoc/>
    public override LocalCorrection With(double pull) => LocalCorrection.None with { HasControls = true };
}
