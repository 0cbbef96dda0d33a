using Gossip.Core;

namespace Gossip.Methods.Online.Learners;

/// <summary>Optimistic online mirror descent (Chen et al., JMLR 2024), see <see cref="Sea"/>.</summary>
[Choice("sea-omd", "optimistic mirror descent for stochastic to adversarial losses (Chen et al., 2024)")]
internal sealed record SeaOmd : LearnerOptions
{
    /// <inheritdoc/>
    protected override Convexity[] Curvatures => [Convexity.Convex, Convexity.StronglyConvex, Convexity.ExpConcave];

    /// <inheritdoc/>
    protected override Expectation[] Expectations => Enum.GetValues<Expectation>();

    /// <inheritdoc/>
    protected override Distance[] Maps => Curvature == Convexity.Convex ? [Distance.Euclidean, Distance.Entropy, Distance.Diagonal] : [Distance.Euclidean];

    /// <inheritdoc/>
    protected override bool FollowsHints => true;

    /// <inheritdoc/>
    protected override string[] Needed => Map == Distance.Diagonal ? [] : ["diameter", "gradient-bound", "smoothness"];

    /// <inheritdoc/>
    public override OnlineMethod Build(ILearnerFacts facts) =>
        Map == Distance.Diagonal ? new GrowingMethod { Name = Name, Domain = Domain, Optimism = Predictor } : base.Build(facts);

    /// <inheritdoc/>
    public override double Bound(in SeaFacts sea, ILearnerFacts facts, long rounds) => Curvature switch
    {
        Convexity.Convex => SeaBounds.Convex(sea),
        Convexity.StronglyConvex => SeaBounds.StronglyConvex(sea, facts.StrongConvexity),
        _ when Ridge is null => SeaBounds.ExpConcave(sea, Newton(facts).Beta, facts.Dimension),
        _ => double.NaN,
    };

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes()
    {
        foreach (Mistake other in base.Mistakes()) yield return other;
        if (Map == Distance.Entropy && Rate is null) yield return new("step-size", "a constant step: with entropy, only optimistic-ftrl adapts steps");
        if (Map != Distance.Diagonal) yield break;
        if (Domain is not AllSpace) yield return new("map", "domain: all as well: with diagonal steps, sea-omd grows a box of its own");
        if (Rate is not null) yield return new("step-size", "no step-size: with map: diagonal, each coordinate has its own");
        if (Optimism == Expectation.MiddleGradient) yield return new("optimism", "last-gradient, average or none, with map: diagonal");
    }

    /// <inheritdoc/>
    protected override LearnerMethod Own(ILearnerFacts facts)
    {
        if (Curvature == Convexity.ExpConcave)
        {
            (double β, double ε) = Newton(facts);
            return Sea.ExpConcave(Domain, β, ε);
        }
        // a constant step needs no theory
        if (Rate is { } η) return new() { Name = Name, Domain = Domain, Steps = new ConstantStep(η) };
        return Curvature == Convexity.StronglyConvex
            ? Sea.StronglyConvex(Domain, facts.StrongConvexity)
            : Sea.Convex(Domain, facts.FiniteDiameter, facts.GradientBound, facts.Smoothness);
    }

    private (double Beta, double Ridge) Newton(ILearnerFacts facts)
    {
        if (this is { Beta: { } beta, Ridge: { } ridge }) return (beta, ridge);
        (double β, double ε) = Sea.Newton(facts.FiniteDiameter, facts.GradientBound, facts.ExpConcavity);
        return (Beta ?? β, Ridge ?? ε);
    }
}
