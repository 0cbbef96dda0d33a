namespace Gossip.Objectives.Likelihoods;

/// <summary>Least squares as the likelihood of normal errors, whose variance is σ² over the row's weight.</summary>
internal sealed class GaussianFamily() : PointwiseFamily(Losses.SquareLoss.OfOutputs, fromTargets: true)
{
    public override bool IsLikelihood => true;

    public override void AddMoments(double target, double offset, double weight, Span<double> moments)
    {
        moments[0] += weight * (target - offset);
        moments[1] += weight * (target - offset) * (target - offset);
        moments[2] += Math.Log(weight);
    }

    public override Deviances Deviances(RowTotals totals, bool hasIntercept)
    {
        Span<double> moments = totals.TargetMoments;
        double explainedByMean = hasIntercept ? moments[0] * moments[0] / totals.Weight : 0;
        // σ² counts as one more parameter.
        double aic = totals.Rows * (Math.Log(2 * Math.PI * totals.Loss / totals.Rows) + 1) - moments[2] + 2;
        return new(totals.Loss, moments[1] - explainedByMean, aic);
    }
}
