using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>
/// The Base-(k+1) graph (Takezawa, Sato, Bao, Niwa and Yamada, NeurIPS 2023). With n = st, and t the largest divisor without primes above k + 1, it runs t simple
/// graphs on s nodes each, and then cuboids across them. It is the simple graph of all nodes if that has fewer rounds, or with <c>simple</c>.
/// </summary>
[Choice("base", "Base-(k+1): exact for every n, with k neighbours at most in a round (Takezawa et al., 2023)")]
internal sealed class BaseGraph : RoundGenerator
{
    public override IReadOnlyList<string> Examples => ["base:16,k=1", "base:64,k=1"];

    public override MixingRounds Rounds(GraphArguments given)
    {
        bool isSimple = given.Flag("simple");
        int n = given.Size(2, Examples[0]), b = Cuboid.Peers(given, n) + 1, s = n;
        for (int p = 2; p <= b; p++)
            while (s % p == 0) s /= p;
        List<List<Share>> simple = Simple(0, n, b), both = [];
        for (int first = 0; first < n; first += s) Put(both, 0, Simple(first, s, b));
        both.AddRange(Cuboid.Of(0, n / s, b).Select(round => round.SelectMany(share => Enumerable.Range(0, s).Select(i => new Share(share.From * s + i, share.To * s + i, share.Weight))).ToList()));
        return new(n, isSimple || simple.Count < both.Count ? simple : both, given.Place);
    }

    /// <summary>
    /// The digits of the count in base b cut the nodes into parts, each of some blocks of a power of b. Each part averages. Then the parts take turns: each trades with
    /// all nodes behind it, so that its blocks have the mean of all, and the blocks average.
    /// </summary>
    private static List<List<Share>> Simple(int first, int count, int b)
    {
        if (Cuboid.Factors(count, b) is not null) return Cuboid.Of(first, count, b);
        List<List<Share>> rounds = [];
        for (int rest = count, turn = -1; rest > 0; turn++)
        {
            int block = 1;
            while (block <= rest / b) block *= b;
            int blocks = rest / block, size = blocks * block, behind = rest - size;
            List<List<Share>> within = Cuboid.Of(first, size, b);
            if (turn < 0) turn = within.Count;
            Put(rounds, 0, within);
            for (int begin = first; begin < first + size && behind > 0; begin += block)
            {
                List<Share> trade = [];
                for (int k = 0; k < behind; k++) trade.AddRange(Share.Both(first + size + k, begin + k, (double)size / rest / blocks));
                // nodes without a partner average in groups, which changes no mean
                for (int idle = behind; idle < block; idle += b) trade.AddRange(Cuboid.Of(begin + idle, Math.Min(b, block - idle), b).SelectMany(round => round));
                Put(rounds, turn, [trade, .. Cuboid.Of(begin, block, b)]);
            }
            (first, rest) = (first + size, behind);
        }
        return rounds;
    }

    /// <summary>Lets some rounds run at the same time as those from a given one on.</summary>
    private static void Put(List<List<Share>> rounds, int from, List<List<Share>> more)
    {
        while (rounds.Count < from + more.Count) rounds.Add([]);
        for (int k = 0; k < more.Count; k++) rounds[from + k].AddRange(more[k]);
    }
}
