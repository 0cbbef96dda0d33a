using Gossip.Core;

namespace Gossip.Methods.Federated.Corrections;

/// <summary>FedProx (Li et al., MLSys 2020).</summary>
/// <param name="Proximal">μ; null takes 0.1.</param>
[Choice("fedprox", "a proximal term (Li et al., 2020)")]
internal sealed record FedProx([Key("the weight of the proximal term; default 0.1", Above = 0)] double? Proximal = null) : Correction
{
    /// <inheritdoc/>
    public override double? Pull => Proximal;

    /// <inheritdoc/>
    public override LocalCorrection With(double pull) => LocalCorrection.FedProx(pull);
}
