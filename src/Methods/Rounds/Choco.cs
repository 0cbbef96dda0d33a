using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>
/// CHOCO-SGD (Koloskova, Stich and Jaggi, ICML 2019). x̂ is what the neighbours know of a node, and C the compressor:
/// <code>x −= η∇f(x)      x̂ += C(x − x̂)      x −= γ(I − W)x̂</code>
/// (I − W)x̂ is kept as one running sum, whatever the degree. It has a bias, as <see cref="Dgd"/> has.
/// </summary>
/// <param name="Rate">η; null takes the default.</param>
/// <param name="ConsensusStep">γ.</param>
[Choice("choco", "gradient descent with compressed averaging (CHOCO-SGD, Koloskova et al., 2019)")]
internal sealed record Choco(
    [Key("the step size; default 1/(2L)", Name = "step-size", Above = 0)] double? Rate = null,
    [Key("the step towards the neighbours", Above = 0, Most = 1)] double ConsensusStep = 0.5) : DescentOptions
{
    /// <inheritdoc/>
    public override Traits Traits => Traits.Biased | Traits.OneGraph | Traits.SendsDifferences;

    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts) => Create(Rate ?? facts.Step(0.5), ConsensusStep);

    /// <summary>The method; with η = 0 it is CHOCO-gossip.</summary>
    public static RoundMethod Create(double η, double γ)
    {
        Combination x = Combination.Row(0), known = Combination.Row(1), sum = Combination.Row(2), v = Combination.Vector();
        return new()
        {
            Name = "choco",
            Rows = ["x", "x_hat", "sum"],
            Rounds = [[RoundStep.Gradient(x, (x, x - η * v)), RoundStep.Gossip(x - known, (known, known + Combination.Sent), (sum, sum + v), (x, x - γ * (sum + v)))]],
            Weights = GossipWeights.Metropolis,
            Estimate = [1, 0, 0],
            Start = [1, 0, 0],
        };
    }
}
