using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>
/// NIDS (Li, Shi and Yan, IEEE TSP 67, 2019). It converges for steps αᵢ &lt; 2/Lᵢ on any graph. With α the largest of them, and no exchange in the first round,
/// <code>
/// y = x − αᵢ∇f(x)      d += (αᵢ/α)(I − W)(x + y − q)/2      x ← prox(y − d)      q ← y
/// </code>
/// </summary>
/// <param name="Rate">One step size for all nodes; null takes the default.</param>
/// <param name="LargestStepSize">α in αᵢ = min(α, 1/Lᵢ); null where all nodes step alike.</param>
[Choice("nids", "exact proximal gradient descent, with steps that do not depend on the graph (Li et al., 2019)")]
internal sealed record Nids(
    [Key("the step size; default 1/L", Name = "step-size", Above = 0)] double? Rate = null,
    [Key("each node takes 1/L of its own objective, up to this; faster if a few nodes have a much larger L", Above = 0, Without = "step-size")] double? LargestStepSize = null) : RoundOptions
{
    /// <inheritdoc/>
    public override Traits Traits => Traits.OneGraph | Traits.Proximal;

    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        // asked for in any case: without a known L, nodes have no steps of their own either
        double common = Rate ?? facts.Step(1);
        return Create(LargestStepSize ?? common) with { Smoothness = 1 / LargestStepSize };
    }

    /// <summary>The method with one step size for all nodes.</summary>
    public static RoundMethod Create(double α)
    {
        Combination x = Combination.Row(0), y = Combination.Row(1), q = Combination.Row(2), d = Combination.Row(3), v = Combination.Vector();
        return new()
        {
            Name = "nids",
            Rows = ["x", "y", "q", "d"],
            Rounds =
            [
                [RoundStep.Gradient(x, (x, x - α * v - d), (q, x - α * v))],
                [RoundStep.Gradient(x, (y, x - α * v)), RoundStep.Gossip(x + y - q, (d, d + 0.5 * v), (x, y - d - 0.5 * v), (q, y))],
            ],
            ProximalStep = α,
            Weights = GossipWeights.Metropolis,
            Estimate = [1, 0, 0, 0],
            Start = [1, 0, 0, 0],
        };
    }
}
