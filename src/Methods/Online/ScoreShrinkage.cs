using System.Runtime.InteropServices;

namespace Gossip.Methods.Online;

/// <summary>
/// The <see cref="ScoreTrust"/> of numeric targets, which may have any unit and any zero. It predicts by m + a·(s − m), where m is the
/// running mean of the scores s, and 0 ≤ a ≤ 1. So the offset is (1 − a)·m, and only the factor takes a Newton step.
/// </summary>
internal static class ScoreShrinkage
{
    /// <summary>The largest curvature that is remembered. One absurd score would otherwise stop the factor for long.</summary>
    private const double LargestCurvature = 1e6;

    /// <summary>So many rows like the present one count as known in a step, so that the first rows do not spoil a start.</summary>
    private const double PriorRows = 20;

    /// <summary>Judges a on a row, and takes its step.</summary>
    /// <param name="state">The state of <see cref="LiveModel.TrustKey"/>, which has counted the row.</param>
    /// <param name="scores">The scores s before the row.</param>
    /// <param name="residuals">Their residuals, each in the unit that stands beside it. A unit of 0 means that it has none yet.</param>
    /// <param name="weight">The row's weight.</param>
    /// <param name="hasOffsets">Whether the model has intercepts. Otherwise m is 0.</param>
    public static void Learn(
        FeatureState state,
        ReadOnlySpan<double> scores,
        ReadOnlySpan<(double Value, double Unit)> residuals,
        double weight,
        bool hasOffsets
    )
    {
        Span<Shrinkage> terms = MemoryMarshal.Cast<Trust, Shrinkage>(state.Trusts);
        ref Shrinkage first = ref terms[0];
        double slope = 0;
        double curvature = 0;
        for (int k = 0; k < terms.Length; k++)
        {
            double d = residuals[k].Unit > 0 ? (scores[k] - terms[k].Mean) / residuals[k].Unit : 0;
            slope += residuals[k].Value * d;
            curvature += d * d;
        }
        if (!double.IsFinite(curvature * weight))
            return;

        double e = first.Excess;
        ref double lead = ref state.Moments.Mean;
        lead = WeightAverage.LeadAfter(lead, saved: -e * slope - e * e * curvature / 2, weight);
        double sum = (1 - 1 / ScoreTrust.Memory) * first.Curvature + weight * curvature;
        double prior = ScoreTrust.PriorOfFactor + PriorRows * curvature;
        first.Excess = Math.Clamp(e - weight * (slope + e * curvature) / (prior + sum), -1, 0);
        first.Curvature = Math.Min(sum, LargestCurvature);

        long rows = (long)++first.Rows;
        for (int k = 0; hasOffsets && k < terms.Length; k++)
        {
            terms[k].Mean += WeightAverage.RateOf(rows, rows) * (scores[k] - terms[k].Mean);
            terms[k].Offset = -first.Excess * terms[k].Mean;
        }
    }

    /// <summary>A <see cref="Trust"/> of a numeric target. Only the first has the excess, the rows and the curvature.</summary>
    private struct Shrinkage
    {
        /// <summary>a − 1.</summary>
        public double Excess;

        /// <summary>(1 − a)·m.</summary>
        public double Offset;

        /// <summary>m.</summary>
        public double Mean;

        /// <summary>The rows since the learner's last start.</summary>
        public double Rows;

        /// <summary>The fading sum of the second derivatives by a.</summary>
        public double Curvature;
    }
}
