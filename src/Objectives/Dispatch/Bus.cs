using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Dispatch;

/// <summary>
/// A node's part of the dual of economic dispatch, min Σ c(p) with Σ p = Σ demand. At the price λ it is f(λ) = Σ max (λp − c(p)) − λ·demand
/// over its generators, so f′ is its surplus. Where the mean of all f is least, supply meets demand at the least cost. d = 1.
/// </summary>
/// <param name="demand">What the node needs.</param>
/// <param name="generators">What it has; may be empty.</param>
internal sealed class Bus(double demand, Generator[] generators) : ITwiceDifferentiable
{
    /// <summary>What the node needs.</summary>
    public double Demand => demand;

    /// <inheritdoc/>
    public int Dimension => 1;

    /// <summary>0: beyond the limits, the price changes nothing.</summary>
    public double Mu => 0;

    /// <inheritdoc/>
    public double L { get; } = generators.Where(g => g.Min < g.Max).Sum(g => 1 / (2 * g.A));

    /// <inheritdoc/>
    public bool IsQuadratic => false;

    /// <summary>What it makes at a price.</summary>
    public double Output(double price)
    {
        double sum = 0;
        foreach (Generator g in generators) sum += g.Output(price);
        return sum;
    }

    /// <summary>What that costs.</summary>
    public double Cost(double price) => generators.Sum(g => g.Cost(g.Output(price)));

    /// <summary>How fast the output rises with the price.</summary>
    public double Slope(double price) => generators.Where(g => g.Min < g.Output(price) && g.Output(price) < g.Max).Sum(g => 1 / (2 * g.A));

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x) => x[0] * (Output(x[0]) - demand) - Cost(x[0]);

    /// <inheritdoc/>
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        gradient.Clear();
        gradient[0] = Output(x[0]) - demand;
    }

    /// <inheritdoc/>
    public void AddHessian(ReadOnlySpan<double> x, double scale, Matrix<double> h) => h[0, 0] += scale * Slope(x[0]);

    /// <inheritdoc/>
    public void AddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result) => result[0] += scale * Slope(x[0]) * v[0];

    /// <inheritdoc/>
    public double Divergence(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        (double λ, double other) = (x[0], y[0]);
        return Math.Max(0, generators.Sum(g => (g.Output(λ) - g.Output(other)) * (λ - g.B - g.A * (g.Output(λ) + g.Output(other)))));
    }
}
