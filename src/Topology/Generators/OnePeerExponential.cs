using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>⌈log₂ n⌉ directed rounds W_t = (I + P^(2^t))/2, where P is the cyclic shift.</summary>
[Choice("one-peer-exponential", "in round t, node i averages with what i + 2^t sends; exact if n is a power of 2 (Ying et al., 2021)")]
internal sealed class OnePeerExponential : RoundGenerator
{
    public override IReadOnlyList<string> Examples => ["one-peer-exponential:16", "one-peer-exponential:64"];

    public override MixingRounds Rounds(GraphArguments given)
    {
        int n = given.Size(2, Examples[0]);
        return new(n, Enumerable.Range(0, Doublings(n)).Select(t => Shift(n, 1 << t, 0.5)), given.Place);
    }
}
