using Gossip.Experiments.Running;
using Gossip.Nodes;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Processes;

/// <summary>The rows that nodes had at the end, collected from their processes.</summary>
internal static class FinalRows
{
    /// <summary>The state of the nodes that answered, and which these are.</summary>
    public static (NodeStates State, int[] Nodes)? Of(GossipSetup setup, IReadOnlyList<ProcessReport> reports)
    {
        NodeReport[] nodes = [.. reports.SelectMany(r => r.Nodes).DistinctBy(n => n.Node).OrderBy(n => n.Node)];
        if (nodes.Length == 0) return null;
        NodeStates state = NodeStates.Of(setup.Definition.Method, [.. nodes.Select(n => setup.Problem.Objectives[n.Node])], nodes);
        return (state, [.. nodes.Select(n => n.Node)]);
    }
}
