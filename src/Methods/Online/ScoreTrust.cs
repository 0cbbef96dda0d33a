using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>
/// Learns how far a model of probabilities or counts may trust its scores s (docs/methods/online.md, "Live rows"). It predicts by a·s + b,
/// with one factor a and an offset b for each score, which take a Newton step after each row. Many weights that have seen few rows add up
/// to noise. The factor then falls, and at 0 the model is the base rate. Neither changes what the weights learn.
/// Both add noise of their own, and lag behind a drift. So they count by the loss that they have lately saved, as the mean of weights does.
/// </summary>
internal sealed class ScoreTrust(RowLoss loss, int outputs, bool hasOffsets, bool isOfCounts)
{
    /// <summary>The curvatures that the factor and an offset have without any row.</summary>
    public const double PriorOfFactor = 1;
    private const double PriorOfOffset = 0.25;

    /// <summary>The curvatures fade over so many rows.</summary>
    public const double Memory = 2000;

    /// <summary>The lead in a new model. In one that has been trained before, it begins at 0.</summary>
    private const double FirstLead = 4;

    /// <summary>A score counts as at most this in a step. An absurd one would otherwise stop the factor for long.</summary>
    private const double LargestScore = 30;

    /// <summary>Classes that can be separated would drive the factor up for ever.</summary>
    private const double LargestFactor = 4;

    /// <summary>The factor may grow by 1 in so many rows. Before a rare class has come, all scores seem to be too timid.</summary>
    private const double RowsToGrow = 1000;

    private readonly double[] _slopes = new double[outputs];
    private readonly double[] _rescaled = new double[outputs];

    /// <summary>The factor that predicts, from the state of <see cref="LiveModel.TrustKey"/>.</summary>
    public static double FactorOf(FeatureState state) => 1 + WeightAverage.BlendAt(state.Moments.Mean) * state.Trusts[0].Excess;

    /// <summary>The offset that predicts.</summary>
    public static double OffsetOf(FeatureState state, int output) =>
        WeightAverage.BlendAt(state.Moments.Mean) * state.Trusts[output].Offset;

    /// <summary>Judges a and b on a row, and takes their step.</summary>
    /// <param name="state">The state of <see cref="LiveModel.TrustKey"/>, which has counted the row.</param>
    /// <param name="scores">The scores s before the row.</param>
    /// <param name="y">The row's label.</param>
    /// <param name="weight">The row's weight.</param>
    /// <param name="isRepeated">Whether the weights have learned the row before. It is then no reason for a factor above 1.</param>
    public void Learn(FeatureState state, ReadOnlySpan<double> scores, ReadOnlySpan<double> y, double weight, bool isRepeated)
    {
        Span<Trust> terms = state.Trusts;
        ref double lead = ref state.Moments.Mean;
        if (state.Rows == 1 && !scores.ContainsAnyExcept(0))
            lead = FirstLead;
        for (int k = 0; k < outputs; k++)
            _rescaled[k] = (1 + terms[0].Excess) * scores[k] + terms[k].Offset;
        Array.Clear(_slopes);
        double saved = loss.Value(scores, [1], y) - loss.AddGradient(_rescaled, [1], y, 1, _slopes);
        if (!double.IsFinite(saved) || Math.Abs(_slopes[0]) > SparseLearner.LargestNumber)
            return;
        lead = WeightAverage.LeadAfter(lead, saved, weight);
        Step(terms, scores, y, weight, isRepeated || isOfCounts ? 1 : Math.Min(LargestFactor, 1 + state.Rows / RowsToGrow));
    }

    private void Step(Span<Trust> terms, ReadOnlySpan<double> scores, ReadOnlySpan<double> y, double weight, double largest)
    {
        const double Kept = 1 - 1 / Memory;
        // Among several classes, only differences of scores count. So they are measured from their expectation.
        double centre = 0;
        for (int k = 0; outputs > 1 && k < outputs; k++)
            centre += ChanceOf(k, y[0]) * scores[k];

        // The Hessian is an arrow, so the offsets are eliminated one by one.
        double gradient = 0;
        double curvature = PriorOfFactor;
        for (int k = 0; k < outputs; k++)
        {
            ref Trust term = ref terms[k];
            double s = Math.Clamp(scores[k] - centre, -LargestScore, LargestScore);
            double h = weight * CurvatureOf(k, y[0]);
            term.OfFactor = Kept * term.OfFactor + h * s * s;
            term.OfBoth = Kept * term.OfBoth + h * s;
            term.OfOffset = Kept * term.OfOffset + h;
            double coupling = hasOffsets ? term.OfBoth / (PriorOfOffset + term.OfOffset) : 0;
            gradient += weight * _slopes[k] * (s - coupling);
            curvature += Math.Max(0, term.OfFactor - coupling * term.OfBoth);
        }

        double before = 1 + terms[0].Excess;
        double factor = Math.Clamp(before - gradient / curvature, 0, largest);
        terms[0].Excess = factor - 1;
        for (int k = 0; hasOffsets && k < outputs; k++)
            terms[k].Offset -= (weight * _slopes[k] + terms[k].OfBoth * (factor - before)) / (PriorOfOffset + terms[k].OfOffset);
    }

    /// <summary>The second derivative of the loss by a score, or more where the label is so unlikely that a step would overshoot.</summary>
    private double CurvatureOf(int k, double label)
    {
        if (isOfCounts)
            return Math.Max(_slopes[k] + label, -_slopes[k] / 4);
        double p = ChanceOf(k, label);
        return Math.Max(outputs == 1 ? p * (1 - p) : p, _slopes[k] * _slopes[k] / 4);
    }

    /// <summary>The probability p of a score, from its slope p − y.</summary>
    private double ChanceOf(int k, double label) => _slopes[k] + ((outputs == 1 ? label > 0 : label == k) ? 1 : 0);
}

/// <summary>What <see cref="ScoreTrust"/> knows of one score. It is merged and saved as a <see cref="Weight"/>.</summary>
internal struct Trust
{
    /// <summary>a − 1. Only that of the first score counts.</summary>
    public double Excess;

    /// <summary>b.</summary>
    public double Offset;

    /// <summary>The fading sums of the second derivatives by a and b, by b alone, and by a alone.</summary>
    public double OfBoth;
    public double OfOffset;
    public double OfFactor;
}
