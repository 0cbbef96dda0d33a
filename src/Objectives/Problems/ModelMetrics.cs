using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Measures;

/// <summary>How good a model is, in loss and accuracy or R². Numbers that were not measured are NaN.</summary>
/// <param name="Loss">F(x) = Σ pᵢ fᵢ(x) over the nodes' rows.</param>
/// <param name="Accuracy">Σ pᵢ times the share of node i's rows that x classifies rightly.</param>
/// <param name="TestLoss">The loss of rows that no node learns from, without the quadratic term.</param>
/// <param name="TestAccuracy">The share of these that x classifies rightly.</param>
public readonly record struct ModelMetrics(double Loss, double Accuracy, double TestLoss, double TestAccuracy)
{
    /// <summary>R², see <see cref="ModelEvaluator.R2"/>.</summary>
    public double R2 { get; init; } = double.NaN;

    /// <summary>R² on the held-out rows.</summary>
    internal double TestR2 { get; init; } = double.NaN;

    /// <summary>Σ pᵢ times what the nodes' objectives measure under names of their own (<see cref="IMeasured"/>).</summary>
    public IReadOnlyDictionary<string, double>? Named { get; init; }

    /// <summary>How many rows of each class (down) are taken for each (across): of those that no node learns from, or else of the nodes'. Null where it is no classifier.</summary>
    public IReadOnlyList<long[]>? Confusion { get; init; }
}
