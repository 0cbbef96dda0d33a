using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Losses;

/// <summary>|Xᵀa − y|², as <see cref="LeastSquares"/> has it; x holds the targets' weights one after another.</summary>
/// <param name="outputs">How many targets there are.</param>
internal sealed class SquareRowLoss(int outputs = 1) : RowLoss
{
    /// <inheritdoc/>
    public override int Outputs => outputs;

    /// <inheritdoc/>
    public override int DimensionFor(int features) => outputs * features;

    /// <inheritdoc/>
    public override double Value(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y) => AddGradient(x, a, y, 0, []);

    /// <inheritdoc/>
    public override double AddGradient(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, double factor, Span<double> gradient)
    {
        double sum = 0;
        for (int c = 0; c < outputs; c++)
        {
            double residual = Predict(x, a, c) - y[c];
            sum += residual * residual;
            if (factor != 0) Add(2 * factor * residual, a, gradient[(c * a.Length)..]);
        }
        return sum;
    }

    /// <inheritdoc/>
    public override void Curvature(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, Span<double> to)
    {
        to.Clear();
        for (int c = 0; c < outputs; c++) to[c * outputs + c] = 2;
    }

    /// <inheritdoc/>
    public override double Predict(ReadOnlySpan<double> x, ReadOnlySpan<double> a, int output) => Dot(x[(output * a.Length)..], a);

    /// <inheritdoc/>
    public override double Smoothness(double square) => 2 * square;

    /// <summary>2(|a|·reach + |y|)|a|.</summary>
    public override double GradientBound(double size, double y, double reach) => 2 * (size * reach + Math.Abs(y)) * size;

    /// <summary>1/(2r²) for the largest residual r.</summary>
    public override double ExpConcavity(double size, double largestTarget, double reach) => 1 / (2 * Math.Pow(size * reach + largestTarget, 2));

    /// <inheritdoc/>
    public override double? Target(double given) => given;
}
