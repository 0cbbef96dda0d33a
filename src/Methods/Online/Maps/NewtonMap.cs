using Gossip.Methods.Online.Domains;

namespace Gossip.Methods.Online.Maps;

/// <summary>
/// ½xᵀA_t x with A_t = εI + (β/2) Σ_{s&lt;t} g_s g_sᵀ: online Newton steps for exp-concave losses (Hazan, Agarwal and Kale, 2007).
/// A round costs O(d²).
/// </summary>
/// <param name="Beta">β; ½ min{1/(4GD), α} in theory.</param>
/// <param name="Ridge">ε; 1 + βG²/2 in theory.</param>
internal sealed record NewtonMap(double Beta, double Ridge) : MirrorMap
{
    /// <inheritdoc/>
    public override string? Refusal(Domain domain) => domain is Ball or AllSpace ? null : "ball or all";

    /// <inheritdoc/>
    public override Geometry On(Domain domain, int dimension) => new NewtonGeometry(dimension, (domain as Ball)?.Radius ?? double.PositiveInfinity, Beta, Ridge);
}
