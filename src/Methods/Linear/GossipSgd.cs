using Gossip.Core;

namespace Gossip.Methods.Linear;

/// <summary>
/// Asynchronous decentralised SGD by randomized gossip (AD-PSGD: Lian, Zhang, Zhang and Liu, ICML 2018): a gradient
/// event takes a step, an exchange averages the two nodes' models. One row, no flow.
/// </summary>
/// <param name="Rate">γ; null takes the default.</param>
[Choice("ad-psgd", "stochastic gradients with pairwise averaging (Lian et al., 2018)")]
public sealed record GossipSgd(
    [Key("the step size; default 1/(2L), less for small batches (docs/methods/minibatches.md)", Name = "step-size", Above = 0)]
    double? Rate = null
) : SgdOptions
{
    /// <summary>Whether nodes keep a <see cref="DriftMemory"/>.</summary>
    [Key("nodes remember their drift and reach the exact optimum, with the same bytes; measured, not proven")]
    public bool Memory { get; init; }

    /// <summary>κ; null takes the default.</summary>
    [Key("how fast the memory learns; default 1/(step-size (4 chi2 + 1)), half of the stable limit", Above = 0, Beside = "memory: true")]
    public double? Kappa { get; init; }

    /// <summary>What follows each exchange; null for nothing.</summary>
    [Key("a further step after every exchange; default: none", Word = "kind")]
    public OuterRule? Outer { get; init; }

    /// <inheritdoc/>
    public override Traits Traits => Traits.RunsLive | (Memory ? Traits.None : Traits.Biased) | (Outer is null ? Traits.Proximal : Traits.None) | (Memory || Outer is not null ? Traits.None : Traits.Clips);

    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <summary>The default step size is shorter by this factor, since an outer step goes further.</summary>
    internal double Damping => Math.Max(1, Outer?.Gain ?? 1);

    /// <inheritdoc/>
    public override LinearMethod Build(IGossipFacts facts)
    {
        double gain = Outer?.Gain ?? 1, γ = Rate ?? facts.Step(0.5) / Damping;
        LinearMethod method = Outer?.Create(γ) ?? Create(γ);
        // an outer step that goes further amplifies h, and one that holds back delays the answer to it
        return Memory ? DriftMemory.AddTo(method, Kappa ?? DriftMemory.Kappa(γ * Math.Max(gain, 1 / gain), facts.Chi2 * facts.Haste)) : method;
    }

    /// <summary>The method with step size γ = <paramref name="rate"/>.</summary>
    public static LinearMethod Create(double rate) => new()
    {
        Name = "ad-psgd",
        Rows = ["x"],
        Flow = new NoFlow(),
        GradientMatrix = new double[,] { { 1 } },
        GradientGain = [-rate],
        ExchangeGain = [-0.5],
        Message = [1],
        Estimate = [1],
        ColdStart = [1],
        WarmStart = [1],
        WarmStartGradient = [0],
    };
}
