using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Losses;

/// <summary>ln(1 + exp(−y⟨a, x⟩)), y = ±1.</summary>
internal sealed class LogisticRowLoss : RowLoss
{
    /// <inheritdoc/>
    public override double Value(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y) => Softplus(-y[0] * Dot(x, a));

    /// <inheritdoc/>
    public override double AddGradient(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, double factor, Span<double> gradient)
    {
        double margin = y[0] * Dot(x, a);
        Add(-factor * y[0] / (1 + Math.Exp(margin)), a, gradient);
        return Softplus(-margin);
    }

    /// <inheritdoc/>
    public override void Curvature(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, Span<double> to)
    {
        double odds = Math.Exp(-Math.Abs(Dot(x, a)));
        to[0] = odds / ((1 + odds) * (1 + odds));
    }

    /// <summary>The probability of y = 1.</summary>
    public override double Predict(ReadOnlySpan<double> x, ReadOnlySpan<double> a, int output) => 1 / (1 + Math.Exp(-Dot(x, a)));

    /// <inheritdoc/>
    public override double Smoothness(double square) => square / 4;

    /// <inheritdoc/>
    public override double GradientBound(double size, double y, double reach) => size;

    /// <summary>e^(−margin), the curvature f''/f'² at the least of it.</summary>
    public override double ExpConcavity(double size, double largestTarget, double reach) => Math.Exp(-Math.Min(700, size * reach));

    /// <inheritdoc/>
    public override string Targets => "0 or 1, or -1 or 1";

    /// <summary>0 means −1.</summary>
    public override double? Target(double given) => given is 0 or -1 ? -1 : given == 1 ? 1 : null;

    private static double Softplus(double z) => z > 0 ? z + Math.Log(1 + Math.Exp(-z)) : Math.Log(1 + Math.Exp(z));
}
