using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Losses;

/// <summary>(⟨a, x⟩ − y)², as <see cref="LeastSquares"/> has it.</summary>
internal sealed class SquareRowLoss : RowLoss
{
    /// <inheritdoc/>
    public override double Value(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y)
    {
        double residual = Dot(x, a) - y[0];
        return residual * residual;
    }

    /// <inheritdoc/>
    public override double AddGradient(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, double factor, Span<double> gradient)
    {
        double residual = Dot(x, a) - y[0];
        Add(2 * factor * residual, a, gradient);
        return residual * residual;
    }

    /// <inheritdoc/>
    public override void Curvature(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, Span<double> to) => to[0] = 2;

    /// <inheritdoc/>
    public override double Predict(ReadOnlySpan<double> x, ReadOnlySpan<double> a, int output) => Dot(x, a);

    /// <inheritdoc/>
    public override double Smoothness(double square) => 2 * square;

    /// <summary>2(|a|·reach + |y|)|a|.</summary>
    public override double GradientBound(double size, double y, double reach) => 2 * (size * reach + Math.Abs(y)) * size;

    /// <summary>1/(2r²) for the largest residual r.</summary>
    public override double ExpConcavity(double size, double largestTarget, double reach) => 1 / (2 * Math.Pow(size * reach + largestTarget, 2));

    /// <inheritdoc/>
    public override double? Target(double given) => given;
}
