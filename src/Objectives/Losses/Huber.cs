using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Objectives.Losses;

/// <summary>With r = t − b: r²/2 up to δ, and δ(|r| − δ/2) beyond (Huber, 1964). Rows far out pull no harder than those at δ.</summary>
/// <param name="Delta">δ.</param>
[Choice("huber", "r²/2 for residuals up to delta, linear beyond: robust to outliers (Huber, 1964)")]
internal sealed record Huber([Key("the residual beyond which the loss is linear", Above = 0)] double Delta = 1) : LinkLoss<Huber.Formulas>
{
    /// <inheritdoc/>
    protected override Formulas Link => new(Delta);

    /// <summary>φ.</summary>
    public readonly struct Formulas(double δ) : IPointwiseLoss
    {
        /// <inheritdoc/>
        public double MinCurvature => 0;

        /// <inheritdoc/>
        public double MaxCurvature => 1;

        /// <inheritdoc/>
        public double Value(double t, double b) => Math.Abs(t - b) is var r && r <= δ ? r * r / 2 : δ * (r - δ / 2);

        /// <inheritdoc/>
        public Vector512<double> Slope(Vector512<double> t, Vector512<double> b) => Vector512.Min(Vector512.Max(t - b, Vector512.Create(-δ)), Vector512.Create(δ));

        /// <inheritdoc/>
        public double Curvature(double t, double b) => Math.Abs(t - b) <= δ ? 1 : 0;

        /// <summary>With e how far a residual is beyond ±δ: ((Δ + e)² − e′²)/2.</summary>
        public double Divergence(double t, double delta, double b)
        {
            double e = Beyond(t - b), after = Beyond(t - b + delta);
            if (e * after > 0) return 0;
            return (delta + e - after) * (delta + e + after) / 2;
        }

        private double Beyond(double r) => r - Math.Clamp(r, -δ, δ);
    }
}
