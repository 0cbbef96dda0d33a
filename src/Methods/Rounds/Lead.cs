using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>
/// LEAD (Liu, Li, Wang, Tang and Yan, ICLR 2021), exact with a compressor C. After one plain gradient step,
/// <code>
/// y = x − η∇f(x) − ηD      ŷ = h + C(y − h)      h ← (h + ŷ)/2
/// D += γ/(2η)·(I − W)ŷ     x −= η∇f(x) + ηD
/// </code>
/// (I − W)h is kept as one running sum, whatever the degree.
/// </summary>
/// <param name="Rate">η; null takes the default.</param>
/// <param name="ConsensusStep">γ.</param>
[Choice("lead", "exact decentralized gradient descent with compression (Liu et al., 2021)")]
internal sealed record Lead(
    [Key("the step size; default 1/L", Name = "step-size", Above = 0)] double? Rate = null,
    [Key("the step of the correction towards the neighbours", Above = 0, Most = 1)] double ConsensusStep = 1) : RoundOptions
{
    /// <inheritdoc/>
    public override Traits Traits => Traits.OneGraph | Traits.SendsDifferences;

    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts) => Create(Rate ?? facts.Step(1), ConsensusStep);

    /// <summary>The method.</summary>
    public static RoundMethod Create(double η, double γ)
    {
        Combination x = Combination.Row(0), d = Combination.Row(1), h = Combination.Row(2), sum = Combination.Row(3), v = Combination.Vector(), next = d + γ / (2 * η) * (sum + v);
        RoundStep descend = RoundStep.Gradient(x, (x, x - η * v));
        RoundStep gossip = RoundStep.Gossip(x - η * d - h, (h, h + 0.5 * Combination.Sent), (sum, sum + 0.5 * v), (d, next), (x, x - η * next));
        return new()
        {
            Name = "lead",
            Rows = ["x", "d", "h", "sum"],
            Rounds = [[descend, descend, gossip], [descend, gossip]],
            Weights = GossipWeights.Metropolis,
            Estimate = [1, 0, 0, 0],
            Start = [1, 0, 0, 0],
        };
    }
}
