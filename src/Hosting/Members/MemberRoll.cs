using Gossip.Core;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Hosting.Members;

/// <summary>
/// Says whose rows a job's model lacks. A goal that a sum over rows shows needs no such check. But a run that ends by its time, a count or
/// an estimate has only the rows on which its nodes train, and a node may be away although its process takes part in the sums.
/// </summary>
/// <param name="quorum">The members of the round.</param>
/// <param name="ends">Whether the run has a result. One without measures whoever is there.</param>
internal sealed class MemberRoll(Quorum quorum, bool ends)
{
    /// <summary>Whether nobody is away in the epoch of a report, and it lacks exactly the nodes that a result would name.</summary>
    public bool Suits(ProcessReport report) =>
        !ends
        || report.Lacking is not { } lacking
        || (report.Away.Count + quorum.Awaited.Count == 0 && lacking.SequenceEqual(Named(report)));

    /// <summary>A number that is equal at all members if they know of the same exclusions.</summary>
    public double HashOf(ProcessReport report) =>
        ends ? Named(report).Aggregate(0UL, (hash, node) => CounterStream.Mix(hash + CounterStream.Golden + (ulong)node)) >> 12 : 0;

    /// <summary>Agrees with the other members on the nodes whose rows the result lacks.</summary>
    /// <param name="round">The members' sums.</param>
    /// <param name="report">The own nodes at the last pulse.</param>
    /// <param name="averaged">The own nodes whose models are in the result.</param>
    /// <param name="isHalted">Whether an order or a budget ends the run, which cannot wait for the register.</param>
    public async Task<int[]> Agree(SumRound round, ProcessReport report, ProcessReport averaged, bool isHalted)
    {
        int[] named = Named(report);
        IEnumerable<int> unpulled = averaged.HasLostPull ? averaged.Away.Keys : [];
        int[] own = averaged is { Lacking: { } untrained, Nodes.IsEmpty: false } ? [.. untrained.Union(unpulled)] : named;
        int[] lacking = [.. (await round.Union(own)).Union(named).Order()];
        bool isExact = own.SequenceEqual(named) && lacking.SequenceEqual(named);
        Invariants.Assert(isExact || isHalted, "a result names exactly the nodes whose rows it lacks");
        return lacking;
    }

    /// <summary>The nodes that are given up or excluded.</summary>
    public int[] Named(ProcessReport report) => [.. quorum.GivenUp.Union(report.Excluded.Where(node => node < quorum.All)).Order()];
}
