using Gossip.Core;

namespace Gossip.Methods.Trust.Attacks;

/// <summary>−k times the honest mean. Below k = (n − f)/f it only shortens the step of a plain mean.</summary>
[Choice("sign", "a multiple of the honest mean, turned around")]
internal sealed record SignFlip([Key("the multiple", Above = 0)] double Factor = 5) : Attack
{
    /// <inheritdoc/>
    protected override double Lie(Sight sight) => -Factor * sight.Mean;
}
