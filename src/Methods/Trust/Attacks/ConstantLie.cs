using Gossip.Core;

namespace Gossip.Methods.Trust.Attacks;

/// <summary>An update of equal numbers, or the receiver's own message plus these.</summary>
[Choice("constant", "the same number in every coordinate")]
internal sealed record ConstantLie([Key("the number")] double Value = 10) : Attack
{
    /// <inheritdoc/>
    protected override double Lie(Sight sight) => Value;
}
