using Gossip.Core;

namespace Gossip.Methods.Online.Learners;

/// <summary>Online gradient descent (Zinkevich, ICML 2003).</summary>
[Choice("ogd", "online gradient descent (Zinkevich, 2003)")]
internal sealed record Ogd : LearnerOptions
{
    /// <summary>It expects nothing.</summary>
    public Ogd() => Optimism = Expectation.None;

    /// <inheritdoc/>
    protected override Convexity[] Curvatures => [Convexity.Convex, Convexity.StronglyConvex];

    /// <inheritdoc/>
    protected override Expectation[] Expectations => [Expectation.None];

    /// <inheritdoc/>
    protected override Distance[] Maps => Curvature == Convexity.Convex ? [Distance.Euclidean, Distance.Entropy] : [Distance.Euclidean];

    /// <inheritdoc/>
    protected override string[] Needed => Curvature == Convexity.Convex ? ["diameter", "gradient-bound"] : [];

    /// <inheritdoc/>
    protected override LearnerMethod Own(ILearnerFacts facts) =>
        Rate is { } η ? new() { Name = Name, Domain = Domain, Steps = new ConstantStep(η) }
        : Curvature == Convexity.StronglyConvex ? Sea.DescentOfCurved(Domain, facts.StrongConvexity)
        : Sea.Descent(Domain, facts.FiniteDiameter, facts.GradientBound);
}
