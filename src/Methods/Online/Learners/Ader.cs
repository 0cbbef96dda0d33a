using Gossip.Core;

namespace Gossip.Methods.Online.Learners;

/// <summary>Two layers without hints, see <see cref="Sea.Ader"/>.</summary>
[Choice("ader", "an ensemble without hints, for a moving optimum (Zhang, Lu and Zhou, 2018)")]
internal sealed record Ader : EnsembleOptions
{
    /// <summary>It expects nothing.</summary>
    public Ader() => Optimism = Expectation.None;

    /// <inheritdoc/>
    protected override Expectation[] Expectations => [Expectation.None];

    /// <inheritdoc/>
    protected override string[] Needed => ["diameter", "gradient-bound"];

    /// <inheritdoc/>
    public override OnlineMethod Build(ILearnerFacts facts) => Sea.Ader(Domain, facts.FiniteDiameter, facts.GradientBound, facts.Rounds);
}
