namespace Gossip.Methods.Online;

/// <summary>What learners on a graph share.</summary>
public enum Sharing
{
    /// <summary>What they have come to after their own round.</summary>
    AdaptThenCombine,

    /// <summary>The same, and what they know of all nodes' gradients.</summary>
    GradientTracking,

    /// <summary>What they had come to before their own round.</summary>
    CombineThenAdapt,
}
