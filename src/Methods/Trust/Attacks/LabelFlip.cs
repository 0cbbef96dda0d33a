using Gossip.Core;

namespace Gossip.Methods.Trust.Attacks;

/// <summary>A node that follows the protocol with wrong data.</summary>
[Choice("label-flip", "learns from turned labels")]
internal sealed record LabelFlip : Attack
{
    /// <inheritdoc/>
    public override bool FlipsLabels => true;
}
