using Gossip.Core;

namespace Gossip.Objectives.Measures;

/// <summary>R² of a regression: 1 less the squared error over that of the targets' mean; of several targets the mean of theirs.</summary>
[Choice("r2", "R² of a regression, on the rows of all nodes: 1 is perfect, 0 equals predicting the mean; averaged over targets")]
internal sealed record R2 : Measure
{
    /// <inheritdoc/>
    public override string Title => "R²";

    /// <inheritdoc/>
    public override MeasureKind Kind => MeasureKind.Quality;

    /// <inheritdoc/>
    public override double Of(Snapshot now) => now.R2;
}
