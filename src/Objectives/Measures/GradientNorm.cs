using Gossip.Core;

namespace Gossip.Objectives.Measures;

/// <summary>|∇F(x̄)|, with the rows of all nodes.</summary>
[Choice("gradient-norm", "|∇F| at the nodes' mean or the server's model, with the rows of all nodes")]
internal sealed record GradientNorm : Measure
{
    /// <inheritdoc/>
    public override MeasureKind Kind => MeasureKind.Distance;

    /// <inheritdoc/>
    public override double Of(Snapshot now)
    {
        double[] gradient = new double[now.Mean.Length];
        now.Problem.Gradient(now.Mean, gradient);
        return Math.Sqrt(gradient.Sum(g => g * g));
    }
}
