using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The <see cref="Cuboid"/> with d sides of two nodes.</summary>
[Choice("one-peer-hypercube", "in round t, nodes average in pairs that differ in bit t; exact after d rounds")]
internal sealed class OnePeerHypercube : RoundGenerator
{
    public override IReadOnlyList<string> Examples => ["one-peer-hypercube:4", "one-peer-hypercube:6"];

    public override MixingRounds Rounds(GraphArguments given)
    {
        int n = 1 << Hypercube.Sides(given).Length;
        return new(n, Cuboid.Of(0, n, 2), given.Place);
    }
}
