using Gossip.Experiments.Running;
using Gossip.Topology;

namespace Gossip.Experiments.Cluster.Node;

/// <summary>What an experiment says of its sites without any data.</summary>
internal static class SiteCount
{
    /// <summary>The graph of the sites; null for clients of one server.</summary>
    public static Graph? GraphOf(Experiment experiment) => experiment.Graph.Specs.Count == 0 ? null : Networks.Graphs(experiment)[0].Graph;

    /// <summary>The number of nodes or clients; null where only the data tell it.</summary>
    public static int? Of(Experiment experiment) => GraphOf(experiment)?.Nodes ?? experiment.Clients.Count;
}
