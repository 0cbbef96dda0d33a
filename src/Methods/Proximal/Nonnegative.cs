using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>xₖ ≥ 0 for every k.</summary>
[Choice("nonnegative", "no coefficient below zero")]
internal sealed record Nonnegative : ConvexSet, IProximal
{
    /// <inheritdoc/>
    public override IProximal On(Coefficients coefficients) => this;

    /// <inheritdoc/>
    public void Prox(Span<double> x, double t)
    {
        foreach (ref double each in x) each = Math.Max(0, each);
    }
}
