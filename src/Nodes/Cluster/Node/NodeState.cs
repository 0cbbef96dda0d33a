namespace Gossip.Nodes.Cluster.Node;

/// <summary>Where a node stands in its era.</summary>
internal enum NodeState
{
    /// <summary>It has no epoch in which it takes part.</summary>
    Apart,

    /// <summary>The members take their census. The end of a stage needs none.</summary>
    Counting,

    /// <summary>The members agree on their rows, and on the rates of their edges.</summary>
    Starting,

    /// <summary>Its clocks tick.</summary>
    Ticking,

    /// <summary>Its clocks stand still until the members change, since going on without the absent nodes would spoil the model.</summary>
    Waiting,
}
