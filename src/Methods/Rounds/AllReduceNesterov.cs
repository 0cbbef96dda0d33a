using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>Nesterov's method with an all-reduce, see <see cref="AllReduce"/>.</summary>
/// <param name="Rate">γ; null takes the default.</param>
[Choice("allreduce-nesterov", "accelerated gradient descent with the global mean (Nesterov, 2004)")]
internal sealed record AllReduceNesterov(
    [Key("the step size; default 1/L", Name = "step-size", Above = 0)] double? Rate = null
) : RoundOptions
{
    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override double? Tolerance => Rate is null ? AllReduce.NoiseTolerance : null;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts) => AllReduce.Nesterov(facts.Mu, Rate ?? 1 / facts.Accelerated(AllReduce.NoiseTolerance));
}
