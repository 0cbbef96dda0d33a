using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The k-peer hyper-cuboid. With n = f₁…f_r in as few factors up to k + 1 as possible, nodes are numbers of mixed radix, and round t averages over digit t.</summary>
[Choice("cuboid", "groups of up to k + 1 nodes average; exact if n has no larger prime factor (Takezawa et al., 2023)")]
internal sealed class Cuboid : RoundGenerator
{
    public override IReadOnlyList<string> Examples => ["cuboid:16,k=3", "cuboid:64,k=3"];

    public override MixingRounds Rounds(GraphArguments given)
    {
        int n = given.Size(2, Examples[0]), k = Peers(given, n);
        return Factors(n, k + 1) is null ? throw given.WrongSize($"a size without prime factors above k + 1 = {k + 1}, or base:{n},k={k}, which takes any size") : new(n, Of(0, n, k + 1), given.Place);
    }

    /// <summary>The parameter k, the most neighbours in a round.</summary>
    public static int Peers(GraphArguments given, int n)
    {
        int k = Math.Min(n - 1, given.Whole("k", 1, int.MaxValue, usual: 1));
        Capacity.Require((long)n * k, GraphFile.NumbersEach * Doublings(n), given.Place);
        return k;
    }

    /// <summary>The rounds of so many consecutive nodes, in groups of at most <paramref name="most"/>.</summary>
    public static List<List<Share>> Of(int first, int count, int most)
    {
        List<List<Share>> rounds = [];
        int stride = 1;
        foreach (int factor in Factors(count, most)!)
        {
            List<Share> round = [];
            for (int place = 0; place < count; place++)
                for (int digit = place / stride % factor, step = 1; digit + step < factor; step++) round.AddRange(Share.Both(first + place, first + place + step * stride, 1.0 / factor));
            rounds.Add(round);
            stride *= factor;
        }
        return rounds;
    }

    /// <summary>The fewest factors up to <paramref name="most"/> with product n, ascending; null if n has a larger prime factor.</summary>
    public static int[]? Factors(int n, int most)
    {
        if (n == 1) return [];
        int[]? best = null;
        // descending, so that each set of factors is met once
        for (int f = Math.Min(n, most); f > 1; f--)
            if (n % f == 0 && Factors(n / f, f) is { } rest && (best is null || rest.Length + 1 < best.Length)) best = [.. rest, f];
        return best;
    }
}
