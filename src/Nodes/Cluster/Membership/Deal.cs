using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Churn;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>The nodes of one member of a pool.</summary>
/// <param name="Name">The member's name.</param>
/// <param name="Nodes">Its nodes, in order; none for a spare.</param>
/// <param name="Incarnation">The version of the deal that gave them.</param>
internal sealed record Assignment(string Name, ImmutableArray<int> Nodes, [property: JsonPropertyName("Life")] uint Incarnation)
{
    public static Assignment None { get; } = new("", [], 0);

    /// <inheritdoc cref="Claim.Machine"/>
    public string Machine { get; init; } = "";

    public bool Equals(Assignment? other) => Incarnation == other?.Incarnation && Nodes.SequenceEqual(other.Nodes);

    public override int GetHashCode() => (int)Incarnation;
}

/// <summary>What a member of a pool tells the dealer of itself.</summary>
/// <param name="Most">The most nodes that it can hold.</param>
internal sealed record Claim(int Most)
{
    /// <inheritdoc cref="SpeedMeter.Speed"/>
    public double? Speed { get; init; }

    /// <summary>The time of the run up to which it has a model.</summary>
    public double Progress { get; init; }

    /// <summary>The nodes that it had last. It gets them again if they are free.</summary>
    public ImmutableArray<int> Held { get; init; } = [];

    /// <summary>The nodes that it has loaded as a spare.</summary>
    public ImmutableArray<int> Loaded { get; init; } = [];

    /// <summary>What tells its machine from others, also after a new start.</summary>
    public string Machine { get; init; } = "";

    /// <inheritdoc cref="WorkWatch.Running"/>
    public IReadOnlyList<Underway> Running { get; init; } = [];

    /// <inheritdoc cref="WorkWatch.Usual"/>
    public IReadOnlyDictionary<string, double> Usual { get; init; } = ImmutableDictionary<string, double>.Empty;

    public bool HasResult { get; init; }

    /// <summary>The last change that it has trained through; null for none.</summary>
    public SeenChange? Change { get; init; }

    /// <summary>Whether its folder has the files of the result.</summary>
    public bool HasStored { get; init; }
}

/// <summary>A change, with the latest <see cref="Assignment.Incarnation"/> that it has dealt. Several members report it.</summary>
internal sealed record SeenChange([property: JsonPropertyName("Life")] uint Incarnation, PoolChange Change);

/// <summary>The nodes that a spare is to load, and the seconds of probation that its machine has earned.</summary>
internal sealed record Offer(ImmutableArray<int> Nodes, double Probation)
{
    public bool Equals(Offer? other) => Probation == other?.Probation && Nodes.SequenceEqual(other.Nodes);

    public override int GetHashCode() => Nodes.Length;
}

