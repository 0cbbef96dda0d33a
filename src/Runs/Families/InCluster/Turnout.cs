using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.InCluster;

/// <summary>Who takes part in a run, by the reports of its processes.</summary>
/// <param name="Leader">A process of the largest epoch, or the one that holds the only server.</param>
/// <param name="Nodes">What has been heard of the nodes of that epoch, or of the server.</param>
/// <param name="Members">The nodes that take part, heard or not.</param>
internal sealed record Turnout(ProcessReport Leader, NodeReport[] Nodes, int[] Members)
{
    /// <summary>The nodes that are set aside. Their rows still count.</summary>
    public int[] Away => [.. Leader.Away.Keys.Order()];

    /// <summary>Null while no epoch has begun, or nobody holds the server.</summary>
    public static Turnout? Of(Setup setup, IReadOnlyList<ProcessReport> reports)
    {
        IEnumerable<int> all = Enumerable.Range(0, setup.Nodes);
        if (setup.Experiment is { Profile.HasServer: true, Graph.Specs.Count: 0 })
        {
            ProcessReport? holder = reports.Where(report => report.Server is not null).MaxBy(report => report.Server!.Term);
            NodeReport[] server = [.. holder?.Nodes.Where(node => node.Node == setup.Nodes) ?? []];
            return server is [] || all.Except(holder!.Server!.Absent).ToArray() is not [_, ..] clients
                ? null
                : new(holder, server, clients);
        }
        IEnumerable<IGrouping<ulong, ProcessReport>> epochs = reports.Where(report => report.Epoch != 0).GroupBy(report => report.Epoch);
        // A process that has stood still is in an earlier epoch.
        if (epochs.MaxBy(epoch => (epoch.Sum(report => report.Nodes.Length), epoch.Max(report => report.Epochs))) is not { } largest)
            return null;
        NodeReport[] nodes = [.. largest.SelectMany(report => report.Nodes).DistinctBy(node => node.Node).OrderBy(node => node.Node)];
        ProcessReport leader = largest.First();
        return nodes is [] ? null : new(leader, nodes, [.. all.Except(leader.Lacking ?? []).Except(leader.Away.Keys)]);
    }
}
