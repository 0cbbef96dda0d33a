using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Likelihoods;

/// <summary>Softmax as the likelihood of several classes: φ(t; b) = log Σₒ exp(tₒ) − t_b.</summary>
internal sealed class MultinomialFamily : GlmFamily
{
    public override bool IsLikelihood => true;

    public override bool HasDispersion => false;

    public override PredictionLoss LossOf(int outputs) => new Softmax(outputs);

    public override Deviances Deviances(RowTotals totals, bool hasIntercept)
    {
        double ofEqualShares = 2 * totals.Weight * Math.Log(totals.ClassWeights.Length);
        return new(2 * totals.Loss, hasIntercept ? DevianceOfShares(totals) : ofEqualShares, 2 * totals.Loss);
    }
}
