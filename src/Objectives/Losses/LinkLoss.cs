using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives;

/// <summary>A loss of linear predictions that follows from a few formulas.</summary>
public abstract record LinkLoss<TLink> : RowsLoss
    where TLink : struct, IPointwiseLoss
{
    /// <summary>φ.</summary>
    protected abstract TLink Link { get; }

    /// <inheritdoc/>
    internal override PredictionLoss OfPredictions(int outputs) => new PointwiseLoss<TLink>(Link, outputs);

    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes) =>
        Labels == Labels.Signs
            ? new LinearClassifier(data, RowProducts.Of(data), OfPredictions(1), l2)
            : new LinearRegression(data, OfPredictions(data.Outputs), l2, Response.Of);

    /// <inheritdoc/>
    public override RowLoss OfRow(int classes) => new LinkRowLoss<TLink>(Link, Labels, Response.Of);
}
