using Gossip.Core;
using Gossip.Methods;

namespace Gossip.Papers.AdAdaGrad;

/// <summary>b² ← b² + |ḡ|², x ← x − ηḡ/b, on batches that grow.</summary>
/// <param name="Initial">b² before the first step.</param>
[Choice("adadagrad-norm", "AdaGrad with one step size at the server, on batches that grow (Lau, Liu and Kolar, 2024)")]
internal sealed record AdAdaGradNorm([Key("the sum of squared gradients before the first step", Above = 0)] double Initial = 0.01)
    : AdaptiveBatches
{
    /// <inheritdoc/>
    protected internal override void Divide(ReadOnlySpan<double> g, Span<double> sums, Span<double> displacement) =>
        Vectors.Scale(1 / Math.Sqrt(Initial + (sums[0] += Vectors.Dot(g, g))), displacement);
}
