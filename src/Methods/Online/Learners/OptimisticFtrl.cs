using Gossip.Core;

namespace Gossip.Methods.Online.Learners;

/// <summary>The optimistic regularised leader (Sachs et al., NeurIPS 2022).</summary>
[Choice("optimistic-ftrl", "optimistic FTRL; on the simplex, optimistic Hedge (Sachs et al., 2022)")]
internal sealed record OptimisticFtrl : LearnerOptions
{
    /// <inheritdoc/>
    protected override Distance[] Maps => [Distance.Euclidean, Distance.Entropy];

    /// <inheritdoc/>
    protected override bool FollowsHints => true;

    /// <inheritdoc/>
    protected override string[] Needed => ["diameter", "gradient-bound", "smoothness"];

    /// <inheritdoc/>
    public override double Bound(in SeaFacts sea, ILearnerFacts facts, long rounds) => SeaBounds.Leader(sea);

    /// <inheritdoc/>
    protected override LearnerMethod Own(ILearnerFacts facts) => Sea.Leader(Domain, facts.FiniteDiameter, facts.GradientBound, facts.Smoothness);

    /// <inheritdoc/>
    protected override LearnerMethod Entropic(ILearnerFacts facts) => Sea.Hedge(facts.Dimension);
}
