using Gossip.Core;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Losses;

/// <summary>
/// Cox's partial likelihood. The target says whether a row ends with an event, and the model gives the logarithm of a relative hazard.
/// An event is compared with all rows at risk, so there is no loss of a single row, and only fits minimise it.
/// </summary>
[Choice("cox", "the partial likelihood of events at problem.time, with a baseline hazard for each node; for newton and lbfgs")]
internal sealed record CoxLoss : RowsLoss
{
    /// <inheritdoc/>
    public override Labels Labels => Labels.Signs;

    /// <summary>The column with the times of a trained model; null where that is unknown.</summary>
    internal string? Time { get; init; }

    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes) => throw Refusal();

    /// <inheritdoc/>
    public override RowLoss OfRow(int classes) => throw Refusal();

    private static InputException Refusal() =>
        InputException.At("problem.loss", "'cox'", "a loss of single rows: only newton and lbfgs fit Cox's model");
}
