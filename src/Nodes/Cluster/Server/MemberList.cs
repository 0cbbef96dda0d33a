using System.Collections.Immutable;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>Who is in the cluster, as one process sees it, the oldest member first. All processes agree on the order.</summary>
/// <param name="Members">The members that have clients.</param>
internal sealed record MemberList(ImmutableArray<MemberEntry> Members)
{
    /// <summary>Nobody.</summary>
    public static MemberList Empty { get; } = new([]);

    /// <summary>Clients that count as absent although they are there.</summary>
    public IReadOnlyList<int> Excluded { get; init; } = [];

    /// <summary>Clients that are missing, and for which the server waits.</summary>
    public IReadOnlyList<int> Awaited { get; init; } = [];

    /// <summary>Who ought to hold the server: the oldest member that lives and stays, without an excluded client if possible; null where there is none.</summary>
    public MemberEntry? Holder => Members.OrderBy(m => m.Clients.Any(Excluded.Contains)).FirstOrDefault(m => m is { IsReachable: true, IsLeaving: false });

    /// <summary>Whether most members can be reached from here, and with them more than half of so many clients; without them nobody may hold the server.</summary>
    public bool HasMajority(int clients) =>
        2 * Members.Count(m => m.IsReachable) > Members.Length && 2 * Members.Where(m => m.IsReachable).Sum(m => m.Clients.Length) > clients;

    /// <summary>
    /// How many must promise before a process holds the server: so many that they meet every set of a holder and the two
    /// that keep its state for it.
    /// </summary>
    public int Quorum => Math.Max(Members.Length / 2 + 1, Members.Length - 2);
}
