using Gossip.Core;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Losses;

/// <summary><see cref="LeastSquares"/> of several targets as a choice.</summary>
/// <param name="Outputs">How many targets there are; null takes as many as a file has.</param>
[Choice("multi-output-least-squares", "|Xᵀa − b|² for several targets b; problem.target lists their columns")]
internal sealed record MultiOutputLoss([Key("the number of targets y per live line; files define it", Least = 1)] int? Outputs = null)
    : RowsLoss
{
    /// <inheritdoc/>
    public override Labels Labels => Labels.Vectors;

    /// <inheritdoc/>
    public override bool IsCurved => true;

    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes)
    {
        Check(data.Outputs);
        return LeastSquares.Of(data, l2);
    }

    /// <inheritdoc/>
    public override RowLoss OfRow(int classes)
    {
        if (classes > 0) Check(classes);
        return new SquareRowLoss(classes > 0 ? classes : Outputs ?? 1);
    }

    private void Check(int columns)
    {
        if (Outputs is { } outputs && outputs != columns) throw InputException.At("outputs", $"{outputs}", $"{columns}, the number of target columns");
    }
}
