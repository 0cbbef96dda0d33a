using Gossip.Nodes.Cluster.Churn;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>What a member says of its pool.</summary>
/// <param name="Members">The members, with the nodes that they are dealt.</param>
/// <param name="Changes">The latest changes, oldest first.</param>
/// <param name="Seconds">The seconds of the run, with those of all changes; null before the member has trained.</param>
/// <param name="HasResult">Whether the member has the result.</param>
internal sealed record PoolReport(IReadOnlyList<PoolMember> Members, IReadOnlyList<PoolChange> Changes, double? Seconds, bool HasResult)
{
    /// <summary>The gradients a second that the member itself can take; null before it has measured that.</summary>
    public double? Speed { get; init; }

    /// <summary>The time of the run, if that has advanced with the present members; else null.</summary>
    public double? Time { get; init; }

    /// <summary>The nodes of a process that takes passes with them, as for <c>newton</c> and <c>lbfgs</c>. These have no reports.</summary>
    public static IEnumerable<int> FittingNodes(ProcessReport report) =>
        report is { Epoch: 0, Nodes.IsEmpty: true, Pool: { Time: not null } pool }
            ? pool.Members.Where(member => member.Name == report.Name).SelectMany(member => member.Nodes)
            : [];

    /// <summary>Whether a local round of the member takes far longer than usual.</summary>
    public bool HasLateRound { get; init; }

    /// <summary>The speeds that some processes tell, by their names.</summary>
    public static Dictionary<string, double> SpeedsIn(IEnumerable<ProcessReport> reports) =>
        reports
            .Where(report => report.Pool?.Speed is not null)
            .DistinctBy(report => report.Name)
            .ToDictionary(report => report.Name, report => report.Pool!.Speed!.Value);

    /// <summary>The newest of what some processes say; null outside a pool.</summary>
    public static PoolReport? Latest(IEnumerable<ProcessReport> reports) =>
        reports.Select(report => report.Pool).OfType<PoolReport>().MaxBy(pool => (pool.Seconds, pool.Changes.Count));
}

/// <summary>A member of a pool, and its nodes. A spare has none.</summary>
internal sealed record PoolMember(string Name, IReadOnlyList<int> Nodes);
