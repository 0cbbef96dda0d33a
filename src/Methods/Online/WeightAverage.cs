using System.Runtime.CompilerServices;
using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>
/// The running mean of the weights of a model of probabilities (docs/methods/online.md, "Live rows"). The last point follows a drift,
/// but swings about the truth where there is none. So the model predicts by a blend of both, which goes by their recent losses.
/// The mean never changes what the last point learns.
/// </summary>
internal sealed class WeightAverage(RowLoss loss, LiveModel model)
{
    /// <summary>The n-th value of a weight counts this/n in its mean, so that the first points are soon forgotten.</summary>
    private const double Recency = 3;

    /// <summary>The mean fades over at most so many rows.</summary>
    private const double Memory = 10_000;

    /// <summary>The lead is the loss that the mean has saved, kept between 0 and this. So a drift costs at most about that much.</summary>
    private const double MostLead = 8;

    /// <summary>The mean's fraction of the blend rises from 0 to 1 between these leads.</summary>
    private const double LeastLead = 1;
    private const double FullLead = 5;

    private readonly double[] _scores = new double[model.Outputs];
    private readonly double[] _slopes = new double[model.Outputs];

    /// <summary>The mean's fraction of the blend.</summary>
    public static double BlendAt(double lead) => Math.Clamp((lead - LeastLead) / (FullLead - LeastLead), 0, 1);

    /// <summary>A lead after a row of some weight, on which so much loss was saved.</summary>
    public static double LeadAfter(double lead, double saved, double weight)
    {
        // A heavy row leaves a debt. Otherwise, light rows would soon make up for any loss on it.
        double least = Math.Min(lead, -MostLead * Math.Max(0, weight - 1));
        return Math.Clamp(lead + weight * saved, least, MostLead);
    }

    /// <summary>The weight of a new point in the mean of a weight that so many of all rows have had.</summary>
    public static double RateOf(long rows, long allRows) => RateAt(rows, RecencyAfter(allRows));

    /// <summary>What the n-th value of a weight counts after so many rows in all, times n.</summary>
    public static double RecencyAfter(long allRows) => Math.Max(Recency, allRows / Memory);

    /// <inheritdoc cref="RateOf"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double RateAt(long rows, double recency) => double.MinNative(1, recency / rows);

    /// <summary>Returns the lead after a row, on which the last point had some scores and a loss.</summary>
    /// <param name="lead">The lead before the row.</param>
    /// <param name="scores">The scores of the last point.</param>
    /// <param name="lags">What the mean adds to them.</param>
    /// <param name="y">The row's label.</param>
    /// <param name="paid">The loss of the last point.</param>
    /// <param name="weight">The row's weight.</param>
    public double Judge(
        double lead,
        ReadOnlySpan<double> scores,
        ReadOnlySpan<double> lags,
        ReadOnlySpan<double> y,
        double paid,
        double weight
    )
    {
        for (int output = 0; output < _scores.Length; output++)
            _scores[output] = scores[output] + lags[output];
        Array.Clear(_slopes);
        double saved = paid - loss.AddGradient(_scores, [1], y, 1, _slopes);
        return LeadAfter(lead, saved, weight);
    }

    /// <summary>
    /// Corrects the mean's intercept after <see cref="Judge"/>, so that it averages probabilities instead of scores. A mean of noisy
    /// scores would predict a rare class too seldom.
    /// </summary>
    /// <param name="output">The score.</param>
    /// <param name="slope">p − y of the last point.</param>
    /// <param name="lag">What the mean adds to the score.</param>
    /// <param name="curvature">An estimate of the usual p(1 − p).</param>
    /// <param name="weight">The row's weight.</param>
    public void Calibrate(int output, double slope, double lag, double curvature, double weight)
    {
        double rate = RateOf(model.Rows, model.Rows);
        double excess = weight * (slope - _slopes[output]) / Math.Min(curvature, 0.25);
        model[LiveModel.Intercept].Weights[output].Lag += rate * (lag + excess);
    }
}
