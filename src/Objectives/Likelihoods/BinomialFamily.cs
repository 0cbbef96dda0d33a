using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Objectives.Likelihoods;

/// <summary>The logistic loss as the likelihood of two classes, b = ±1.</summary>
internal sealed class BinomialFamily : GlmFamily
{
    public override bool IsLikelihood => true;

    public override bool HasDispersion => false;

    public override string Ratio => "odds ratio";

    /// <summary>The log-odds of a probability of 3/4 for the row's own class.</summary>
    public override double Suggest(double target) => Math.Log(3) * target;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Expand(Expansion block, int outputs)
    {
        for (int r = 0; r < Design.Block; r += 8)
        {
            Vector512<double> b = Vector512.Create(block.Targets, r);
            Vector512<double> margin = b * Vector512.Create(block.Predictions, r);
            Vector512<double> small = VectorMath.Exp(-Vector512.Abs(margin));
            Vector512<double> sum = Vector512<double>.One + small;
            Vector512<double> larger = Vector512<double>.One / sum;
            Vector512<double> isWrong = Vector512.LessThan(margin, Vector512<double>.Zero);
            // The second term restores what rounding took from 1 + small.
            Vector512<double> log = VectorMath.Log(sum) + (small - (sum - Vector512<double>.One)) * larger;
            (log - (isWrong & margin)).CopyTo(block.Values, r);
            (-b * Vector512.ConditionalSelect(isWrong, larger, small * larger)).CopyTo(block.Slopes, r);
            (small * larger * larger).CopyTo(block.Curvatures, r);
        }
        for (int r = 0; r < Design.Block; r++)
            block.Chosen[r] = block.Predictions[r] > 0 ? 1 : 0;
    }

    public override void AddMoments(double target, double offset, double weight, Span<double> moments)
    {
        moments[0] += offset == 0 ? 0 : 1;
        moments[1] += weight * default(LogisticPointwise).Value(offset, target);
    }

    public override Deviances Deviances(RowTotals totals, bool hasIntercept)
    {
        bool hasOffsets = totals.TargetMoments[0] > 0;
        double withIntercept = hasOffsets ? double.NaN : DevianceOfShares(totals);
        return new(2 * totals.Loss, hasIntercept ? withIntercept : 2 * totals.TargetMoments[1], 2 * totals.Loss);
    }
}
