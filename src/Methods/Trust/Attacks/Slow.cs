using Gossip.Core;

namespace Gossip.Methods.Trust.Attacks;

/// <summary>A node that holds rounds up, or sends stale updates.</summary>
[Choice("slow", "honest, but takes many times as long")]
internal sealed record Slow([Key("how many times as long", Above = 1, Most = 1e6)] double Factor = 10) : Attack
{
    /// <inheritdoc/>
    public override double Slowness => Factor;
}
