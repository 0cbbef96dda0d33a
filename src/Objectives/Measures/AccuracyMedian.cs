using Gossip.Core;

namespace Gossip.Objectives.Measures;

/// <summary>The median over nodes of the share of its own rows that a node's model classifies rightly.</summary>
[Choice(
    "accuracy-median",
    "median accuracy of a node's model, or the server's, on that node's own rows; node-accuracy-median compares graphs"
)]
internal sealed record AccuracyMedian : Measure
{
    /// <inheritdoc/>
    public override string Title => "median accuracy on own rows";

    /// <inheritdoc/>
    public override MeasureKind Kind => MeasureKind.Quality;

    /// <inheritdoc/>
    public override double Of(Snapshot now)
    {
        double[] all = [.. now.Accuracies.Order()];
        return (all[(all.Length - 1) / 2] + all[all.Length / 2]) / 2;
    }
}
