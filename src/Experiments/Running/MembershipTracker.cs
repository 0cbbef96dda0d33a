using Gossip.Experiments.Running;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Processes;

/// <summary>Says from reports who takes part: the nodes of the largest epoch, as the registers of its processes have them.</summary>
/// <param name="all">Nodes of the experiment.</param>
internal sealed class MembershipTracker(int all)
{
    /// <summary>Who takes part; null while no epoch has begun.</summary>
    public Count? Of(IReadOnlyList<ProcessReport> reports)
    {
        ProcessReport[] living = [.. reports.Where(r => r.Epoch != 0)];
        if (living.Length == 0) return null;
        ProcessReport[] epoch = [.. living.GroupBy(r => r.Epoch).OrderByDescending(g => g.Sum(r => r.Nodes.Length)).First()];
        NodeReport[] nodes = [.. epoch.SelectMany(r => r.Nodes).DistinctBy(n => n.Node).OrderBy(n => n.Node)];
        IReadOnlyList<int> members = [.. Enumerable.Range(0, all).Except(epoch[0].Lacking ?? []).Except(epoch[0].Away.Keys)];
        string paused = epoch.All(r => r.Paused.Length > 0) ? epoch[0].Paused : "";
        ClusterState state = new(members.Count, all, reports.Count, double.NaN, epoch.Max(r => r.Unit), epoch.Min(r => r.Margin), paused);
        return new(epoch[0].Epoch, nodes, members, state, nodes.Length == epoch[0].Members, [.. epoch[0].Away.Keys.Order()]);
    }

    /// <summary>Who takes part in an epoch.</summary>
    /// <param name="Epoch">The epoch.</param>
    /// <param name="Nodes">What has been heard of its nodes.</param>
    /// <param name="Members">All its nodes.</param>
    /// <param name="State">Where the cluster stands, but for errors.</param>
    /// <param name="IsWhole">Whether all have been heard of.</param>
    /// <param name="Away">The nodes that it has set aside.</param>
    internal sealed record Count(ulong Epoch, NodeReport[] Nodes, IReadOnlyList<int> Members, ClusterState State, bool IsWhole, int[] Away);
}
