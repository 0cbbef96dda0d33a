using Gossip.Core;

namespace Gossip.Methods.Federated.Corrections;

/// <summary>The gradient as it is.</summary>
[Choice("none", "the plain gradient")]
internal sealed record NoCorrection : Correction
{
    /// <inheritdoc/>
    public override LocalCorrection With(double pull) => LocalCorrection.None;
}
