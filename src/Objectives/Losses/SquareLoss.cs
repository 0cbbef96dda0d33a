using Gossip.Core;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Losses;

/// <summary><see cref="LeastSquares"/> as a choice.</summary>
[Choice("least-squares", "(t − b)²")]
internal sealed record SquareLoss : RowsLoss
{
    /// <inheritdoc/>
    public override bool IsCurved => true;

    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes) => LeastSquares.Of(data, l2);

    /// <inheritdoc/>
    public override RowLoss OfRow(int classes) => new SquareRowLoss();

    /// <summary>The sum of the squares of so many residuals.</summary>
    internal static PredictionLoss OfOutputs(int outputs) => new PointwiseLoss<SquarePointwise>(default, outputs);
}
