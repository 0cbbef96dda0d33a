namespace Gossip.Objectives.Likelihoods;

/// <summary>The size of a linear model.</summary>
/// <param name="Width">The parameters of one output. An intercept is the last of them.</param>
/// <param name="Outputs">The classes of softmax, or the targets; else 1.</param>
/// <param name="Classes">The number of classes; 0 for a regression.</param>
internal sealed record ModelShape(int Width, int Outputs, int Classes)
{
    /// <summary>Whether each output ends with an intercept.</summary>
    public bool HasIntercept { get; init; }

    /// <summary>Whether scores include a <see cref="RiskHistogram"/>.</summary>
    public bool HasHistogram { get; init; }

    /// <summary>Whether the meat of a sandwich sums over clusters of rows.</summary>
    public bool HasClusters { get; init; }

    /// <summary>How many numbers a user's objective measures beside its loss.</summary>
    public int Measures { get; init; }

    /// <summary>d.</summary>
    public int Dimension => Width * Outputs;
}
