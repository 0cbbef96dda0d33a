using Gossip.Core;

namespace Gossip.Methods.Linear;

/// <summary>
/// A²CiD², asynchronous decentralised SGD with a continuous momentum on communications (Nabli, Belilovsky and Oyallon,
/// NeurIPS 2023), as a value. Rows x, x̃. With η = 1/(2√(χ₁χ₂)), α = 1/2 and α̃ = ½√(χ₁/χ₂),
/// <code>
/// flow:      x' = η(x̃ − x)     x̃' = η(x − x̃)
/// gradient:  x −= γ∇f(x)       x̃ −= γ∇f(x)
/// exchange:  x −= αw           x̃ −= α̃w     with messages m = x
/// </code>
/// The time in which nodes agree is √(χ₁χ₂) instead of the χ₁ of plain averaging (<see cref="GossipSgd"/>), for the same
/// exchanges. The mean over all nodes of x and that of x̃ are equal throughout.
/// </summary>
/// <param name="Rate">γ; null takes the default.</param>
[Choice("a2cid2", "stochastic gradients with accelerated gossip (Nabli, Belilovsky and Oyallon, 2023)")]
public sealed record A2cid2(
    [Key("the step size; default 1/(2L), less for small batches (docs/methods/minibatches.md)", Name = "step-size", Above = 0)]
    double? Rate = null
) : SgdOptions
{
    /// <summary>α: right after an exchange both ends hold the mean of their models.</summary>
    public const double Alpha = 0.5;

    /// <inheritdoc/>
    public override Traits Traits => Traits.UsesBothChi | Traits.Biased | Traits.RunsLive | Traits.Proximal;

    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override LinearMethod Build(IGossipFacts facts) => Create(Rate ?? facts.Step(0.5), facts.Chi1, facts.Chi2);

    /// <summary>The method with step size γ = <paramref name="rate"/> for edge rates of the given χ₁ and χ₂ (or bounds).</summary>
    public static LinearMethod Create(double rate, double chi1, double chi2)
    {
        if (!(rate > 0 && double.IsFinite(rate))) throw new ArgumentException($"A²CiD² needs a step size γ > 0, not {rate}");
        if (!(chi2 > 0 && chi1 > 0 && double.IsFinite(chi1) && double.IsFinite(chi2)))
            throw new ArgumentException($"A²CiD² needs finite χ₁ > 0 and χ₂ > 0, not {chi1} and {chi2}");
        return new()
        {
            Name = "a2cid2",
            Rows = ["x", "x_tilde"],
            Flow = new MixingFlow(Eta(chi1, chi2)),
            GradientMatrix = new double[,] { { 1, 0 }, { 0, 1 } },
            GradientGain = [-rate, -rate],
            ExchangeGain = [-Alpha, -AlphaTilde(chi1, chi2)],
            Message = [1, 0],
            Estimate = [1, 0],
            ColdStart = [1, 1],
            WarmStart = [1, 1],
            WarmStartGradient = [0, 0],
        };
    }

    /// <summary>η = 1/(2√(χ₁χ₂)), how fast x and x̃ mix.</summary>
    public static double Eta(double chi1, double chi2) => 1 / (2 * Math.Sqrt(chi1 * chi2));

    /// <summary>α̃ = ½√(χ₁/χ₂).</summary>
    public static double AlphaTilde(double chi1, double chi2) => Math.Sqrt(chi1 / chi2) / 2;
}
