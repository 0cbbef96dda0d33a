using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>
/// Decentralized SGD (Koloskova, Loizou, Boreiri, Jaggi and Stich, ICML 2020). Each node takes K local steps, and then averages:
/// <code>K times:  m ← βm + ∇f(x),  x ← x − γm        then:  x ← Wx</code>
/// The momentum m stays at its node. With K = 1 and β = 0 this is x ← W(x − γ∇f(x)), whereas <see cref="Dgd"/> averages before it steps.
/// </summary>
[Choice("d-sgd", "local gradient steps, and then neighbour averaging (D-SGD, Koloskova et al., 2020)")]
internal sealed record DecentralizedSgd : DescentOptions
{
    /// <summary>γ; null takes the default, and 0 takes no gradients.</summary>
    [Key("the step size; default (1 − momentum)/(2L); 0 only averages", Name = "step-size", Least = 0)]
    public double? Rate { get; init; }

    /// <summary>β.</summary>
    [Key("the momentum of each node's own steps", Least = 0, Below = 1)]
    public double Momentum { get; init; }

    /// <summary>K.</summary>
    [Key("the gradient steps of a node in each round", Least = 1, Most = 1000)]
    public int LocalSteps { get; init; } = 1;

    /// <inheritdoc/>
    public override Traits Traits => Rate == 0 ? Traits.Averages : Traits.Biased;

    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override RoundMethod Build(IGossipFacts facts)
    {
        double γ = Rate ?? facts.Step((1 - Momentum) / 2);
        double β = γ == 0 ? 0 : Momentum;
        Combination x = Combination.Row(0);
        Combination m = Combination.Row(1);
        Combination v = Combination.Vector();
        RoundStep local = β == 0 ? RoundStep.Gradient(x, (x, x - γ * v)) : RoundStep.Gradient(x, (m, β * m + v), (x, x - γ * (β * m + v)));
        return new()
        {
            Name = "d-sgd",
            Rows = β == 0 ? ["x"] : ["x", "momentum"],
            Rounds =
            [
                [.. Enumerable.Repeat(local, γ == 0 ? 0 : LocalSteps), RoundStep.Gossip(x, (x, x - v))],
            ],
            Weights = GossipWeights.Metropolis,
            Estimate = β == 0 ? [1] : [1, 0],
            Start = β == 0 ? [1] : [1, 0],
        };
    }
}
