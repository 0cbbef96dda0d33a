using Gossip.Core;

namespace Gossip.Methods.Trust.Attacks;

/// <summary>A node that takes and never gives.</summary>
[Choice("silent", "contributes nothing: an update of zeros, or the receiver's own message")]
internal sealed record Silent : Attack
{
    /// <inheritdoc/>
    protected override double Lie(Sight sight) => 0;
}
