namespace Gossip.Methods.Online;

/// <summary>Optimistic gradient descent with a step size for each coordinate, on a box that grows; see <see cref="GrowingLearner"/>.</summary>
internal sealed record GrowingMethod : OnlineMethod
{
    /// <summary>What is expected of the next gradient. The bound needs hints no larger than past gradients, as the built-in ones are.</summary>
    public Optimism Optimism { get; init; } = Optimism.LastGradient;

    /// <summary>The first radius of each coordinate, above 0; null takes 1. For a linear model, 1/max|feature| suits.</summary>
    public IReadOnlyList<double>? FirstRadii { get; init; }

    /// <summary>The centre of the box, which is also the usual start; empty for the origin.</summary>
    internal double[] Centre { get; init; } = [];

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The domain is not all space, or the radii do not fit.</exception>
    public override GrowingLearner Start(int dimension, ReadOnlySpan<double> start = default)
    {
        if (Domain is not AllSpace)
            throw new ArgumentException("a box that grows needs all space as its domain");
        if (FirstRadii is { } radii && (radii.Count != dimension || !radii.All(r => r > 0 && double.IsFinite(r))))
            throw new ArgumentException($"the first radii must be {dimension} positive numbers", nameof(dimension));
        return new(this, dimension, start);
    }
}
