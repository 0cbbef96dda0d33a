using Gossip.Methods.Online.Domains;

namespace Gossip.Methods.Online.Maps;

/// <summary>
/// ½ Σ aₖxₖ² with aₖ = √(2 Σ_s (g_s − M_s)ₖ²)/D, the present gradient counted: AdaGrad coordinate by coordinate (Duchi, Hazan and
/// Singer, 2011).
/// </summary>
/// <param name="Diameter">D.</param>
internal sealed record DiagonalMap(double Diameter) : MirrorMap
{
    /// <inheritdoc/>
    public override string? Refusal(Domain domain) => domain is Ball or Box or AllSpace ? null : "ball, box or all";

    /// <inheritdoc/>
    public override Geometry On(Domain domain, int dimension) => new DiagonalGeometry(domain, dimension, Diameter);
}
