using Gossip.Core;

namespace Gossip.Methods.Trust.Attacks;

/// <summary>−k times the honest mean, short enough to pass for honest (Xie, Koyejo and Gupta, UAI 2020).</summary>
[Choice("inner-product", "a small part of the honest mean, turned around (Xie et al., 2020)")]
internal sealed record InnerProduct([Key("the part", Above = 0)] double Factor = 0.1) : Attack
{
    /// <inheritdoc/>
    protected override double Lie(Sight sight) => -Factor * sight.Mean;
}
