namespace Gossip.Papers.AdAdaGrad;

/// <summary>Which part of the noise of a gradient makes batches grow.</summary>
internal enum BatchTest
{
    /// <summary>All of it.</summary>
    Norm,

    /// <summary>That along the gradient.</summary>
    Inner,

    /// <summary>That across it.</summary>
    Orthogonal,

    /// <summary>The larger of these two.</summary>
    Augmented,
}
