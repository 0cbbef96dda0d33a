using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Topology.Spectra;

namespace Gossip.Topology;

/// <summary>
/// Rounds with given weights: doubly stochastic matrices W₁ … W_r, which may be directed. Gossip step t does x ← W_t x, with t modulo r.
/// Each is kept as Λ = I − W, which is exactly zero on constants.
/// </summary>
public sealed class MixingRounds
{
    /// <summary>Sums of weights may be off by so much, as those of 32 bits are.</summary>
    private const double Tolerance = 2e-6;

    private readonly Lazy<double> _left;

    /// <summary>Rounds of messages. Equal messages add up. A node keeps what it does not take from others; its share from itself is only checked.</summary>
    /// <param name="nodes">n.</param>
    /// <param name="rounds">The messages of each round.</param>
    /// <param name="place">Where they come from, for messages.</param>
    /// <param name="nameOf">What nodes are called in messages; their numbers by default.</param>
    /// <exception cref="InputException">a round is not doubly stochastic</exception>
    public MixingRounds(int nodes, IEnumerable<IEnumerable<Share>> rounds, string place = "rounds", Func<int, string>? nameOf = null)
    {
        Capacity.Require(nodes, GraphFile.NumbersEach, place);
        long count = 0;
        Nodes = nodes;
        Laplacians = [.. rounds.Select((shares, t) =>
        {
            List<Share> all = [];
            foreach (Share share in shares)
            {
                GraphFile.RequireRoom(++count, place);
                all.Add(share);
            }
            return Checked(all, (node, sum, way) => InputException.At(place,
                FormattableString.Invariant($"weights {way} node {nameOf?.Invoke(node) ?? $"{node}"} that sum to {sum:G7} in round {t + 1} (counted from 1)"), "a doubly stochastic matrix, whose rows and columns sum to 1"));
        })];
        _left = new(() => CycleProduct.Left(this));
    }

    private MixingRounds(int nodes, IEnumerable<Laplacian> rounds) => (Nodes, Laplacians, _left) = (nodes, [.. rounds], new(() => CycleProduct.Left(this)));

    /// <summary>Number of nodes n.</summary>
    public int Nodes { get; }

    /// <summary>Λ_t = I − W_t; row i has the nodes that i hears.</summary>
    public ImmutableArray<Laplacian> Laplacians { get; }

    /// <summary>r, the rounds of a cycle.</summary>
    public int Count => Laplacians.Length;

    /// <summary>‖W_r ⋯ W₁ − J‖₂, the most that one cycle leaves of a disagreement; 0 for exact consensus, up to 1e-9.</summary>
    public double Left => _left.Value;

    /// <summary>The most nodes that one node hears in a round.</summary>
    public int Degree => Laplacians.Max(round => Enumerable.Range(0, Nodes).Max(i => round.Columns(i).Length));

    /// <summary>Whether some W_t is not symmetric.</summary>
    public bool IsDirected => Enumerable.Range(0, Count).Any(t => !Shares(t).SequenceEqual(Sorted(Reversed(t))));

    /// <summary>The messages of a round, by receiver and then by sender.</summary>
    public IEnumerable<Share> Shares(int round) => Laplacians[round].Shares();

    /// <summary>The pairs of nodes with a message between them in a round, in one direction or both.</summary>
    public IEnumerable<Edge> Pairs(int round) => Shares(round).Select(share => Edge.Between(share.From, share.To)).Distinct();

    /// <summary>The cycle so many times.</summary>
    public MixingRounds Repeated(int times) => times == 1 ? this : new(Nodes, Enumerable.Repeat(Laplacians, times).SelectMany(cycle => cycle));

    /// <summary>The cycle and then its transpose, all messages the other way in reverse order. The product is symmetric.</summary>
    public MixingRounds ThereAndBack() => new(Nodes, [.. Laplacians, .. Enumerable.Range(0, Count).Reverse().Select(t => new Laplacian(Nodes, Sorted(Reversed(t))))]);

    /// <summary>A hash of all weights in their order.</summary>
    public byte[] Digest()
    {
        using IncrementalHash sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        for (int t = 0; t < Count; t++) sha.AppendData(MemoryMarshal.AsBytes<Share>([new(-1, -1, 0), .. Shares(t)]));
        return sha.GetHashAndReset();
    }

    /// <summary>The mean weight of each edge of the union over a cycle and both directions. A negative weight counts by its size, as rates have no sign.</summary>
    internal ImmutableArray<double> MeanRates(Graph union)
    {
        double[] rates = new double[union.Edges.Length];
        foreach (Share share in Enumerable.Range(0, Count).SelectMany(Shares)) rates[union.IndexOf(share.From, share.To)] += Math.Abs(share.Weight) / (2 * Count);
        return [.. rates];
    }

    private IEnumerable<Share> Reversed(int round) => Shares(round).Select(share => new Share(share.To, share.From, share.Weight));

    private Laplacian Checked(List<Share> shares, Func<int, double, string, InputException> wrong)
    {
        shares = Sorted(shares);
        Laplacian round = new(Nodes, shares.FindAll(share => share.From != share.To && share.Weight != 0));
        double[] given = new double[Nodes];
        foreach (Share share in shares)
        {
            if (share.From != share.To) given[share.From] += share.Weight;
            else if (share.Weight + round.Degrees[share.To] is var sum && !(Math.Abs(sum - 1) <= Tolerance)) throw wrong(share.To, sum, "to");
        }
        for (int i = 0; i < Nodes; i++)
            if (!(Math.Abs(given[i] - round.Degrees[i]) <= Tolerance)) throw wrong(i, 1 + given[i] - round.Degrees[i], "from");
        return round;
    }

    /// <summary>By receiver and sender, equal messages added.</summary>
    private static List<Share> Sorted(IEnumerable<Share> shares)
    {
        List<Share> sums = [];
        foreach (Share share in shares.OrderBy(share => (long)share.To << 32 | (uint)share.From))
        {
            if (sums is [.., var last] && (last.From, last.To) == (share.From, share.To)) sums[^1] = last with { Weight = last.Weight + share.Weight };
            else sums.Add(share);
        }
        return sums;
    }
}
