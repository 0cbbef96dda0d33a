using Gossip.Objectives.Losses;
using MathNet.Numerics;

namespace Gossip.Objectives.Likelihoods;

/// <summary>The likelihood of counts b with the mean exp(t).</summary>
internal sealed class PoissonFamily : GlmFamily
{
    public override bool IsLikelihood => true;

    public override bool HasDispersion => false;

    public override bool IsNonnegative => false;

    public override string Ratio => "rate ratio";

    public override double Suggest(double target) => Math.Log(target + 0.5);

    public override PredictionLoss LossOf(int outputs) => new PointwiseLoss<Poisson.Formulas>(default, outputs);

    public override void AddMoments(double target, double offset, double weight, Span<double> moments)
    {
        moments[0] += weight * target;
        moments[1] += weight * Math.Exp(offset);
        moments[2] += target > 0 ? weight * target * (Math.Log(target) - 1) : 0;
        moments[3] += weight * target * offset;
        moments[4] +=
            weight
            * (double.IsInteger(target) && target < 170 ? SpecialFunctions.FactorialLn((int)target) : SpecialFunctions.GammaLn(target + 1));
    }

    public override double? Events(RowTotals totals) => totals.TargetMoments[0];

    public override bool MayBeOverdispersed(RowTotals totals) => true;

    public override Deviances Deviances(RowTotals totals, bool hasIntercept)
    {
        Span<double> moments = totals.TargetMoments;
        (double counts, double exposure, double saturated) = (moments[0], moments[1], -moments[2]);
        double intercept = hasIntercept ? Math.Log(counts / exposure) : 0;
        double nullLoss = Math.Exp(intercept) * exposure - intercept * counts - moments[3];
        return new(2 * (totals.Loss - saturated), 2 * (nullLoss - saturated), 2 * (totals.Loss + moments[4]));
    }
}
