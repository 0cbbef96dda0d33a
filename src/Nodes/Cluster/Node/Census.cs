using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>The era in which a node's rows were last agreed on.</summary>
/// <param name="Name">A hash of that era, above 0. It is exact in float32.</param>
/// <param name="Units">The units of time for which they have been trained since the last restart.</param>
/// <param name="Objective">The <see cref="MembershipView.Objective"/> that the rows belong to.</param>
/// <param name="Kept">The shares of the nodes that were away.</param>
internal sealed record Lineage(int Name, double Units, ulong Objective, IReadOnlyDictionary<int, KeptShare> Kept)
{
    public static int NameOf(MembershipView epoch, ulong era) => 1 + (int)(CounterStream.Mix(epoch.Id + era) >> 45);
}

/// <summary>The share of a node that is away. Of nodes that were lost together, only the sum is known, and each has an equal part of it.</summary>
/// <param name="Loss">The name of the era that found it.</param>
/// <param name="Share">The vector.</param>
internal sealed record KeptShare(int Loss, double[] Share);

/// <summary>Which members of an era bring rows, and whose are the latest. It is the first mean of every era.</summary>
internal sealed class Census
{
    /// <summary>The numbers of each node.</summary>
    private const int Each = 3;

    private readonly (int Name, double Units, double Peak)[] _lineages;

    /// <summary>Reads the mean of what all members have given by <see cref="EntryOf"/>.</summary>
    public Census(MembershipView epoch, TreeMean mean)
    {
        double[] totals = [.. mean.Mean.ToArray().Select(number => number * mean.Vectors)];
        _lineages =
        [
            .. totals.Chunk(Each).Where(entry => entry.Length == Each).Select(entry => ((int)Math.Round(entry[0]), entry[1], entry[2])),
        ];
        // Parts of a cluster may have gone on apart. The rows count whose nodes have trained the most in all.
        IEnumerable<IEnumerable<int>> parts = epoch.Members.Where(HasRows).GroupBy(node => _lineages[node].Name);
        Current = [.. parts.MaxBy(part => part.Sum(node => _lineages[node].Units)) ?? []];
        Units = Current.Select(node => _lineages[node].Units).DefaultIfEmpty().Max();
        Peak = Current.Select(node => _lineages[node].Peak).DefaultIfEmpty().Max();
    }

    /// <summary>The members whose rows go on; none where the method must start anew.</summary>
    public ImmutableHashSet<int> Current { get; }

    /// <summary>The units of time for which these rows have been trained.</summary>
    public double Units { get; }

    /// <summary>The largest <see cref="GrowthWatch.Peak"/> of their nodes.</summary>
    public double Peak { get; }

    /// <summary>How many numbers an entry has, among so many nodes.</summary>
    public static int Length(int nodes) => Each * nodes;

    /// <summary>What a node gives; empty where it has no rows for the epoch's objective.</summary>
    public static double[] EntryOf(int node, MembershipView epoch, Lineage? lineage, double peak)
    {
        if (lineage?.Objective != epoch.Objective)
            return [];
        double[] entry = new double[Length(epoch.Incarnations.Length)];
        ((double[])[lineage.Name, lineage.Units, peak]).CopyTo(entry, Each * node);
        return entry;
    }

    /// <summary>Whether a member has rows, be they the latest or not.</summary>
    public bool HasRows(int node) => _lineages.ElementAtOrDefault(node).Name > 0;
}
