using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;

namespace Gossip.Papers;

/// <summary>N-PG-IGT, implicit gradient transport: g_t is the gradient at x_t + ((1 − η_t)/η_t)(x_t − x_{t−1}).</summary>
[Choice("igt", "normalised momentum with gradients taken ahead, N-PG-IGT (Fatkhullin et al., 2023)")]
internal sealed record Igt : CarriedMomentum
{
    /// <inheritdoc/>
    protected override (double Eta, double Gamma) Powers => (0.8, 1);

    /// <inheritdoc/>
    public override void Direction(in LocalStep at, ReadOnlySpan<double> x, Span<double> g, Span<double> rows)
    {
        Span<double> moved = rows.Slice(x.Length, x.Length), ahead = rows.Slice(2 * x.Length, x.Length);
        double η = EtaOf(at.Number);
        x.CopyTo(ahead);
        Vectors.Add((1 - η) / η, moved, ahead);
        at.Objective.Gradient(ahead, at.Draw, g);
    }
}
