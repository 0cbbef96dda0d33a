using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Methods.Linear;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>Where a node's model comes from. Nodes that have begun an era together have the same lineage.</summary>
/// <param name="Name">A hash of that era, which is exact in float32.</param>
/// <param name="Weight">
/// The seconds for which the model has been in a cluster, each times the number of the nodes that took part. A new era inherits it.
/// So it grows fastest in the largest part of a split cluster, and does not grow while a machine is suspended.
/// Each part of a pool has all nodes, so there it counts units of time in the place of seconds.
/// </param>
internal sealed record Lineage(int Name, double Weight)
{
    /// <summary>The name of all models that come from checkpoints.</summary>
    public const int OfCheckpoints = 0;

    /// <summary>The <see cref="MembershipView.Objective"/> for which the node's rows can be kept; null where they cannot.</summary>
    public ulong? Objective { get; init; }

    /// <summary>The shares of the nodes that were away.</summary>
    public IReadOnlyDictionary<int, KeptShare> Kept { get; init; } = ImmutableDictionary<int, KeptShare>.Empty;

    /// <summary>Whether a node is still away without which the method has started anew.</summary>
    public bool HasLostPull => Kept.Values.Any(share => share.IsLost);

    public static int NameOf(MembershipView epoch, ulong era) => 1 + (int)(CounterStream.Mix(epoch.Id + era) >> 45);
}

/// <summary>The share of a node that is away. Of nodes that were lost together, only the sum is known, and each has an equal part of it.</summary>
/// <param name="Loss">The name of the era that found it.</param>
/// <param name="Time">The logical time of the loss.</param>
/// <param name="Share">The vector.</param>
internal sealed record KeptShare(int Loss, double Time, double[] Share)
{
    public bool IsLost => Loss < 0;

    /// <summary>The share of a node without which the method has started anew. The others' shares add up to zero, so it is zero.</summary>
    public static KeptShare Lost(int node, double time, int dimension) => new(-1 - node, time, new double[dimension]);
}

/// <summary>Where a member has its share from.</summary>
internal enum ShareSource
{
    /// <summary>It has none that suits the era's objective.</summary>
    None,

    Rows,

    Checkpoint,
}

/// <summary>What one member brings to an era.</summary>
/// <param name="HasLearned">Whether it has a trained model.</param>
/// <param name="Name">The name of its <see cref="Lineage"/>.</param>
/// <param name="Weight">The weight of its <see cref="Lineage"/>.</param>
internal sealed record CensusEntry(bool HasLearned, int Name, double Weight)
{
    /// <summary>The numbers of an entry, without its <see cref="Stage"/>.</summary>
    public const int Length = 10;

    public ShareSource Share { get; init; }

    /// <summary>The logical time of a share from a checkpoint.</summary>
    public double SavedAt { get; init; }

    /// <inheritdoc cref="GrowthWatch.Peak"/>
    public double Peak { get; init; }

    /// <inheritdoc cref="DriftWatch.Radius"/>
    public double Radius { get; init; }

    /// <inheritdoc cref="DriftWatch.HasDrifted"/>
    public bool HasDrifted { get; init; }

    /// <inheritdoc cref="DriftWatch.UsualAbsence"/>
    public double UsualAbsence { get; init; }

    /// <inheritdoc cref="LiveNode.TimeWithAll"/>
    public double TimeWithAll { get; init; }

    /// <summary>The <see cref="LiveStages.Entry"/>, where the constants are measured; else empty.</summary>
    public double[] Stage { get; init; } = [];

    public static CensusEntry Of(double[] numbers) =>
        new(HasLearned: numbers[0] > 0.5, Name: (int)Math.Round(numbers[1]), Weight: numbers[2])
        {
            Share = (ShareSource)Math.Round(numbers[3]),
            SavedAt = numbers[4],
            Peak = numbers[5],
            Radius = numbers[6],
            HasDrifted = numbers[7] > 0.5,
            TimeWithAll = numbers[8],
            UsualAbsence = numbers[9],
            Stage = numbers[Length..],
        };

    /// <summary>The numbers of an entry for a method.</summary>
    public static int LengthFor(LinearMethod method) => Length + (method.Adaptation is null ? 0 : LiveStages.Numbers);

