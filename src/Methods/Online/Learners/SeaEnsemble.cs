using Gossip.Core;

namespace Gossip.Methods.Online.Learners;

/// <summary>The two-layer ensemble, see <see cref="Sea.TwoLayers"/>.</summary>
[Choice("sea-ensemble", "an ensemble with hints, for a moving optimum (Chen et al., 2024)")]
internal sealed record SeaEnsemble : EnsembleOptions
{
    /// <inheritdoc/>
    protected override Expectation[] Expectations => [Expectation.LastGradient];

    /// <inheritdoc/>
    protected override string[] Needed => ["diameter", "gradient-bound", "smoothness"];

    /// <inheritdoc/>
    public override OnlineMethod Build(ILearnerFacts facts)
    {
        double D = facts.FiniteDiameter, G = facts.GradientBound, L = facts.Smoothness;
        // of linear losses every step is stable: the largest is D/G then
        return Sea.TwoLayers(Domain, D, G, L > 0 ? L : G / (Math.Sqrt(8) * D), facts.Rounds);
    }
}
