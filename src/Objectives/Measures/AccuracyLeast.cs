using Gossip.Core;

namespace Gossip.Objectives.Measures;

/// <summary>The least share of its own rows that any node's model classifies rightly.</summary>
[Choice(
    "accuracy-least",
    "least accuracy of a node's model, or the server's, on that node's own rows; node-accuracy-worst compares graphs"
)]
internal sealed record AccuracyLeast : Measure
{
    /// <inheritdoc/>
    public override string Title => "least accuracy on own rows";

    /// <inheritdoc/>
    public override MeasureKind Kind => MeasureKind.Quality;

    /// <inheritdoc/>
    public override double Of(Snapshot now) => now.Accuracies.Min();
}
