using Gossip.Core;

namespace Gossip.Objectives.Measures;

/// <summary>
/// A statistic over the nodes of how good each node's own model is, on the test rows, or else on the rows of all nodes. Papers on
/// topologies plot these, since no node holds the mean of the models. A run that records one statistic of a score records all three.
/// </summary>
/// <param name="Score">"accuracy" or "loss".</param>
/// <param name="Statistic">"mean", "median" or "worst".</param>
internal abstract record NodeScore(string Score, string Statistic) : Measure
{
    public static IReadOnlyList<string> Scores { get; } = ["accuracy", "loss"];

    public override string Title => $"{Statistic} {Score} of the nodes' models";

    public override MeasureKind Kind => Score == "accuracy" ? MeasureKind.Quality : MeasureKind.Number;

    /// <summary>The names of the measures that are recorded together with one; only its own for measures of another kind.</summary>
    public static IEnumerable<string> Together(string name) =>
        All.OfType<NodeScore>().FirstOrDefault(each => each.Name == name) is { } one
            ? All.OfType<NodeScore>().Where(each => each.Score == one.Score).Select(each => each.Name)
            : [name];

    public override double Of(Snapshot now) => Of(now.NodeScores);

    /// <summary>The statistic of the scores of some models.</summary>
    public double Of(IEnumerable<(double Loss, double Accuracy)> models)
    {
        double[] sorted = [.. models.Select(model => Kind == MeasureKind.Quality ? model.Accuracy : model.Loss).Order()];
        return Statistic switch
        {
            _ when double.IsNaN(sorted[0]) => double.NaN,
            "mean" => sorted.Average(),
            "median" => (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2,
            _ => Kind == MeasureKind.Quality ? sorted[0] : sorted[^1],
        };
    }
}

[Choice("node-accuracy-mean", "mean accuracy of the nodes' own models, each on the test rows, or else on all rows")]
internal sealed record NodeAccuracyMean() : NodeScore("accuracy", "mean");

[Choice("node-accuracy-median", "median accuracy of the nodes' own models, each on the test rows, or else on all rows")]
internal sealed record NodeAccuracyMedian() : NodeScore("accuracy", "median");

[Choice("node-accuracy-worst", "worst accuracy of the nodes' own models, each on the test rows, or else on all rows")]
internal sealed record NodeAccuracyWorst() : NodeScore("accuracy", "worst");

[Choice("node-loss-mean", "mean loss of the nodes' own models, each on the test rows, or else on all rows")]
internal sealed record NodeLossMean() : NodeScore("loss", "mean");

[Choice("node-loss-median", "median loss of the nodes' own models, each on the test rows, or else on all rows")]
internal sealed record NodeLossMedian() : NodeScore("loss", "median");

[Choice("node-loss-worst", "worst loss of the nodes' own models, each on the test rows, or else on all rows")]
internal sealed record NodeLossWorst() : NodeScore("loss", "worst");