    /// <summary>The entry at its node's place in a vector for all nodes. A sum of these vectors has all entries.</summary>
    public double[] Placed(int node, int nodes)
    {
        double[] own =
        [
            HasLearned ? 1 : 0,
            Name,
            Weight,
            (int)Share,
            SavedAt,
            Peak,
            Radius,
            HasDrifted ? 1 : 0,
            TimeWithAll,
            UsualAbsence,
            .. Stage,
        ];
        double[] all = new double[own.Length * nodes];
        // A vector that is not finite would count as none, and a float32 must be able to hold the sum.
        for (int k = 0; k < own.Length; k++)
            all[own.Length * node + k] = Math.Abs(own[k]) < 1e30 ? own[k] : 0;
        return all;
    }
}

/// <summary>
/// What the members of an era bring, and whose model goes on. It follows every change of members or rates, and has numbers of every node.
/// Parts of a cluster may have gone on apart, and the one with the heaviest <see cref="Lineage"/> gives the model: it has trained on,
/// with the most nodes.
/// </summary>
internal sealed class Census
{
    /// <summary>Parts notice their split, and nodes write their checkpoints, up to about so many seconds apart.</summary>
    public const double Skew = 5;

    private readonly CensusEntry[] _entries;

    /// <summary>Reads the mean of what all members have given by <see cref="CensusEntry.Placed"/>.</summary>
    public Census(MembershipView epoch, TreeMean mean)
    {
        int nodes = epoch.Incarnations.Length;
        int length = CensusEntry.LengthFor(epoch.Kernel.Method);
        if (mean.Mean.IsEmpty)
        {
            // At the start of a run, nobody brings anything.
            _entries = [];
            Current = [];
            return;
        }
        double[] totals = new double[length * nodes];
        for (int k = 0; k < Math.Min(totals.Length, mean.Mean.Length); k++)
            totals[k] = mean.Mean[k] * mean.Vectors;
        _entries = [.. totals.Chunk(length).Select(CensusEntry.Of)];

        IEnumerable<int> trained = epoch.Members.Where(node => _entries[node].HasLearned);
        int[] best = [.. trained.GroupBy(node => _entries[node].Name).MaxBy(RankOf)?.AsEnumerable() ?? []];
        Weight = best.Select(node => _entries[node].Weight).DefaultIfEmpty().Max();
        Name = best.Select(node => _entries[node].Name).FirstOrDefault();
        Current = [.. best.Where(node => Name != Lineage.OfCheckpoints || _entries[node].Weight >= Weight - Skew * nodes)];
    }

    /// <summary>The members whose model goes on; none where nobody has learned.</summary>
    public ImmutableHashSet<int> Current { get; }

    /// <summary>The name of their lineage.</summary>
    public int Name { get; }

    /// <summary>The weight of their lineage.</summary>
    public double Weight { get; }

    /// <summary>Whether all of them have rows for the era's objective.</summary>
    public bool HasRows => !Current.IsEmpty && Current.All(node => _entries[node].Share == ShareSource.Rows);

    /// <summary>Whether the pull of absent nodes has carried their model away.</summary>
    public bool HasDrifted => Current.Any(node => _entries[node].HasDrifted);

    /// <summary>The mean of their <see cref="DriftWatch.Radius"/>.</summary>
    public double Radius => Current.Select(node => _entries[node].Radius).DefaultIfEmpty().Average();

    /// <summary>The entry of a node, where somebody has learned.</summary>
    public CensusEntry this[int node] => _entries[node];

    /// <summary>The largest of a number among the members whose model goes on; 0 where there are none.</summary>
    public double Largest(Func<CensusEntry, double> number) => Current.Select(node => number(_entries[node])).DefaultIfEmpty().Max();

    /// <summary>
    /// Between weights that differ only by the skew, the number of the nodes decides. Running nodes are newer than checkpoints.
    /// </summary>
    private double RankOf(IGrouping<int, int> part) =>
        part.Max(node => _entries[node].Weight) + (part.Key == Lineage.OfCheckpoints ? 0 : Skew * part.Count());
}
