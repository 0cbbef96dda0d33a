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
    internal override IPointwiseLoss Pointwise => Link;

    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes) => (Labels, data.Sparse) switch
    {
        (Labels.Signs, null) => new SignModel<TLink>(data, l2, Link),
        (Labels.Signs, _) => new SparseSigns<TLink>(data, l2, Link),
        (_, null) => new LinkModel<TLink>(data, l2, Link, Response.Of),
        _ => new SparseRegression<TLink>(data, l2, Link, Response.Of),
    };

    /// <inheritdoc/>
    public override RowLoss OfRow(int classes) => new LinkRowLoss<TLink>(Link, Labels, Response.Of);
}
