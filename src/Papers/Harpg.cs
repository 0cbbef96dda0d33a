using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Papers;

/// <summary>
/// (N-)HARPG: d_{t−1} gains ∇²f(x̂)(x_t − x_{t−1}), from a batch of its own, at x̂ = x_{t−1} + u_t(x_t − x_{t−1}).
/// The u_t are spread evenly over [0, 1) by the golden ratio.
/// </summary>
[Choice("harpg", "normalised momentum, corrected by a Hessian product, N-HARPG (Fatkhullin et al., 2023)")]
internal sealed record Harpg : CarriedMomentum
{
    private const double Golden = 0.6180339887498949;

    /// <summary>The product counts as a gradient.</summary>
    public override int GradientsEach => 2;

    /// <inheritdoc/>
    protected override (double Eta, double Gamma) Powers => (1, Normalised ? 1 : 0.5);

    /// <inheritdoc/>
    public override string? Misses(IObjective objective) =>
        objective is Minibatch { Full: Episodes } or ISampledHessian { HasHessian: true } or ITwiceDifferentiable ? null : "igt: harpg needs products with the Hessian, which this loss does not have";

    /// <inheritdoc/>
    public override void Direction(in LocalStep at, ReadOnlySpan<double> x, Span<double> g, Span<double> rows)
    {
        at.Objective.Gradient(x, at.Draw, g);
        if (at.Number == 1) return;
        Span<double> d = rows[..x.Length], moved = rows.Slice(x.Length, x.Length), between = rows.Slice(2 * x.Length, x.Length);
        double u = (0.5 + Golden * at.Draw) % 1;
        x.CopyTo(between);
        Vectors.Add(u - 1, moved, between);
        if (at.Objective is Minibatch { Full: Episodes episodes } batch)
            for (int k = 0; k < batch.Batch; k++) episodes.AddHessianProduct(between, batch.Row(~at.Draw, k), moved, 1.0 / batch.Batch, d);
        else if (at.Objective is ISampledHessian { HasHessian: true } sampled) sampled.AddHessianProduct(between, ~at.Draw, moved, d);
        else ((ITwiceDifferentiable)at.Objective).AddHessianProduct(between, moved, 1, d);
    }
}
