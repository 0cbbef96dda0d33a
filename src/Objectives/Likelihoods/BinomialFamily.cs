using Gossip.Objectives.Losses;
using MathNet.Numerics;

namespace Gossip.Objectives.Likelihoods;

/// <summary>The logistic loss as the likelihood of two classes, b = ±1, or of a proportion y of w trials, b = 2y − 1.</summary>
internal sealed class BinomialFamily : GlmFamily
{
    private static readonly double s_lossAtZero = default(LogisticPointwise).Value(0, 1);

    public override bool IsLikelihood => true;

    public override bool HasDispersion => false;

    public override string Ratio => "odds ratio";

    /// <summary>Whether some of the scored targets lie between the two classes.</summary>
    public static bool HasProportions(RowTotals totals) => totals.TargetMoments[4] > 0;

    /// <summary>The log-odds of a probability of 3/4 for the row's own class.</summary>
    public override double Suggest(double target) => Math.Log(3) * target;

    public override PredictionLoss LossOf(int outputs) => Logistic.Loss;

    public override void AddMoments(double target, double offset, double weight, Span<double> moments)
    {
        double y = (1 + target) / 2;
        moments[0] += offset == 0 ? 0 : 1;
        moments[1] += weight * (y * LossAt(offset, 1) + (1 - y) * LossAt(offset, -1));
        if (y is 0 or 1)
            return;
        // The loss of the saturated model, the logarithm of the binomial coefficient, and the number of fractions.
        moments[2] -= weight * (y * Math.Log(y) + (1 - y) * Math.Log(1 - y));
        moments[3] -= Math.Log(weight + 1) + SpecialFunctions.BetaLn(weight * y + 1, weight * (1 - y) + 1);
        moments[4]++;
    }

    public override double? Events(RowTotals totals) =>
        HasProportions(totals) ? totals.ClassWeights[1] : totals.Confusion[2] + totals.Confusion[3];

    public override bool MayBeOverdispersed(RowTotals totals) => HasProportions(totals);

    public override Deviances Deviances(RowTotals totals, bool hasIntercept)
    {
        Span<double> moments = totals.TargetMoments;
        (bool hasOffsets, double saturated) = (moments[0] > 0, 2 * moments[2]);
        double withIntercept = hasOffsets ? double.NaN : DevianceOfShares(totals);
        double ofNull = hasIntercept ? withIntercept : 2 * moments[1];
        return new(2 * totals.Loss - saturated, ofNull - saturated, 2 * (totals.Loss - moments[3]));
    }

    private static double LossAt(double t, double b) => t == 0 ? s_lossAtZero : default(LogisticPointwise).Value(t, b);
}
