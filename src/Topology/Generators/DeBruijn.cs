using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>One directed matrix W with Wᵗ = J. Its cycle is t equal rounds.</summary>
[Choice("de-bruijn", "p^t nodes; node i averages what nodes pi to pi + p - 1 send; exact after t rounds")]
internal sealed class DeBruijn : RoundGenerator
{
    public override IReadOnlyList<string> Examples => ["de-bruijn:2^4", "de-bruijn:2^6"];

    public override MixingRounds Rounds(GraphArguments given)
    {
        (int p, int t) = given.Power();
        int n = (int)Math.Round(Math.Pow(p, t));
        return new(n, Enumerable.Repeat(from i in Enumerable.Range(0, n) from s in Enumerable.Range(0, p) select new Share((int)(((long)p * i + s) % n), i, 1.0 / p), t), given.Place);
    }
}
