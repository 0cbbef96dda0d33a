using Gossip.Experiments;
using Gossip.Runs.Inputs;
using Gossip.Topology;

namespace Gossip.Runs.Families.InCluster;

/// <summary>What an experiment says of its members without any data.</summary>
internal static class NodeCount
{
    /// <summary>The graph of the members; null for clients of one server.</summary>
    public static Graph? GraphOf(Experiment experiment) => experiment.Graph.Specs.Count == 0 ? null : Networks.Graphs(experiment)[0].Graph;

    /// <summary>The number of nodes or clients; null where only the data tell it.</summary>
    public static int? Of(Experiment experiment) => GraphOf(experiment)?.Nodes ?? experiment.Clients.Count;
}
