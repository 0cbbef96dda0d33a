namespace Gossip.Nodes.Engines.Online;

/// <summary>When neighbours average their hidden iterates, and what they step along.</summary>
internal enum NetworkMixing
{
    /// <summary>Average, then step along one's own gradient: decentralised gradient descent.</summary>
    CombineThenAdapt,

    /// <summary>Step along one's own gradient, then average.</summary>
    AdaptThenCombine,

    /// <summary>Step along the tracked gradient, y_i ← Σ_j W_ij y_j + g_i − g_i', then average: the nodes' differences cancel. Two vectors a round.</summary>
    Tracked,
}
