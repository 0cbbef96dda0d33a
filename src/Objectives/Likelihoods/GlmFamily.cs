using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Likelihoods;

/// <summary>The statistics that belong to a smooth loss of linear predictions, where it is a likelihood.</summary>
internal abstract class GlmFamily
{
    /// <summary>Whether the loss is a negative log-likelihood, up to a factor and a constant. Only these have classical standard errors.</summary>
    public virtual bool IsLikelihood => false;

    /// <summary>Whether that factor has to be estimated from the residuals.</summary>
    public virtual bool HasDispersion => true;

    public virtual bool IsQuadratic => false;

    /// <summary>Whether no loss is below zero.</summary>
    public virtual bool IsNonnegative => true;

    /// <summary>The name of exp(coefficient); null where it has no meaning.</summary>
    public virtual string? Ratio => null;

    /// <summary>The family of a loss; null where it has a kink, or is no loss of linear predictions.</summary>
    public static GlmFamily? Of(RowsLoss? loss) =>
        loss switch
        {
            SoftmaxLoss => new MultinomialFamily(),
            LogisticLoss => new BinomialFamily(),
            CoxLoss => new CoxFamily(),
            Poisson => new PoissonFamily(),
            SquareLoss => new GaussianFamily(),
            MultiOutputLoss => new PointwiseFamily(SquareLoss.OfOutputs, fromTargets: true),
            _ when loss?.OfPredictions(1) is { MaxCurvature: < double.PositiveInfinity } => new PointwiseFamily(
                outputs => loss.OfPredictions(outputs)!,
                loss.Labels == Labels.Numbers
            ),
            _ => null,
        };

    /// <summary>Writes the sums of a request over some rows, on the CPU.</summary>
    public virtual void Sum(ModelShape shape, FitRows rows, SumRequest request, RowTotals totals) =>
        new RowPass(this, shape, rows, request, totals).Run();

    /// <summary>The loss itself, which gradient methods take too.</summary>
    public abstract PredictionLoss LossOf(int outputs);

    /// <summary>A prediction that suits a target.</summary>
    public virtual double Suggest(double target) => 0;

    /// <summary>Adds a row to the sums, at most five, that <see cref="Deviances"/> needs.</summary>
    public virtual void AddMoments(double target, double offset, double weight, Span<double> moments) { }

    /// <summary>The deviances of a model; null where the loss is no likelihood.</summary>
    /// <param name="totals">The model's sums, with <see cref="Wanted.Scores"/>.</param>
    /// <param name="hasIntercept">Whether the null model has an intercept. Else it predicts the offsets.</param>
    public virtual Deviances? Deviances(RowTotals totals, bool hasIntercept) => null;

    /// <summary>The number of events in the scores of a model; null where the target counts none.</summary>
    public virtual double? Events(RowTotals totals) => null;

    /// <summary>Whether the scored targets are counts or proportions, which may vary more than the likelihood allows.</summary>
    public virtual bool MayBeOverdispersed(RowTotals totals) => false;

    /// <summary>−2 log-likelihood of predicting each class by its share.</summary>
    protected static double DevianceOfShares(RowTotals totals)
    {
        double sum = 0;
        foreach (double weight in totals.ClassWeights)
            sum -= weight > 0 ? 2 * weight * Math.Log(weight / totals.Weight) : 0;
        return sum;
    }
}

/// <summary>A loss that each output has by itself.</summary>
/// <param name="lossOf">That loss for so many outputs.</param>
/// <param name="fromTargets">Whether a target is its own best prediction.</param>
internal class PointwiseFamily(Func<int, PredictionLoss> lossOf, bool fromTargets) : GlmFamily
{
    public override bool IsQuadratic => lossOf(1) is var loss && loss.MinCurvature == loss.MaxCurvature;

    public override double Suggest(double target) => fromTargets ? target : 0;

    public override PredictionLoss LossOf(int outputs) => lossOf(outputs);
}
