using Gossip.Core;

namespace Gossip.Methods.Trust.Attacks;

/// <summary>mean − z·deviation (Baruch, Baruch and Goldberg, NeurIPS 2019). The paper's formula for z gives 0 for 2 liars of 10, so z is given.</summary>
[Choice("little-is-enough", "the honest mean, shifted by a few standard deviations (Baruch et al., 2019)")]
internal sealed record LittleIsEnough([Key("the number of standard deviations", Above = 0)] double Factor = 1.5) : Attack
{
    /// <inheritdoc/>
    protected override double Lie(Sight sight) => sight.Mean - Factor * sight.Deviation;
}
