using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>
/// Gradient tracking, DIGing (Nedić, Olshevsky and Shi, SIAM J. Optim. 27, 2017): y follows the mean of all gradients,
/// <code>
/// x^(k+1) = Wx^(k) − γy^(k)      y^(k+1) = Wy^(k) + ∇f(x^(k+1)) − ∇f(x^(k)),  y⁰ = ∇f(x⁰).
/// </code>
/// x and y travel together: two vectors each way in a communication.
/// </summary>
/// <param name="Rate">γ; null takes the default.</param>
[Choice("gradient-tracking", "exact, by tracking the mean gradient (Nedić, Olshevsky and Shi, 2017)")]
internal sealed record GradientTracking(
    [Key("the step size; default (1 + λ_min(W))²/(8L)", Name = "step-size", Above = 0)] double? Rate = null
) : RoundOptions
{
    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        double most = 2 - facts.Range.Greatest; // 1 + λ_min(W)
        return Create(Rate ?? facts.Step(most * most / 8));
    }

    /// <summary>The method with step γ = <paramref name="rate"/>.</summary>
    public static RoundMethod Create(double rate)
    {
        Combination x = Combination.Row(0), y = Combination.Row(1), g = Combination.Row(2);
        Combination v = Combination.Vector(), u = Combination.Vector(1);
        return new()
        {
            Name = "gradient-tracking",
            Rows = ["x", "y", "gradient"],
            Rounds = [[RoundStep.Gradient(x, (y, y + v - g), (g, v)), RoundStep.Gossip([x, y], (x, x - v - rate * y), (y, y - u))]],
            Weights = GossipWeights.Metropolis,
            Estimate = [1, 0, 0],
            Start = [1, 0, 0],
        };
    }
}
