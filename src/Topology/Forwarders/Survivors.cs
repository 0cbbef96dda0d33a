using System.ComponentModel;

namespace Gossip.Topology;

/// <summary>The earlier name of <see cref="SurvivingSubgraph"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Survivors
{
    public static Graph Of(Graph graph, Func<int, bool> isPresent) => Gossip.Topology.SurvivingSubgraph.Of(graph, isPresent);
}
