using Gossip.Core;

namespace Gossip.Methods.Online.Learners;

/// <summary>AdaGrad (Duchi, Hazan and Singer, JMLR 2011).</summary>
[Choice("adagrad", "step sizes from past gradients (Duchi et al., 2011)")]
internal sealed record AdaGrad : LearnerOptions
{
    /// <summary>It expects nothing.</summary>
    public AdaGrad() => Optimism = Expectation.None;

    /// <inheritdoc/>
    protected override Expectation[] Expectations => [Expectation.None];

    /// <inheritdoc/>
    protected override Distance[] Maps => [Distance.Euclidean, Distance.Diagonal];

    /// <inheritdoc/>
    protected override bool FollowsHints => true;

    /// <inheritdoc/>
    protected override string[] Needed => ["diameter"];

    /// <inheritdoc/>
    protected override bool HasOwnSteps => true;

    /// <inheritdoc/>
    protected override LearnerMethod Own(ILearnerFacts facts) =>
        Map == Distance.Diagonal ? Sea.DiagonalAdaGrad(Domain, facts.FiniteDiameter) : Sea.AdaGrad(Domain, facts.FiniteDiameter);
}
