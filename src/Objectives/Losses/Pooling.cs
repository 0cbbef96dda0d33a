using Gossip.Core;

namespace Gossip.Objectives.Losses;

/// <summary>
/// Keeps loss and penalties in balance when weighted nodes leave a graph. Node i minimises wᵢℓᵢ + (l2/2)|x|² + r, and the wᵢ of all nodes
/// have the mean 1. Those of the remaining nodes have another mean w̄, so their sum would weigh the penalties 1/w̄ times too much.
/// The nodes therefore minimise a·wᵢℓᵢ + b·((l2/2)|x|² + r) with b/a = w̄, whose mean is b times the objective of their pooled rows.
/// Neither a nor b is above 1, so a step size that was stable stays so.
/// </summary>
/// <param name="MeanWeight">w̄, above zero.</param>
/// <param name="L2">The factor of |x|²/2.</param>
/// <param name="Free">The intercepts that this penalty leaves out.</param>
internal sealed record Pooling(double MeanWeight, double L2, FreeIntercepts Free = default)
{
    /// <summary>Changes nothing.</summary>
    public static Pooling None { get; } = new(1, 0);

    /// <summary>b.</summary>
    public double OfPenalties => Math.Min(1, MeanWeight);

    /// <summary>a.</summary>
    private double OfLoss => Math.Min(1, 1 / MeanWeight);

    /// <summary>The pooling for a mean weight; <see cref="None"/> where that is 1 but for rounding, or where no row counts.</summary>
    public static Pooling Of(double meanWeight, double l2, FreeIntercepts free = default) =>
        meanWeight > 0 && Math.Abs(meanWeight - 1) > 1e-12 ? new(meanWeight, l2, free) : None;

    /// <summary>The gradient of a node's pooled objective is the sum of its own gradient and its penalised part of x, with these factors.</summary>
    public (double OfGradient, double OfPoint) Factors => (OfLoss, (OfPenalties - OfLoss) * L2);

    /// <summary>Turns a node's gradient at x into that of its pooled objective.</summary>
    public void Correct(ReadOnlySpan<double> x, Span<double> gradient)
    {
        if (MeanWeight == 1)
            return;
        (double a, double rest) = Factors;
        for (int k = 0; k < gradient.Length; k++)
            gradient[k] = a * gradient[k] + rest * x[k];
        Free.Release(OfPenalties - a, x, gradient);
    }

    /// <summary>Turns a node's loss at x, which is padded, into that of its pooled objective.</summary>
    public double Correct(ReadOnlySpan<double> x, double value) =>
        MeanWeight == 1 ? value : OfLoss * value + (OfPenalties - OfLoss) * (L2 / 2 * InOrder.Dot(x, x) - Free.Penalty(x));

    /// <summary>What becomes of a lower or upper bound on the nodes' curvature, such as μ or L.</summary>
    public double Bound(double curvature) =>
        MeanWeight == 1 ? curvature : OfLoss * Math.Max(0, curvature - L2) + OfPenalties * Math.Min(curvature, L2);

    /// <summary>What becomes of μ. Beside free intercepts, the penalty has no known share of it.</summary>
    public double LowerBound(double mu) => Free.AreNone ? Bound(mu) : Math.Min(OfLoss, OfPenalties) * mu;

    /// <summary>b·r.</summary>
    public IProximal Scaled(IProximal term) => MeanWeight < 1 ? new ScaledTerm(term, OfPenalties) : term;

    private sealed class ScaledTerm(IProximal term, double factor) : IProximal
    {
        public void Prox(Span<double> x, double t) => term.Prox(x, factor * t);

        public double Value(ReadOnlySpan<double> x) => factor * term.Value(x);
    }
}
