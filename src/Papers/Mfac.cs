using System.Buffers;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;

namespace Gossip.Papers;

/// <summary>
/// M-FAC (Frantar, Kurtic and Alistarh, NeurIPS 2021): v ← βv + (1 − β)F⁻¹g, x −= ηv, with F = λI + GᵀG/m of the last m gradients G.
/// By Woodbury's identity F⁻¹g = (g − Gᵀ(mλI + GGᵀ)⁻¹Gg)/λ. As g is row j of G, this is m·Gᵀ(mλI + GGᵀ)⁻¹eⱼ, in which nothing cancels.
/// </summary>
/// <param name="Window">m.</param>
/// <param name="Damping">λ.</param>
/// <param name="Beta">β.</param>
[Choice("m-fac", "steps along the inverse Fisher matrix of the last gradients (Frantar et al., 2021)")]
internal sealed record Mfac(
    [Key("how many gradients make the Fisher matrix", Least = 1, Most = 1024)] int Window = 16,
    [Key("added to the diagonal of the Fisher matrix", Above = 0)] double Damping = 1,
    [Key("the decay of the velocity", Least = 0, Below = 1)] double Beta = 0) : LocalOptimizer
{
    /// <summary>G, as a ring, and v.</summary>
    public override int Rows => Window + 1;

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(LocalOptions local) =>
        Damping < 1 && local.Rate is null ? [new("damping", "1 or more, or a step-size as well: steps are up to 1/damping times as long as sgd's")] : [];

    /// <inheritdoc/>
    public override void Step(double rate, int step, Span<double> x, ReadOnlySpan<double> g, Span<double> rows)
    {
        int d = x.Length, n = Math.Min(step, Window), newest = (step - 1) % Window;
        g.CopyTo(rows[(newest * d)..]);
        double[] room = ArrayPool<double>.Shared.Rent(n * n + n);
        Span<double> l = room.AsSpan(0, n * n), c = room.AsSpan(n * n, n), v = rows.Slice(Window * d, d);
        // Cholesky's LLᵀ = mλI + GGᵀ, and c = L⁻¹eⱼ
        for (int i = 0; i < n; i++)
        {
            c[i] = i == newest ? 1 : 0;
            for (int j = 0; j <= i; j++)
            {
                double sum = Vectors.Dot(rows.Slice(i * d, d), rows.Slice(j * d, d));
                for (int k = 0; k < j; k++) sum -= l[i * n + k] * l[j * n + k];
                l[i * n + j] = j < i ? sum / l[j * n + j] : Math.Sqrt(Math.Max(sum, 0) + Window * Damping);
                c[i] = j < i ? c[i] - l[i * n + j] * c[j] : c[i] / l[i * n + i];
            }
        }
        Vectors.Scale(Beta, v);
        for (int i = n - 1; i >= 0; i--)
        {
            for (int j = i + 1; j < n; j++) c[i] -= l[j * n + i] * c[j];
            c[i] /= l[i * n + i];
            Vectors.Add((1 - Beta) * Window * c[i], rows.Slice(i * d, d), v);
        }
        Vectors.Add(-rate, v, x);
        ArrayPool<double>.Shared.Return(room);
    }
}
