using Gossip.Core;

namespace Gossip.Methods.Federated.Corrections;

/// <summary>FedSpeed (Sun et al., ICLR 2023).</summary>
/// <param name="Proximal">1/λ; null takes 0.1, or as much more as stale models need.</param>
/// <param name="Ascent">ρ.</param>
/// <param name="Mix">α.</param>
[Choice("fedspeed", "a proximal term with a correction, and a perturbed gradient (Sun et al., 2023)")]
internal sealed record FedSpeed(
    [Key("the weight of the proximal term; default 0.1, more for stale models", Above = 0)] double? Proximal = null,
    [Key("the ascent step to the perturbed gradient", Least = 0)] double Ascent = 0.1,
    [Key("the weight of the perturbed gradient", Least = 0)] double Mix = 1) : Correction
{
    /// <inheritdoc/>
    public override double? Pull => Proximal;

    /// <inheritdoc/>
    public override bool PullsHarder => true;

    /// <inheritdoc/>
    public override LocalCorrection With(double pull) => LocalCorrection.FedSpeed(1 / pull, Ascent, Mix);
}
