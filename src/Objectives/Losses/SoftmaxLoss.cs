using Gossip.Core;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Losses;

/// <summary><see cref="Softmax"/> as a choice.</summary>
[Choice("softmax", "multinomial logistic regression for any number of classes")]
internal sealed record SoftmaxLoss : RowsLoss
{
    /// <inheritdoc/>
    public override Labels Labels => Labels.Classes;

    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes) => LinearClassifier.OfSoftmax(data, classes, l2);

    /// <inheritdoc/>
    public override RowLoss OfRow(int classes) => new SoftmaxRowLoss(classes);
}
