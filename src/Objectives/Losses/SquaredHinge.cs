using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Objectives.Losses;

/// <summary>max(0, 1 − b t)², b = ±1: rows beyond the margin count nothing.</summary>
[Choice("squared-hinge", "max(0, 1 − b t)² for two classes: a support vector machine")]
internal sealed record SquaredHinge : LinkLoss<SquaredHinge.Formulas>
{
    /// <inheritdoc/>
    public override Labels Labels => Labels.Signs;

    /// <inheritdoc/>
    protected override Formulas Link => default;

    /// <summary>φ.</summary>
    public readonly struct Formulas : IPointwiseLoss
    {
        /// <inheritdoc/>
        public double MinCurvature => 0;

        /// <inheritdoc/>
        public double MaxCurvature => 2;

        /// <inheritdoc/>
        public double Value(double t, double b) => Math.Max(0, 1 - b * t) is var m ? m * m : 0;

        /// <inheritdoc/>
        public Vector512<double> Slope(Vector512<double> t, Vector512<double> b) => Vector512.Create(-2.0) * b * Vector512.Max(Vector512<double>.Zero, Vector512<double>.One - b * t);

        /// <inheritdoc/>
        public double Curvature(double t, double b) => b * t < 1 ? 2 : 0;

        /// <summary>With m = 1 − bt and its positive part p: (p′ − p)² − 2p·min(0, m′).</summary>
        public double Divergence(double t, double delta, double b)
        {
            double p = Math.Max(0, 1 - b * t), m = 1 - b * (t + delta), change = m > 0 && p > 0 ? -b * delta : Math.Max(0, m) - p;
            return change * change - 2 * p * Math.Min(0, m);
        }
    }
}
