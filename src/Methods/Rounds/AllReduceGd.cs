using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>Gradient descent with an all-reduce, see <see cref="AllReduce"/>.</summary>
/// <param name="Rate">γ; null takes the default.</param>
[Choice("allreduce-gd", "gradient descent with the global mean, as on one machine")]
internal sealed record AllReduceGd([Key("the step size; default 1/L", Name = "step-size", Above = 0)] double? Rate = null) : DescentOptions
{
    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts) => AllReduce.GradientDescent(Rate ?? facts.Step(1));
}
