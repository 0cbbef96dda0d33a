using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Objectives.Likelihoods;

/// <summary>Softmax as the likelihood of several classes: φ(t; b) = log Σₒ exp(tₒ) − t_b.</summary>
internal sealed class MultinomialFamily : GlmFamily
{
    /// <summary>Smaller probabilities count as this, since their products would be subnormal numbers, which are slow.</summary>
    private const double LeastLogShare = -100;

    public override bool IsLikelihood => true;

    public override bool HasDispersion => false;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Expand(Expansion block, int outputs)
    {
        (double[] t, double[] p, int end) = (block.Predictions, block.Shares, outputs * Design.Block);
        for (int r = 0; r < Design.Block; r += 8)
        {
            Vector512<double> largest = Vector512.Create(t, r);
            for (int at = r; at < end; at += Design.Block)
                largest = Vector512.Max(largest, Vector512.Create(t, at));
            Vector512<double> sum = default;
            for (int at = r; at < end; at += Design.Block)
            {
                Vector512<double> share = VectorMath.Exp(Vector512.Max(Vector512.Create(t, at) - largest, Vector512.Create(LeastLogShare)));
                share.CopyTo(p, at);
                sum += share;
            }
            for (int at = r; at < end; at += Design.Block)
            {
                Vector512<double> share = Vector512.Create(p, at) / sum;
                share.CopyTo(p, at);
                share.CopyTo(block.Slopes, at);
                (share - share * share).CopyTo(block.Curvatures, at);
            }
            (largest + VectorMath.Log(sum)).CopyTo(block.Values, r);
        }
        for (int r = 0; r < Design.Block; r++)
        {
            int own = (int)block.Targets[r] * Design.Block + r;
            block.Values[r] -= t[own];
            block.Slopes[own] -= 1;
            int best = r;
            for (int at = r; at < end; at += Design.Block)
                best = t[at] > t[best] ? at : best;
            block.Chosen[r] = best / Design.Block;
        }
    }

    public override Deviances Deviances(RowTotals totals, bool hasIntercept)
    {
        double ofEqualShares = 2 * totals.Weight * Math.Log(totals.ClassWeights.Length);
        return new(2 * totals.Loss, hasIntercept ? DevianceOfShares(totals) : ofEqualShares, 2 * totals.Loss);
    }
}
