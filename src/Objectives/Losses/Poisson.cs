using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Objectives.Losses;

/// <summary>exp(t) − b t: the likelihood of a count b whose mean is exp(t), but for what does not depend on t. It has no L: gradient methods need a step-size.</summary>
[Choice("poisson", "exp(t) − b t for counts b with mean exp(t); methods need a step-size")]
internal sealed record Poisson : LinkLoss<Poisson.Formulas>
{
    /// <inheritdoc/>
    public override Labels Labels => Labels.Counts;

    /// <inheritdoc/>
    protected override Formulas Link => default;

    /// <summary>The mean count.</summary>
    public override ResponseFunction Response => ResponseFunction.Exponential;

    /// <summary>φ.</summary>
    public readonly struct Formulas : IPointwiseLoss, IExpandsEight
    {
        /// <inheritdoc/>
        public double MinCurvature => 0;

        /// <inheritdoc/>
        public double MaxCurvature => double.PositiveInfinity;

        /// <inheritdoc/>
        public double Value(double t, double b) => Math.Exp(t) - b * t;

        /// <inheritdoc/>
        public Vector512<double> Slope(Vector512<double> t, Vector512<double> b) => VectorMath.Exp(t) - b;

        /// <inheritdoc/>
        public double Curvature(double t, double b) => Math.Exp(t);

        /// <summary>exp(t)(exp(Δ) − 1 − Δ).</summary>
        public double Divergence(double t, double delta, double b) =>
            Math.Exp(t) * (Math.Abs(delta) > 1 ? Math.Exp(delta) - 1 - delta : delta * delta * Segment.Remainder(s => Math.Exp(s * delta)));

        Derivatives IExpandsEight.Expand(Vector512<double> t, Vector512<double> b)
        {
            Vector512<double> mean = VectorMath.Exp(t);
            return new(mean - b * t, mean - b, mean);
        }
    }
}
