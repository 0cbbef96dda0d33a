using Gossip.Core;
using Gossip.Objectives.Measures;

namespace Gossip.Papers.Sharpness;

/// <summary>λ₁ of H. Gradient descent is stable only if λ₁ ≤ 2/η, and small batches ask for less (Granziol, Zohren and Roberts, JMLR 2022).</summary>
[Choice("sharpness", "the largest eigenvalue of the Hessian of F (Granziol et al., 2022)")]
internal sealed record Sharpness : Measure
{
    /// <inheritdoc/>
    public override string Title => "sharpness λ₁";

    /// <inheritdoc/>
    public override string Needs => Hessian.Needs;

    /// <inheritdoc/>
    public override double Of(Snapshot now) => new Hessian(now.Problem, [.. now.Mean]).Top();
}
