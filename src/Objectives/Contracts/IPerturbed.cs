namespace Gossip.Objectives;

/// <summary>A classifier whose inputs a <see cref="Perturbation"/> may move. Its <see cref="IClassifier.Accuracy"/> is that of the rows as they are.</summary>
public interface IPerturbed : IClassifier
{
    /// <summary>The share of the moved rows that x classifies rightly; NaN where nothing moves them.</summary>
    double PerturbedAccuracy(ReadOnlySpan<double> x);
}