/// <summary>
/// Who has which nodes in a pool. Of two deals the later holds, so they merge in any order and need no majority.
/// </summary>
/// <param name="Version">Grows with each change.</param>
/// <param name="Dealer">The incarnation that has written it.</param>
/// <param name="Assignments">The assignment of each member, by the id of its incarnation.</param>
internal sealed record Deal(
    uint Version,
    long Dealer,
    [property: JsonPropertyName("Hands")] ImmutableSortedDictionary<long, Assignment> Assignments
)
{
    public static Deal None { get; } = new(0, 0, ImmutableSortedDictionary<long, Assignment>.Empty);

    /// <summary>What spares get when they are ready.</summary>
    public ImmutableSortedDictionary<long, Offer> Offers { get; init; } = ImmutableSortedDictionary<long, Offer>.Empty;

    /// <summary>The members whose work hangs, with the kind of that work.</summary>
    public ImmutableSortedDictionary<long, string> Hung { get; init; } = ImmutableSortedDictionary<long, string>.Empty;

    /// <summary>The speeds that the deal follows.</summary>
    public ImmutableSortedDictionary<long, Rating> Ratings { get; init; } = ImmutableSortedDictionary<long, Rating>.Empty;

    /// <summary>The members that have the result. While there is one, no node moves.</summary>
    public ImmutableArray<long> Finished { get; init; } = [];

    /// <summary>Whether some member has stored it, so that those who share its folder will find it there.</summary>
    public bool IsStored { get; init; }

    /// <summary>Whether all members have the result.</summary>
    public bool IsOver { get; init; }

    /// <summary>The latest changes, oldest first.</summary>
    public ImmutableList<PoolChange> Changes { get; init; } = [];

    /// <summary>The <see cref="SeenChange.Incarnation"/> of the last of them.</summary>
    public uint Recorded { get; init; }

    public bool IsLater(uint version, long dealer) => (Version, Dealer).CompareTo((version, dealer)) > 0;

    public double WeightOf(long member) => Ratings.GetValueOrDefault(member)?.Weight ?? 1;

    /// <summary>
    /// Shares nodes out among members, in proportion to their speeds as far as their room allows, and moves as few as that takes.
    /// </summary>
    /// <param name="nodes">The number of all nodes.</param>
    /// <param name="members">What each member claims, and the nodes that it has now; the oldest first.</param>
    /// <param name="evensOut">Whether nodes also move that have a member with room for them.</param>
    /// <returns>The nodes of each member. Some are left over if the members have too little room.</returns>
    public static int[][] Share(int nodes, IReadOnlyList<(Claim Claim, ImmutableArray<int> Nodes)> members, bool evensOut = true)
    {
        int[] counts = Counts(nodes, members, evensOut);
        List<int>[] assignments = [.. members.Select((member, k) => member.Nodes.Take(counts[k]).ToList())];
        SortedSet<int> free = [.. Enumerable.Range(0, nodes).Except(assignments.SelectMany(assignment => assignment))];
        for (int k = 0; k < assignments.Length; k++)
            Fill(k, members[k].Claim.Held.Where(free.Contains));
        for (int k = 0; k < assignments.Length; k++)
            Fill(k, free);
        return Array.ConvertAll(assignments, assignment => assignment.Order().ToArray());

        void Fill(int k, IEnumerable<int> offered)
        {
            int[] taken = [.. offered.Take(counts[k] - assignments[k].Count)];
            assignments[k].AddRange(taken);
            free.ExceptWith(taken);
        }
    }

    /// <summary>Among equal members, one whose assignment changes anyway gives or takes first, since each change restarts a host.</summary>
    private static int[] Counts(int nodes, IReadOnlyList<(Claim Claim, ImmutableArray<int> Nodes)> members, bool evensOut)
    {
        int[] all = [.. Enumerable.Range(0, members.Count)];
        int[] counts = [.. members.Select(member => Math.Min(member.Nodes.Length, member.Claim.Most))];
        while (counts.Sum() < nodes && Taker() is { } taker)
            counts[taker]++;
        if (!evensOut)
            return counts;
        while (Taker() is { } taker && Giver() is var giver && Load(taker, 1) < Load(giver, 0))
            Move(giver, taker);
        // A spare's model would never meet the others.
        int[] holders = [.. all.Where(k => counts[k] > 0)];
        int furthest = all.MaxBy(k => members[k].Claim.Most > 0 ? members[k].Claim.Progress : 0);
        bool isSpare = members[furthest].Nodes.IsEmpty;
        if (isSpare && holders is [_, ..] && holders.All(k => members[k].Claim.Progress < members[furthest].Claim.Progress))
            Move(Giver(), furthest);
        return counts;

        double Load(int k, int more) => (counts[k] + more) / (members[k].Claim.Speed ?? 1);

        bool Stays(int k) => counts[k] > 0 && counts[k] == members[k].Nodes.Length;

        int? Taker() => all.Where(k => counts[k] < members[k].Claim.Most).Cast<int?>().MinBy(k => (Load(k!.Value, 1), Stays(k.Value), -k));

        int Giver() => all.MaxBy(k => (Load(k, 0), !Stays(k), k));

        void Move(int from, int to)
        {
            counts[from]--;
            counts[to]++;
        }
    }
}
