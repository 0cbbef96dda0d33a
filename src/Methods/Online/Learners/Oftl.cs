using Gossip.Core;

namespace Gossip.Methods.Online.Learners;

/// <summary>The optimistic leader of strongly convex losses (Sachs et al., NeurIPS 2022).</summary>
[Choice("oftl", "optimistic FTL for strongly convex losses (Sachs et al., 2022)")]
internal sealed record Oftl : LearnerOptions
{
    /// <summary>A leader of curved losses.</summary>
    public Oftl() => Curvature = Convexity.StronglyConvex;

    /// <inheritdoc/>
    public override bool SharesOneVector => false;

    /// <inheritdoc/>
    protected override Convexity[] Curvatures => [Convexity.StronglyConvex];

    /// <inheritdoc/>
    protected override string[] Needed => ["diameter", "smoothness"];

    /// <inheritdoc/>
    public override double Bound(in SeaFacts sea, ILearnerFacts facts, long rounds) => SeaBounds.LeaderOfCurved(sea, facts.StrongConvexity, rounds);

    /// <inheritdoc/>
    protected override LearnerMethod Own(ILearnerFacts facts) => Sea.LeaderOfCurved(Domain, facts.StrongConvexity);
}
