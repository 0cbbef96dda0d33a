using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>
/// Decentralised gradient descent (Nedić and Ozdaglar, IEEE TAC 54, 2009): x⁺ = Wx − γ∇f(x). With a constant step it ends at
/// the solution of (I − W)x + γ∇f(x) = 0, beside the optimum where nodes differ.
/// </summary>
/// <param name="Rate">γ; null takes the default.</param>
[Choice("dgd", "gradient descent with neighbour averaging (Nedić and Ozdaglar, 2009)")]
internal sealed record Dgd(
    [Key("the step size; default (1 + λ_min(W))/(2L)", Name = "step-size", Above = 0)] double? Rate = null
) : DescentOptions
{
    /// <inheritdoc/>
    public override Traits Traits => Traits.Biased | Traits.Proximal | Traits.Clips;

    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts) => Create(Rate ?? facts.Step((2 - facts.Range.Greatest) / 2));

    /// <summary>The method with step γ = <paramref name="rate"/>; it converges for γ &lt; (1 + λ_min(W))/L.</summary>
    public static RoundMethod Create(double rate)
    {
        Combination x = Combination.Row(0), g = Combination.Row(1), v = Combination.Vector();
        return new()
        {
            Name = "dgd",
            Rows = ["x", "gradient"],
            Rounds = [[RoundStep.Gradient(x, (g, v)), RoundStep.Gossip(x, (x, x - v - rate * g))]],
            ProximalStep = rate,
            Weights = GossipWeights.Metropolis,
            Estimate = [1, 0],
            Start = [1, 0],
        };
    }
}
