using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Likelihoods;

/// <summary>Softmax as the likelihood of several classes: φ(t; b) = log Σₒ exp(tₒ) − t_b.</summary>
internal sealed class MultinomialFamily : GlmFamily
{
    /// <summary>Smaller probabilities count as this, since their products would be subnormal numbers, which are slow.</summary>
    private const double LeastLogShare = -100;

    public override bool IsLikelihood => true;

    public override bool HasDispersion => false;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override unsafe void Expand(Expansion block, int outputs)
    {
        (double[] t, double[] p, int end) = (block.Predictions, block.Shares, outputs * Design.Block);
        for (int r = 0; r < Design.Block; r += 8)
        {
            Vector512<double> largest;
            Vector512<double> sum;
            fixed (
                double* from = &t[r],
                    to = &p[r]
            )
                (largest, sum) = Softmax.Exponentiate(new(from, Design.Block), outputs, LeastLogShare, new(to, Design.Block));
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
