using Gossip.Core;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives;

/// <summary>
/// f(x) = (1/m) Σᵣ log(1 + exp(−bᵣ aᵣᵀx)) + (l2/2)|x|², targets b = ±1. μ = l2 and L = λmax(AᵀA)/(4m) + l2.
/// </summary>
public sealed class Logistic(Table data, double l2 = 0) : LinearClassifier(data, new DenseProducts(data), Loss, l2)
{
    internal static PredictionLoss Loss { get; } = new PointwiseLoss<LogisticPointwise>(default, 1);
}

/// <summary>That loss as a choice.</summary>
[Choice("logistic", "log(1 + exp(−b t)) for two classes")]
internal sealed record LogisticLoss : RowsLoss
{
    /// <inheritdoc/>
    public override Labels Labels => Labels.Signs;

    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes) =>
        data.Sparse is null ? new Logistic(data, l2) : new LinearClassifier(data, RowProducts.Of(data), Logistic.Loss, l2);

    /// <inheritdoc/>
    public override RowLoss OfRow(int classes) => new LogisticRowLoss();
}
