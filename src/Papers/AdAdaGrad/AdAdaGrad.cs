using Gossip.Core;

namespace Gossip.Papers.AdAdaGrad;

/// <summary>v ← v + ḡ², x ← x − ηḡ/(√v + 10⁻¹⁰) in each coordinate, on batches that grow.</summary>
/// <param name="Initial">v before the first step.</param>
[Choice("adadagrad", "AdaGrad at the server, on batches that grow (Lau, Liu and Kolar, 2024)")]
internal sealed record AdAdaGrad([Key("the sum of squared gradients before the first step", Least = 0)] double Initial = 0)
    : AdaptiveBatches
{
    /// <inheritdoc/>
    protected internal override void Divide(ReadOnlySpan<double> g, Span<double> sums, Span<double> displacement)
    {
        for (int k = 0; k < g.Length; k++) displacement[k] /= Math.Sqrt(Initial + (sums[k] += g[k] * g[k])) + 1e-10;
    }
}
