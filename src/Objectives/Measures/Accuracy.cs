using Gossip.Core;

namespace Gossip.Objectives.Measures;

/// <summary>Σ pᵢ times the share of node i's rows that x̄ classifies rightly.</summary>
[Choice("accuracy", "accuracy of the nodes' mean or the server's model on each node's rows, averaged over the nodes")]
internal sealed record Accuracy : Measure
{
    /// <inheritdoc/>
    public override MeasureKind Kind => MeasureKind.Quality;

    /// <inheritdoc/>
    public override double Of(Snapshot now) => now.Score.Accuracy;
}
