using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>
/// One-peer EquiDyn with weights η(n − 1)/n; <c>directed</c>, each node hears the one that is u places on. The paper draws for ever. Here a cycle of
/// <c>rounds</c> is drawn from the seed, 4⌈log₂ n⌉ by default, and more if these do not connect the nodes.
/// </summary>
[Choice("equidyn", "each round pairs the nodes by a random shift; its rate does not depend on n (Song et al., 2022)")]
internal sealed class EquiDyn : RoundGenerator
{
    public override IReadOnlyList<string> Examples => ["equidyn:16", "equidyn:64"];

    public override MixingRounds Rounds(GraphArguments given)
    {
        bool isDirected = given.Flag("directed");
        int n = given.Size(2, Examples[0]);
        double weight = given.Number("eta", 1, usual: 0.5) * (n - 1) / n;
        int count = given.Whole("rounds", 1, MostRounds, usual: 4 * Doublings(n));
        GraphFile.RequireRoom((long)n * count, given.Place);
        Draws draws = new CounterStream(given.Seed, RandomStreamId.Graph).From();
        List<Share[]> rounds = [];
        for (UnionFind parts = new(n); rounds.Count < count || parts.Sets > 1;)
        {
            int shift = 1 + draws.Below(n - 1);
            rounds.Add([.. isDirected ? Shift(n, shift, weight) : Pairs(n, shift, draws.Below(n), weight)]);
            foreach (Share share in rounds[^1]) parts.Unite(share.From, share.To);
        }
        return new(n, rounds, given.Place);
    }

    /// <summary>From a start on, each node meets the one that is so many places on, if both are free.</summary>
    public static IEnumerable<Share> Pairs(int n, int shift, int start, double weight)
    {
        bool[] isTaken = new bool[n];
        for (int k = 0; k < n; k++)
        {
            int i = (start + k) % n, j = (i + shift) % n;
            if (isTaken[i] || isTaken[j]) continue;
            isTaken[i] = isTaken[j] = true;
            foreach (Share share in Share.Both(i, j, weight)) yield return share;
        }
    }
}
