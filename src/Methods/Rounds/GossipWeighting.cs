using Gossip.Topology;

namespace Gossip.Methods.Rounds;

/// <summary>From rated graphs to the weights of gossip steps.</summary>
internal static class GossipWeighting
{
    /// <summary>The same graphs in the same turns, with weights in the place of rates.</summary>
    public static TimeVaryingGraph Of(GossipWeights kind, TimeVaryingGraph rated)
    {
        Dictionary<RatedGraph, RatedGraph> weights = rated.Graphs.Distinct().ToDictionary(graph => graph, graph => kind switch
        {
            GossipWeights.Metropolis => MixingWeights.AsRates(graph.Graph),
            _ => graph.Scale(1 / LaplacianRange.Of(graph).Greatest),
        });
        return new(rated.Graphs.Select(graph => weights[graph]), rated.Every);
    }
}
