using Gossip.Core;

namespace Gossip.Objectives.Measures;

/// <summary>The privacy that the worst node has spent. No model tells it: a private run fills it in from its account.</summary>
[Choice("epsilon", "the privacy that the worst node has spent; every run with privacy has it")]
internal sealed record Epsilon : Measure
{
    /// <inheritdoc/>
    public override MeasureKind Kind => MeasureKind.Budget;

    /// <inheritdoc/>
    public override double Of(Snapshot now) => double.NaN;
}
