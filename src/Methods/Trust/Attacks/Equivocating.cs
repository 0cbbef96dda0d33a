using Gossip.Core;

namespace Gossip.Methods.Trust.Attacks;

/// <summary>±value in each coordinate, with signs that differ from receiver to receiver.</summary>
[Choice("equivocating", "pulls each neighbour in another direction")]
internal sealed record Equivocating([Key("the size of each coordinate")] double Value = 10) : Attack
{
    /// <inheritdoc/>
    protected override double Lie(Sight sight) => new CounterStream(0, RandomStreamId.Message, sight.Receiver).Uniform(sight.Coordinate) < 0.5 ? Value : -Value;
}
