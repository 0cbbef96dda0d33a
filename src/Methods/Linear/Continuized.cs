using Gossip.Core;

namespace Gossip.Methods.Linear;

/// <summary>
/// The continuized accelerated method for decentralised optimisation (Even, Berthier, Bach, Flammarion, Gaillard, Hendrikx,
/// Massoulié and Taylor, NeurIPS 2021, Appendix H), as a value: accelerated coordinate steps on the dual problem. Rows y, z.
/// <code>
/// flow:      y' = η(z − y)     z' = η(y − z)     η = √(μ/L)/(2√(χ₁χ₂))
/// exchange:  y −= (μ/2)w       z −= γ̃w           γ̃ = √(μL χ₁/(4χ₂))     with messages ∇f*(y) and the estimate ∇f*(z)
/// </code>
/// 1/χ₁ is the paper's μ_gossip and 2χ₂ its max R_e/P_e. There are no gradient events: every exchange is a dual solve at
/// both of its ends. The step of y is 1/L_e, L_e = 2/μ being the dual's smoothness along an edge. With σ = 1/(χ₁L), how strongly convex
/// the dual is, γ̃ = η/σ: for μ = L = 1 these are the constants of <see cref="RandomizedGossip.Accelerated"/>.
/// </summary>
/// <param name="Published">Whether η is multiplied by <see cref="PublishedPace"/>.</param>
[Choice("continuized", "accelerated steps on the dual problem (Even et al., 2021)")]
internal sealed record Continuized(
    [Key("use the published code's time scale (docs/methods/baselines.md)", Name = "as-published")] bool Published = false
) : EventOptions
{
    /// <summary>√2.</summary>
    public static readonly double PublishedPace = Math.Sqrt(2);

    /// <inheritdoc/>
    public override Traits Traits => Traits.Dual | Traits.UsesBothChi;

    /// <inheritdoc/>
    public override bool TakesGradients => false;

    /// <inheritdoc/>
    public override LinearMethod Build(IGossipFacts facts) => Create(facts.Mu, facts.L, facts.Chi1, facts.Chi2, Published ? PublishedPace : 1);

    /// <summary>The method for objectives of the given constants and rates of the given χ₁ and χ₂.</summary>
    /// <param name="mu">μ.</param>
    /// <param name="l">L.</param>
    /// <param name="chi1">χ₁ of the rates.</param>
    /// <param name="chi2">χ₂ of the rates.</param>
    /// <param name="pace">Multiplies η; <see cref="PublishedPace"/> is that of the code published with DADAO, faster where L/μ is small and divergent where it is large.</param>
    public static LinearMethod Create(double mu, double l, double chi1, double chi2, double pace = 1) => new()
    {
        Name = "continuized",
        Rows = ["y", "z"],
        Flow = new MixingFlow(pace * Math.Sqrt(mu / l / (4 * chi1 * chi2))),
        GradientMatrix = new double[,] { { 1, 0 }, { 0, 1 } },
        GradientGain = [0, 0],
        ExchangeGain = [-mu / 2, -Math.Sqrt(mu * l * chi1 / (4 * chi2))],
        Message = [1, 0],
        Estimate = [0, 1],
        ColdStart = [0, 0],
        WarmStart = [0, 0],
        WarmStartGradient = [0, 0],
        IsDual = true,
    };
}
