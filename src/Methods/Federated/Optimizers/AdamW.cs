using Gossip.Core;

namespace Gossip.Methods.Federated.Optimizers;

/// <summary>AdamW (Loshchilov and Hutter, ICLR 2019): x ← (1 − ηλ)x, and then a step of <see cref="Adam"/>, as in PyTorch.</summary>
/// <param name="WeightDecay">λ.</param>
[Choice("adamw", "adam with decoupled weight decay (Loshchilov and Hutter, 2019)")]
internal sealed record AdamW([Key("each step shrinks the model by this times the step size", Least = 0)] double WeightDecay = 0.01)
    : LocalOptimizer
{
    /// <summary>β₁.</summary>
    [Key("the decay of the gradient average", Name = "beta", Least = 0, Below = 1)]
    public double Beta1 { get => Adam.Beta1; init => Adam = Adam with { Beta1 = value }; }

    /// <summary>β₂.</summary>
    [Key("the decay of the squares' average", Least = 0, Below = 1)]
    public double Beta2 { get => Adam.Beta2; init => Adam = Adam with { Beta2 = value }; }

    /// <summary>ε.</summary>
    [Key("added to the denominator", Above = 0)]
    public double Epsilon { get => Adam.Epsilon; init => Adam = Adam with { Epsilon = value }; }

    /// <inheritdoc/>
    public override bool IsNormalised => true;

    /// <inheritdoc/>
    public override int Rows => Adam.Rows;

    private Adam Adam { get; init; } = new();

    /// <inheritdoc/>
    public override void Step(double rate, int step, Span<double> x, ReadOnlySpan<double> g, Span<double> rows)
    {
        // with small features, steps are so large that the model would flip and grow
        Vectors.Scale(Math.Max(0, 1 - rate * WeightDecay), x);
        Adam.Step(rate, step, x, g, rows);
    }
}
