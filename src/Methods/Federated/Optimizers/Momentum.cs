using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Federated.Optimizers;

/// <summary>v ← βv + g, x −= ηv.</summary>
/// <param name="Beta">β.</param>
[Choice("momentum", "v ← βv + g, x −= ηv")]
internal sealed record Momentum([Key("the decay of the velocity", Least = 0, Below = 1)] double Beta = 0.9) : LocalOptimizer
{
    /// <inheritdoc/>
    public override int Rows => 1;

    /// <inheritdoc/>
    public override double Reach(int steps, bool keepsState)
    {
        if (keepsState) return 1 / (1 - Beta);
        double v = 0, sum = 0;
        for (int k = 0; k < steps; k++) sum += v = Beta * v + 1;
        return sum / steps;
    }

    /// <inheritdoc/>
    public override void Step(double rate, int step, Span<double> x, ReadOnlySpan<double> g, Span<double> rows)
    {
        Span<Vector512<double>> xs = Vectors.Of(x), v = Vectors.Of(rows);
        ReadOnlySpan<Vector512<double>> gs = Vectors.Of(g);
        Vector512<double> beta = Vector512.Create(Beta), minus = Vector512.Create(-rate);
        for (int k = 0; k < xs.Length; k++)
        {
            v[k] = Vector512.FusedMultiplyAdd(beta, v[k], gs[k]);
            xs[k] = Vector512.FusedMultiplyAdd(minus, v[k], xs[k]);
        }
    }
}
