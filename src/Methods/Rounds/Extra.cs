using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>
/// EXTRA (Shi, Ling, Wu and Yin, SIAM J. Optim. 25, 2015): DGD with a sum that takes its bias away,
/// <code>
/// x⁺ = Wx − γ∇f(x) − p      p⁺ = p + (W̃ − W)x      W̃ = (I + W)/2,  p = 0 at the start,
/// </code>
/// which is the paper's x^(k+2) = (I + W)x^(k+1) − W̃x^(k) − γ(∇f(x^(k+1)) − ∇f(x^(k))), summed up.
/// With a proximal step where x is set, it is PG-EXTRA (the same authors, IEEE TSP 63, 2015).
/// </summary>
/// <param name="Rate">γ; null takes the default.</param>
[Choice("extra", "exact decentralized gradient descent, with a constant step (Shi et al., 2015)")]
internal sealed record Extra(
    [Key("the step size; default (1 + λ_min(W))/(2L)", Name = "step-size", Above = 0)] double? Rate = null
) : RoundOptions
{
    /// <inheritdoc/>
    public override Traits Traits => Traits.OneGraph | Traits.Proximal;

    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts) => Create(Rate ?? facts.Step((2 - facts.Range.Greatest) / 2));

    /// <summary>The method with step γ = <paramref name="rate"/>; it converges for γ &lt; 2λ_min(W̃)/L = (1 + λ_min(W))/L.</summary>
    public static RoundMethod Create(double rate)
    {
        Combination x = Combination.Row(0), g = Combination.Row(1), p = Combination.Row(2), v = Combination.Vector();
        return new()
        {
            Name = "extra",
            Rows = ["x", "gradient", "p"],
            Rounds = [[RoundStep.Gradient(x, (g, v)), RoundStep.Gossip(x, (x, x - v - rate * g - p), (p, p + 0.5 * v))]],
            ProximalStep = rate,
            Weights = GossipWeights.Metropolis,
            Estimate = [1, 0, 0],
            Start = [1, 0, 0],
        };
    }
}
